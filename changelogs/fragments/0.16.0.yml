---
release_summary: |
  **If you run Aether 1.0.0-rc4 with an earlier version of the collection, act now:**

  - **Your plain ports turn into HTTPS.** Without TLS, each node speaks only HTTPS on both HTTP ports
    67 hours after its start, and plain clients and load balancers then fail. TLS is now the default.
  - **Any API key could read the cluster secret** and the other keys. Without keys, every caller of
    the management port could. Set a new secret, and replace your keys after the conversion.
  - **Convert your cluster**, by one ``full_restart`` or one ``switchover``. That gives it TLS and the
    new secret, also if its ports have turned. Until then, no member can join, restart or return. The
    conversion loses entities, streams and durable topics. Its steps are in the porting guide below,
    and in ``docs/site/upgrade-the-collection.md``.

  **The April builds are no longer supported.** These are Aether 1.0.0-alpha and the tag
  ``v1.0.0-rc1-candidate``. Stay on 0.15.0, or save the state with it, form a cluster of 1.0.0-rc4,
  restore the settings, and deploy rebuilt slices.

  With this release, a cluster of 1.0.0-rc4 on your own hosts grows, shrinks, restarts and heals while
  it serves. For that, each node gets an admission adapter. It uses a hook that Aether means for its
  own tests, and Aether's makers do not support this use.
bugfixes:
  - The manual's examples for a switchover and for nginx have the cluster secret and use HTTPS towards
    the members, as the defaults demand.
