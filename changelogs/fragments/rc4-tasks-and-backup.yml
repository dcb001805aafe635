minor_changes:
  - On 1.0.0-rc4, saved states and keepers keep the pauses of scheduled tasks. Only a state with a
    pause has the new format 3, which earlier versions of the collection refuse.
  - On 1.0.0-rc4, the stream consumers and scheduled tasks that slices declare are compared with
    those that the API lists.
  - switchover - on 1.0.0-rc4, the scheduled tasks of the side in standby are paused. The plan names
    undelivered messages of durable topics, idempotency records and keys made through the API.
bugfixes:
  - switchover - a target with ``[backup]`` kept the applications and overrides of its previous run.
    They are now removed before the copy, and the copy is compared with the source on every version.
  - switchover - refuses two clusters that share a ``[backup]`` repository.
