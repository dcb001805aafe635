---
minor_changes:
  - Every play works behind a jump host, without a variable. If the controller reaches the hosts by ssh only, the requests go through them.
  - With ``aether_via``, only the requests go through that host, which needs no httpx any more. Saved states are written on the controller.
  - Notes of drains lie on the hosts, so any controller finishes an interrupted drain.
  - In a job of AWX, ansible-runner or a pipeline, ``save_state`` leaves a copy on the hosts. Bundles and saved states go to the job's artifacts or to
    ``aether_artifacts_dir``, and a play warns of each file that will be lost.
bugfixes:
  - Under AWX and ansible-runner, a play that needs a confirmation is refused without ``aether_yes``. It waited for good.
  - A cluster that cannot be reached is not reported as one without a majority.
