release_summary: >-
  The plays operate Aether 1.0.0-rc4, which is built from its sources, not yet run on a real node. They release applications of several
  slices, take over a cluster that was installed by hand, and work behind a jump host. New plays are adopt, rehearse and uninstall.
