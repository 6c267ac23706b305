"""Records which operations Terraform's AWS provider and its S3 backend call, so that tests can compare them with an IAM policy.

`POST /_calls` returns the distinct calls of the account in the request's credential, and forgets them.
"""

import functools
import json
import re
from collections import defaultdict
from typing import Any
from urllib.parse import parse_qs, urlsplit

from botocore.exceptions import UnknownServiceError
from botocore.session import Session
from werkzeug.wrappers import Request, Response

# No bucket can have this name.
PATH = "/_calls"

# Keyed by account. Each call has a service, an operation, and the name of a bucket, an object, or a parameter.
recorded: dict[str, set[tuple[str, str, str]]] = defaultdict(set)


def signer_of(request: Request) -> tuple[str, str]:
    """The account and the service in the request's signature."""
    key, _, _, service, *_ = request.headers["Authorization"].partition("Credential=")[2].split("/")
    return key[-12:], service


def record(environ: dict[str, Any]) -> None:
    request = Request(environ, populate_request=False, shallow=True)
    if "terraform" in request.user_agent.string.lower() and "Authorization" in request.headers:
        account, service = signer_of(request)
        recorded[account].add((service, *describe(service, request, environ["wsgi.input"].getvalue())))


def describe(service: str, request: Request, body: bytes) -> tuple[str, str]:
    """The operation, and the name of its resource if the service is S3 or Systems Manager."""
    if "X-Amz-Target" in request.headers:
        values = json.loads(body) if service == "ssm" else {}
        return request.headers["X-Amz-Target"].split(".")[-1], values.get("Name") or values.get("Path") or values.get("ResourceId", "")
    if "/operation/" in request.path and "Smithy-Protocol" in request.headers:
        return request.path.split("/")[-1], ""
    if request.path == "/" and request.method == "POST":
        return parse_qs(body.decode()).get("Action", ["POST /"])[0], ""
    path = request.path.rstrip("/")
    # S3 Control has the tags of buckets. It signs its requests as S3, and names a bucket by its ARN.
    is_control = service == "s3" and "X-Amz-Account-Id" in request.headers
    resource = path.partition(":::")[2] if is_control else path.lstrip("/")
    for name, method, pattern, required in routes_of("s3control" if is_control else service):
        if method == request.method and pattern.fullmatch(path) and all(key in request.args or key in request.headers for key in required):
            return name, resource if service == "s3" else ""
    return f"{request.method} {request.full_path}", ""


@functools.cache
def routes_of(service: str) -> list[tuple[str, str, re.Pattern[str], list[str]]]:
    """The operations of a REST service from AWS's own model. Those that require more of the query and the headers come first."""
    try:
        model = Session().get_service_model(service)
    except UnknownServiceError:
        # A user's stack can call a service whose model has a different name than its signature.
        return []
    routes = []
    for operation in map(model.operation_model, model.operation_names):
        uri, shape = urlsplit(operation.http["requestUri"]), operation.input_shape
        members = [shape.members[name].serialization for name in shape.required_members] if shape else []
        required = [*parse_qs(uri.query, keep_blank_values=True)]
        required += [member["name"] for member in members if member.get("location") in ("querystring", "header")]
        # The server has decoded the slashes in an ARN.
        pattern = re.sub(r"\{\w+\}", "[^/]+", re.sub(r"\{\w+(\+|Arn)\}", ".+", uri.path.rstrip("/")))
        routes.append((operation.name, operation.http["method"], re.compile(pattern), required))
    return sorted(routes, key=lambda route: -len(route[3]))


def take(environ: dict[str, Any]) -> Response:
    account, _ = signer_of(Request(environ))
    calls = [dict(zip(("service", "operation", "resource"), call, strict=True)) for call in sorted(recorded.pop(account, ()))]
    return Response(json.dumps(calls), content_type="application/json")
