bugfixes:
  - The advice for expired certificates stopped one member after the other. It now names a rolling
    restart that renews them, and ``status`` prints the command. An expired authority has its own advice.
  - A key or certificate whose lines YAML had folded passed the checks, and no node could read it. It is
    now written as plain PEM, or refused. The checks use the bytes that are written.
  - "``status`` says when it cannot read the certificate files, and so has not compared them."
  - With cryptography below 40, another certificate authority of the same name is no longer trusted.
  - Messages name the right conversion for Java keystores, UTF-16, PKCS#7 and PKCS#12 with old ciphers.
    They no longer advise ``ansible-vault`` for keys that cannot be read from it.
  - A binary certificate file in a vault no longer causes a deprecation warning.
  - aether_tls - the role says when it leaves the files of a running node to ``aether_roll``.
  - aether_tls - a refusal also stops a play with ``ignore_errors``.
