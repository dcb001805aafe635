---
bugfixes:
  - A graceful step no longer gives up its drain while Aether moves a stale entry. The member then stopped with a running slice.
