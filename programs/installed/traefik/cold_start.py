"""Traefik has no routes before Marathon's first answer. Its 404 would tell clients that the applications are gone."""

import glob


def traefik_runs(folder):
    # type: (str) -> bool
    """Whether a process has its configuration in this folder. It can have routes from an earlier filter, which it must keep."""
    argument = ("\0--configFile=%s/" % folder).encode()
    for path in glob.iglob("/proc/[0-9]*/cmdline"):
        try:
            with open(path, "rb") as file:
                if argument in file.read():
                    return True
        except EnvironmentError:
            continue
    return False
