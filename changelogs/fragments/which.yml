minor_changes:
  - The plays ``status`` and ``preflight`` name the release of Aether. ``preflight`` downloads the JAR of ``aether_jar_url`` to the controller for that.
  - Aether 1.0.0-rc1, rc2 and rc3 are refused by their name, with the code ``release``. Keepers and the boot helper leave their nodes alone.
  - The build that earlier pages called 1.0.0-rc1 is called the April candidate. The published 1.0.0-rc1 is another release.
bugfixes:
  - With ``api=auto`` most endpoints choose the dialect. Before, a single one could.
  - Versions of applications are ordered as Maven orders them, so 1.0.0-rc1 comes before 1.0.0.
  - A keeper whose node becomes the leader copies the state to ``aether_state_copy``. A slow copy does not keep it from saving.
  - Keepers restart nodes that are out of sync one after the other.
