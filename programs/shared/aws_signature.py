"""Signature Version 4 of AWS, for requests without a query."""

import hashlib
import hmac
from typing import Dict


def sha256_of(data):
    # type: (bytes) -> str
    return hashlib.sha256(data).hexdigest()


def aws_authorization(credentials, region, service, method, path, headers, body_hash):
    # type: (Dict[str, str], str, str, str, str, Dict[str, str], str) -> str
    """The header `authorization`. The names of `headers` must be in lower case, and include `host` and `x-amz-date`."""
    names = sorted(headers)
    signed = ";".join(names)
    request = [method, path, ""] + [name + ":" + headers[name] for name in names] + ["", signed, body_hash]
    now = headers["x-amz-date"]
    scope = "/".join([now[:8], region, service, "aws4_request"])
    text = "\n".join(["AWS4-HMAC-SHA256", now, scope, sha256_of("\n".join(request).encode())])
    key = ("AWS4" + credentials["SecretAccessKey"]).encode()
    for part in scope.split("/"):
        key = hmac.new(key, part.encode(), hashlib.sha256).digest()
    signature = hmac.new(key, text.encode(), hashlib.sha256).hexdigest()
    return "AWS4-HMAC-SHA256 Credential=%s/%s,SignedHeaders=%s,Signature=%s" % (
        credentials["AccessKeyId"],
        scope,
        signed,
        signature,
    )
