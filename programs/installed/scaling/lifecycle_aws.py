"""The lifecycle service's view of AWS: notices in the instance metadata, hooks, and other calls."""

import random
import sys
import time
from typing import Any, Dict, Optional, Tuple

from programs.installed.scaling.lifecycle_machine import log
from programs.shared.aws_client import post_to_aws
from programs.shared.aws_errors import AwsError, with_aws_message
from programs.shared.instance_metadata import InstanceMetadata

if sys.version_info[0] >= 3:
    from urllib.parse import urlencode
else:
    from urllib import urlencode


# The metadata service answers at once, and the next poll must not wait for a lost request.
METADATA_SECONDS = 2


def metadata_page(path):
    # type: (str) -> str
    """Returns empty text for a missing page. Each request has a new token, so none expires."""
    metadata = InstanceMetadata(METADATA_SECONDS)
    try:
        return metadata.read(path)
    except AwsError as error:
        if error.status != 404:
            raise
        return ""


class AwsCalls(object):
    """Calls that never wait. A later call retries a failure."""

    def __init__(self, settings):
        # type: (Dict[str, Any]) -> None
        self.settings = settings
        # By action and hook: the time of the next call, and the longest pause after its failure.
        self.due = {}  # type: Dict[str, Tuple[float, float]]
        # The last error of each action.
        self.errors = {}  # type: Dict[str, str]

    def is_due(self, name):
        # type: (str) -> bool
        return name not in self.due or time.time() >= self.due[name][0]

    def call(self, seconds, action, fields, service="autoscaling"):
        # type: (float, str, Dict[str, Any], str) -> bool
        """Calls AWS at most once in the seconds, and returns whether it did so now with success."""
        name = action + fields.get("LifecycleHookName", "")
        if not self.is_due(name):
            return False
        try:
            if service == "autoscaling":
                fields = dict(fields, Version="2011-01-01", InstanceId=metadata_page("instance-id"))
            headers = {"content-type": "application/x-www-form-urlencoded"}
            post_to_aws(InstanceMetadata(METADATA_SECONDS), service, headers, urlencode(dict(fields, Action=action)).encode())
        except Exception as error:
            # All machines of a group share AWS's rate limit.
            pause = self.due[name][1] if name in self.due else 4
            self.due[name] = time.time() + random.uniform(1, pause), min(2 * pause, 40)
            self.errors[action] = with_aws_message(error)
            log(action + ": " + self.errors[action])
            return False
        self.due[name] = time.time() + seconds, 4
        return True

    def hook(self, kind, result=None):
        # type: (str, Optional[str]) -> bool
        """Completes the hook for `launch` or `termination` with the result. Without one, it keeps the hook open."""
        name, seconds = self.settings[kind]
        fields = {"AutoScalingGroupName": self.settings["group"], "LifecycleHookName": name}
        if result:
            return self.call(seconds, "CompleteLifecycleAction", dict(fields, LifecycleActionResult=result))
        return self.call(seconds / 3, "RecordLifecycleActionHeartbeat", fields)
