bugfixes:
  - >-
    aether_info - a ``check_path`` or ``check_headers`` of which no request can be made fails the
    task again, as in 0.10.0. With an empty ``failing``, a gate on it passed unchecked.
