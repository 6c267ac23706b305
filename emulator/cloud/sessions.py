"""The roles that machines and their tasks assume. Unlike in moto, a role must trust its caller, and credentials expire."""

import json
import re
from datetime import timedelta
from typing import Any
from xml.sax.saxutils import escape

import conditions
import trust
from moto.core.utils import utcnow
from moto.iam.models import iam_backends
from moto.sts.responses import TokenResponse
from project import ACCESS_KEY, ACCOUNT, Refusal
from repairs import Function, repair
from server import turn
from werkzeug.wrappers import Request, Response

SIGNATURE = re.compile(r"Credential=(\w+)/\d+/[^/]*/([^/]+)/")
# The limit of AWS for a role that another role assumes.
CHAINED_SECONDS = 3600

# The sessions of assumed roles, by access key.
issued: dict[str, Any] = {}


def signer_of(request: Request) -> tuple[str, str]:
    """The access key and the service. Both are empty if the request has no signature."""
    found = SIGNATURE.search(request.headers.get("Authorization", ""))
    return (found[1], found[2]) if found else ("", "")


def is_for_emulator(request: Request) -> bool:
    return ACCESS_KEY in request.headers.get("Authorization", "") or signer_of(request)[0] in issued


def refusal_of(request: Request, instance: Any) -> Response | None:
    """None if moto may answer this request of an instance."""
    key, service = signer_of(request)
    session = issued.get(key)
    if session is not None and session.expiration <= utcnow():
        return error(request, 403, "ExpiredToken", "The security token included in the request is expired")
    if service != "sts":
        return None

    # Parsing the form would otherwise use up the body.
    request.get_data()
    if request.values.get("Action") != "AssumeRole":
        return None
    if int(request.values.get("DurationSeconds", 0)) > CHAINED_SECONDS:
        return error(request, 400, "ValidationError", f"DurationSeconds of a chained role must be at most {CHAINED_SECONDS}")

    try:
        with turn:
            check_trust(role_of(instance) if session is None else session.role_arn, request.values.to_dict())
    except Refusal as reason:
        return error(request, 403, "AccessDenied", str(reason))
    return None


def role_of(instance: Any) -> str:
    profile_arn = (instance.iam_instance_profile or {}).get("Arn")
    for profile in iam_backends[ACCOUNT]["aws"].instance_profiles.values():
        if profile.arn == profile_arn and profile.roles:
            return profile.roles[0].arn
    raise Refusal(f"{instance.id} has no role")


def check_trust(caller: str, parameters: dict[str, str]) -> None:
    arn = parameters.get("RoleArn")
    role = next((each for each in iam_backends[ACCOUNT]["aws"].roles.values() if each.arn == arn), None)
    if role is None or not trust.allows(json.loads(role.assume_role_policy_document), caller, parameters):
        raise Refusal(f"{caller} is not authorized to perform sts:AssumeRole on {arn}")


def error(request: Request, status: int, code: str, message: str) -> Response:
    """Has the format of the request's service."""
    if "json" in request.mimetype:
        return Response(json.dumps({"__type": code, "message": message}), status, mimetype=request.mimetype)
    text = f"<Error><Code>{code}</Code><Message>{escape(message)}</Message></Error>"
    is_s3 = signer_of(request)[1] == "s3"
    return Response(text if is_s3 else f"<ErrorResponse>{text}</ErrorResponse>", status, mimetype="text/xml")


@repair(TokenResponse, "assume_role")
def session_is_recorded(assume: Function, self: TokenResponse) -> Any:
    answer = assume(self)
    session = answer.result["Credentials"]
    if conditions.session_seconds is not None:
        session.expiration = min(session.expiration, utcnow() + timedelta(seconds=conditions.session_seconds))
    issued[session.access_key_id] = session
    return answer
