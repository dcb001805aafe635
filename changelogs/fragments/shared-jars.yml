bugfixes:
  - >-
    Two clusters on one host no longer share their slice JARs. The second one's ``repository`` was a
    link into the data folder of the first. So ``uninstall``, ``aether_purge``, a ``switchover`` back
    and the cleanup after ``deploy`` could delete the JARs of the cluster that had the traffic. Such
    a link is replaced by a copy before either repository changes.
  - deploy - a ``repository`` that links into a removed cluster's data folder is replaced by a folder.
    The play failed with "File exists".
  - A repository that you have given to two nodes, by a link or by ``-Dmaven.repo.local``, stays
    when one of them is removed, and ``deploy`` deletes no old JARs from it.
