ancestor: null
releases:
  0.14.0:
    changes:
      breaking_changes:
      - aether_drain - ``make_room`` no longer starts a second instance of a slice
        that has one, because such a slice may have to run only once. The task refuses
        before it changes anything. If the slice may run twice, set ``allow`` to ``[only_instance]``,
        or ``aether_drain_allow`` in a playbook.
      bugfixes:
      - Many refusals and findings of ``status`` gave advice that did not help. They now name
        the cause, and the command or the option that ends it.
      - A keeper tries again if it could not restore the counts or minimums after
        a drain.
      - A plan refuses swapped addresses also if both nodes are stopped, and ``full_restart``
        refuses a cluster of one member, which would never become active.
      - A run that moves the management port refuses to give the previous one to the
        application or the keeper, which then got the playbook's requests and its
        API key. The change takes two runs.
      - A slice's minimum falls right before each unload. Playbooks lowered all minimums
        first and then waited, so Aether's autoscaler could unload a subscriber, and
        messages were lost.
      - A task asks only once for the role of its API key, so Aether's audit log gets
        fewer denials. An OPERATOR key also applies a blueprint if no member has answered
        that question.
      - After an interrupted drain, a dry run of ``deploy`` or ``scale_slices`` counts
        the member that the real run puts back on duty. It refused with ``unplaceable``,
        although the real run succeeded.
      - No playbook starts a second node with the id of a running member. If the inventory
        gave a member a new host while its node still ran, ``site``, ``add_node``,
        ``rolling_restart`` and ``upgrade`` did so. They now refuse with ``still_alive``,
        and the refusal and ``status`` say how to move the member.
      - On the April builds with an OPERATOR key, a change of counts or minimums could
        apply the previous blueprint again, or fail while the cluster grew. Each upload
        of a blueprint now has a new name, and goes through a member that has all
        its peers, if there is one.
      - The only member that has kept its host is no longer taken for a node of another
        cluster.
      - The printed command that cleans a host names the services of the cluster.
        It used to remove those with the default names, which may belong to another
        cluster on that host.
      - The second application of a blueprint, which keeps Aether from removing it
        after a failed start, no longer counts as done after an error. The next member
        gets it, and the playbook warns if that fails, too.
      - 'With ``aether_keeper: false``, a masked keeper no longer blocks changes,
        and the plan no longer promises to enable a disabled one.'
      - '``deploy`` refuses while a member runs on another host than the inventory
        says. That member got instances of the new version without their JARs.'
      - '``full_restart`` refuses a member whose host is unreachable, instead of failing
        with an error about an undefined variable.'
      - '``monitoring`` refuses an ``aether_monitoring_dir`` in which it would remove
        or replace Python files of others, before it installs anything.'
      - '``preflight`` fails again if the JAR differs from ``aether_jar_sha256`` while
        members run.'
      - '``remove_node`` continues if the drain of a leaving member before its first
        step fails. If it cannot make room, it names the counts to lower.'
      - '``remove_node`` no longer advises stopping members that were deleted from
        the inventory before their removal. The cluster could lose no member afterwards,
        and the removal was refused. The same holds for the advice to stop the last
        listed member on 1.0.0-rc4.'
      - '``replace_node`` gives the host of ``aether_old_host`` the ssh settings of
        the cluster''s group and the id of its member. If it is unreachable, the output
        names it, and not another member.'
      - '``replace_node`` with ``aether_old_host`` no longer takes the counts that
        the old member''s drain has lowered for the work of Aether''s autoscaler.
        It raised them, and had to lower them again.'
      - '``save_state``, ``full_restart`` and ``switchover`` leave out the copy of
        the previous version that an interrupted ``deploy`` has left. They refused
        to save it, or brought it back for good.'
      - aether_drain - a failed drain removes the extra instances that it has started,
        or names those that stay. It advises ``rolling_restart`` only where the drain
        succeeds afterwards.
      - aether_drain - while another member is down, a refusal advises ``site`` instead
        of a new node, and offers ``make_room`` only where that makes room. ``state=active``
        no longer fails because a restored count includes the member that is down.
      - aether_drain - with ``lost_routes`` allowed, a route that only the drained
        member lacks is a warning. The task failed, although it had drained the member.
      - aether_service - a masked service gets plain files again. The module refuses
        only to write the unit, and to start or enable the service. An empty unit
        file counts as a mask, as it does for systemd.
      - replace_node - ``aether_pause`` no longer delays the start of the new node
        while one member of three serves alone.
      - replace_node - in a cluster of three, a new host at a new address now enters
        the load balancer and runs ``aether_after_member`` before the second member
        leaves. One member served alone during that restart.
      minor_changes:
      - A plan refuses to give a node a heap that is larger than the memory of its
        host, a port that another process uses, or one that only root may open. It
        judges only what the start changes, and ``aether_preflight_accept`` overrides
        it. ``status`` reports such a setting, and advises no restart.
      - README says how many real runs of each change met our limits, what a drain
        can cost, and when to use ``switchover`` instead.
      - The last lines of a playbook name a slice with one instance that got a second
        one to keep its routes.
      - The manual has an inventory for three nodes on one machine.
      - The page ``docs/site/upgrade-the-collection.md`` has one table of what to
        run for the version that you have. The porting guide of each version is in
        this changelog.
      - The plan of a graceful change names each member that will or may stop without
        a drain, and each slice with one instance, which may run twice for a while.
        It promised a drain of every member.
      - The plan's lowest number of instances counts only those whose members are
        in the load balancer. So it can be lower than before for the same steps, for
        example with hooks.
      - With ``aether_old_host``, the plan names the stop on that host, and says if
        it may lack a drain.
      - '``deploy`` and ``scale_slices`` warn if a slice takes a route of another
        slice, because only one of them answers. ``status`` reports such a route,
        too.'
      - '``save_state`` also warns of lowered instance counts while you hold a drain.'
      - aether_host_info - the results ``ports_of_others`` and ``unprivileged_port_start``
        are new.
      release_summary: '**This release keeps two slips from harming a cluster.** If
        the inventory gave a member a new host

        while its node still ran, ``site`` started a second node with the same id.
        And if running members

        were deleted from the inventory before their removal, the playbooks advised
        stopping them, after

        which the cluster could lose no further member. Both are now refused, with
        the commands that help.


        The plan of a graceful change names each member whose step may lack a drain.
        ``replace_node``

        keeps two of three members serving during its second restart. Making room
        for a drain lowers a

        slice''s minimum only right before its unload, which gives Aether''s autoscaler
        less time to interfere.


        Run ``site`` and ``monitoring`` once after the upgrade. No node restarts for
        that.

        ``docs/site/upgrade-the-collection.md`` has the steps.

        '
    fragments:
    - 0.14.0.yml
    - advice-about-applications.yml
    - drains-and-minimums.yml
    - interrupted-deployments.yml
    - manual-limits-and-porting.yml
    - plans-predict-drains.yml
    - replacement-keeps-two-serving.yml
    - room-of-an-old-member.yml
    - settings-of-hosts.yml
    - shared-routes.yml
    - slips-and-refusals.yml
    - uploaded-blueprints.yml
    release_date: '2027-01-04'
