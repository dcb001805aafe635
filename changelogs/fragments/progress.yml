minor_changes:
  - In a pipe or a job's log, the callback ``progress`` says every 10 seconds which task still runs.
