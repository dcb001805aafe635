bugfixes:
  - >-
    ``status`` and ``monitoring`` no longer fail if ``aether_check_path`` or ``aether_check_headers``
    is malformed, or needs a vault that is not loaded. They say that the application is not checked, and
    why. ``status`` treats ``aether_slice_instances`` in the same way.
  - >-
    ``status``, ``monitoring``, ``capacity`` and ``verify`` no longer fail over an unreadable
    ``aether_report_dir`` or ``aether_artifacts_dir``, because they write nothing there.
    ``capacity`` no longer reads the settings of the JAR.
