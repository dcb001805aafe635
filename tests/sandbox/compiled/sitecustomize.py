# Copyright: Contributors to the pragmatica.aether project
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later

"""Python keeps what it has compiled for Ansible, on a test's hosts and on its controller.

Ansible sends each module as an archive of sources, which Python compiles again for every task. And
each ansible-playbook compiles the whole collection. A fifth of the rest goes into looking for
garbage while Python starts and ends. Only tests and the quickstart have this file: a benchmark
with it would not be one.
"""

import atexit
import builtins
import gc
import marshal
import os
import sys
import zipimport
from hashlib import sha1

KEPT = os.environ.get("AETHER_COMPILED", "/var/cache/compiled")  # on a host only for root
compile_source, compile_anything = zipimport._compile_source, builtins.compile


def once(key, make):
    kept = os.path.join(KEPT, "%s.%s" % (sha1(key).hexdigest(), sys.implementation.cache_tag))
    try:
        with open(kept, "rb") as file:
            return marshal.loads(file.read())
    except (OSError, EOFError, ValueError):
        code = make()
    try:
        os.makedirs(KEPT, mode=0o700, exist_ok=True)
        part = "%s.%d" % (kept, os.getpid())
        with open(part, "wb") as file:
            marshal.dump(code, file)
        os.replace(part, kept)
    except OSError:
        pass
    return code


def compile_module(pathname, source):
    return once(source, lambda: compile_source(pathname, source))


def compile_collection(*given, **named):
    """Ansible's loader of collections gives all arguments by their names."""
    source, path = named.get("source"), named.get("filename", "")
    if not (isinstance(source, bytes) and "/ansible_collections/" in path) or named.get("flags"):
        return compile_anything(*given, **named)
    return once(path.encode() + source, lambda: compile_anything(**named))


gc.set_threshold(50000)
atexit.register(gc.freeze)
zipimport._compile_source = compile_module
if any(word.endswith("/ansible-playbook") for word in getattr(sys, "orig_argv", ())[:2]):
    builtins.compile = compile_collection
if "AETHER_COMPILED" in os.environ:  # on this machine, not on a sandbox host
    import no_filter_here  # noqa: F401
