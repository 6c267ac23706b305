"""The instance metadata service of EC2, version 2."""

import json
import os
from typing import Dict

from programs.shared.aws_errors import accepted_body
from programs.shared.http_client import send


class InstanceMetadata(object):
    """A session, which lasts for a minute. Its methods raise AwsError or Unreachable."""

    def __init__(self, timeout):
        # type: (float) -> None
        self.timeout = timeout
        self.token = self.request("PUT", "api/token", {"X-aws-ec2-metadata-token-ttl-seconds": "60"})

    def request(self, method, path, headers):
        # type: (str, str, Dict[str, str]) -> str
        url = os.environ.get("AWS_EC2_METADATA_SERVICE_ENDPOINT", "http://169.254.169.254") + "/latest/" + path
        return accepted_body(url, send(method, url, None, headers, self.timeout, use_proxy=True)).decode("utf-8")

    def read(self, path):
        # type: (str) -> str
        return self.request("GET", "meta-data/" + path, {"X-aws-ec2-metadata-token": self.token})

    def credentials(self):
        # type: () -> Dict[str, str]
        """`AccessKeyId`, `SecretAccessKey`, and `Token` of the machine's role."""
        roles = "iam/security-credentials/"
        return json.loads(self.read(roles + self.read(roles)))
