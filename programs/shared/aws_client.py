"""Requests to AWS with the machine's role. Images have no AWS CLI, or one that is too old."""

import os
import time
from typing import Dict, Optional, Tuple

from programs.shared.aws_errors import accepted_body
from programs.shared.aws_signature import aws_authorization, sha256_of
from programs.shared.http_client import send
from programs.shared.instance_metadata import InstanceMetadata


def signed_request(metadata, service, region, method, path, headers, body_hash):
    # type: (InstanceMetadata, str, Optional[str], str, str, Dict[str, str], str) -> Tuple[str, Dict[str, str]]
    """Returns the URL and all headers. The default region is the machine's."""
    credentials = metadata.credentials()
    region = region or metadata.read("placement/region")
    url = os.environ.get("AWS_ENDPOINT_URL") or "https://%s.%s.%s" % (service, region, metadata.read("services/domain"))
    headers = dict(headers, host=url.split("/")[2])
    headers["x-amz-date"] = time.strftime("%Y%m%dT%H%M%SZ", time.gmtime())
    headers["x-amz-security-token"] = credentials["Token"]
    headers["authorization"] = aws_authorization(credentials, region, service, method, path, headers, body_hash)
    return url.rstrip("/") + path, headers


def post_to_aws(metadata, service, headers, body, region=None):
    # type: (InstanceMetadata, str, Dict[str, str], bytes, Optional[str]) -> bytes
    """Returns the body of the answer. Raises AwsError or Unreachable."""
    url, headers = signed_request(metadata, service, region, "POST", "/", headers, sha256_of(body))
    return accepted_body(url, send("POST", url, body, headers, 10, use_proxy=True))
