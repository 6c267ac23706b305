"""Reports the unfinished releases of the Marathon with this `service` and `url`, which runs on this machine."""

import sys

from programs.api.frameworks.local_marathons import MarathonError
from programs.api.frameworks.step import read_input
from programs.api.releases.release_client import ReleaseClient
from programs.cli.report import report


def main():
    # type: () -> None
    params = read_input()
    try:
        releases = ReleaseClient(params["service"], [params["url"]]).releases()
    except MarathonError as error:
        sys.exit("%s" % error)
    report({"releasing": sorted(name for release in releases for name in release["atRisk"])})


if __name__ == "__main__":
    main()
