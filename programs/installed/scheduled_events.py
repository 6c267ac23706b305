"""Prints for Telegraf how many events AWS has scheduled for this instance, or that the metadata service does not tell."""

import json
import sys

from programs.shared.aws_errors import AwsError
from programs.shared.http_client import Unreachable
from programs.shared.instance_metadata import InstanceMetadata


def count_events():
    # type: () -> int
    events = json.loads(InstanceMetadata(5).read("events/maintenance/scheduled"))
    return sum(event.get("State") not in ("completed", "canceled") for event in events)


def main():
    # type: () -> None
    try:
        print("ec2 scheduled_events=%di,events_unknown=0i" % count_events())
    except (AwsError, Unreachable, ValueError) as error:
        sys.stderr.write("cannot read the scheduled events from the instance metadata: %s\n" % error)
        print("ec2 events_unknown=1i")


if __name__ == "__main__":
    main()
