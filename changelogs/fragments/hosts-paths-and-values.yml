---
breaking_changes:
  - >-
    **Before you update the collection, look for backups inside of it.** With
    ``aether_state_dir: "{{ playbook_dir }}/backups"``, earlier versions saved states below
    ``ansible_collections/pragmatica/aether/playbooks``, which an update deletes. Move them out, and
    also reports and a private CA. Paths inside of the collection are now refused. Begin them with
    ``inventory_dir``.
  - >-
    A string in ``aether_java_options`` is refused if it would lose a backslash, or quotes inside of
    a value. Write a list instead, with one option in each entry. An entry that begins with ``-D``
    keeps the blanks at its end.
  - >-
    In ``aether_extra_env`` and ``aether_check_headers``, an empty value is now an empty string and
    not ``None``, and booleans are ``true`` and ``false``. ``status`` reports such a variable as drift
    until the next ``rolling_restart``. A list or a dictionary is refused, so put quotes around it.
  - >-
    ``uninstall`` refuses a host with another node id with the code ``id_changed``, as the other
    playbooks do. It used ``other_node``.
bugfixes:
  - >-
    Every playbook and role that writes to a member's host refuses one that has another node than
    the inventory says. ``keeper`` accepted swapped addresses, and no state was saved from then on.
  - A keeper whose members answer under other ids restarts no node.
  - >-
    ``deploy``, ``undeploy``, ``scale_slices``, ``thresholds`` and ``restore_state`` warn if no
    keeper saves their change.
  - >-
    A folder in ``aether_state_copy`` gets copies whatever characters its name has. A place that a
    keeper cannot see is refused. ``status`` no longer reports a failed copy as a failure to save.
  - A path with a blank in ``aether_jars`` or ``aether_blueprint_files`` is no longer split.
  - A slash in ``aether_cluster_name`` no longer puts saved states one folder deeper.
  - A relative ``aether_download_dir`` is in the working directory, and not in the collection.
  - aether_info - ``check_path`` works with ``endpoints`` that have no ids.
  - The role ``aether_tls`` reads the connection options in a play's ``environment``.
