"""Refusals of AWS and of the instance metadata service."""

import re

from programs.shared.http_client import Response


class AwsError(Exception):
    def __init__(self, url, response):
        # type: (str, Response) -> None
        Exception.__init__(self, "HTTP Error %d: %s" % (response.status, response.reason))
        self.url = url
        self.status = response.status
        self.headers = response.headers
        self.body = response.body


def accepted_body(url, response):
    # type: (str, Response) -> bytes
    if response.status >= 300:
        raise AwsError(url, response)
    return response.body


def with_aws_message(error):
    # type: (Exception) -> str
    """An error with the first line of the message in AWS's XML. The rest of the answer can contain the session token."""
    answer = error.body.decode("ascii", "ignore") if isinstance(error, AwsError) else ""
    return "%s %s" % (error, re.split("[<\n]", answer.partition("<Message>")[2])[0])
