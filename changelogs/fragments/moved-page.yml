bugfixes:
  - >-
    The page ``watch-it.md``, to which alerts may link, is back and leads to ``monitoring.md``. The
    porting guide names the pages and the codes that changed in 0.11.0.
