minor_changes:
  - deploy - copies the libraries of ``[shared]`` and ``[infra]``, and so do changes of members and restores. It refuses a new slice whose
    library or called slice is missing, or that needs a newer library than the nodes have loaded.
  - deploy - shows a table of the slices that change, and one line for each reason of a refusal. The tables of ``status`` and ``slices`` are narrower.
bugfixes:
  - deploy, restores and keepers apply a blueprint again when the product has removed it because a caller started too early.
  - deploy - an application with the minimum of each slice stays, with a warning. ``release.missing`` has the instances that it lacks.
  - deploy - removes no library from the hosts, and no version that the autoscaler may start again.
  - Versions such as ``1.2.3.Final`` and ``2026.01.05`` are written as the nodes write them.
  - An old entry of an instance that runs needs no attention in ``status``, and plays do not wait for it.
  - undeploy - ends well if a node is stuck in unloading a slice, and names that node.
