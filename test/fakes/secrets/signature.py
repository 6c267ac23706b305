"""Checks a request's signature as AWS does: who signed it, for which service, and whether it is valid."""

import datetime
import re

from botocore.auth import SigV4Auth
from botocore.awsrequest import AWSRequest

MUST_BE_SIGNED = {"content-type", "host", "x-amz-date", "x-amz-security-token", "x-amz-target"}
AUTHORIZATION = re.compile(r"AWS4-HMAC-SHA256 Credential=([^/]+)/(\d{8})/([^/]+)/([^/]+)/aws4_request,SignedHeaders=([^,]+),Signature=(\w+)")


def scope(request):
    """Returns the access key, region, and service in a request's signature. All are None if the request is unsigned."""
    found = AUTHORIZATION.fullmatch(request.headers.get("Authorization", ""))
    return (None, None, None) if found is None else (found[1], found[3], found[4])


def signature_problem(request, role, must_be_signed=MUST_BE_SIGNED):
    """Returns what is wrong with a request's signature, or None if this role signed it correctly."""
    found = AUTHORIZATION.fullmatch(request.headers.get("Authorization", ""))
    if found is None:
        return "no signature"
    _, _, region, service, names, signature = found.groups()
    if role is None:
        return "no role has this key"
    missing = must_be_signed - set(names.split(";"))
    if missing:
        return f"not signed: {missing}"
    if request.scheme == "https" and request.host != f"{service}.{region}.amazonaws.com":
        return f"{request.host} is not {service} in {region}"
    headers = {name: request.headers[name] for name in names.split(";")}
    signed = AWSRequest(request.method, f"{request.scheme}://{request.host}{request.path}", headers=headers, data=request.get_data())
    signed.context["timestamp"] = headers["x-amz-date"]
    signer = SigV4Auth(role.credentials, service, region)
    expected = signer.signature(signer.string_to_sign(signed, signer.canonical_request(signed)), signed)
    age = datetime.datetime.now(datetime.UTC) - datetime.datetime.strptime(headers["x-amz-date"] + "+0000", "%Y%m%dT%H%M%SZ%z")
    if abs(age) > datetime.timedelta(minutes=5) or headers["x-amz-security-token"] != role.credentials.token:
        return "not of this role and time"
    return None if signature == expected else f"is {signature}, should be {expected}"
