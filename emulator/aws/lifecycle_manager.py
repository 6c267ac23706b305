"""The part of Data Lifecycle Manager that Terraform and a clean-up use. It stores policies, and takes no snapshots."""

import re
import secrets
from typing import Any

from botocore.session import Session
from flask import Flask, request

application = Flask(__name__)

# Keyed by ARN, which includes the account and the region.
policies: dict[str, dict[str, Any]] = {}

Answer = dict[str, Any] | tuple[dict[str, Any], int, dict[str, str]]


def arn_of(policy_id: str) -> str:
    account, region = re.findall(r"Credential=\w*(\d{12})/\d+/([\w-]+)/", request.headers["Authorization"])[0]
    return f"arn:aws:dlm:{region}:{account}:policy/{policy_id}"


@application.errorhandler(KeyError)
def not_found(error: KeyError) -> Answer:
    return {"Message": f"{error} was not found"}, 404, {"x-amzn-ErrorType": "ResourceNotFoundException"}


@application.before_request
def tags_fit_the_model() -> Answer | None:
    keys = (request.get_json(force=True, silent=True) or {}).get("Tags") or {}
    pattern = keys and Session().get_service_model("dlm").shape_for("TagKey").metadata["pattern"]
    refused = [key for key in keys if not re.fullmatch(pattern, key)]
    if refused:
        return {"Message": f"the tag keys {refused} must match {pattern}"}, 400, {"x-amzn-ErrorType": "InvalidRequestException"}
    return None


@application.post("/policies")
def create() -> Answer:
    policy_id = f"policy-{secrets.token_hex(9)[:17]}"
    arn = arn_of(policy_id)
    policies[arn] = {"Tags": {}, **request.get_json(force=True), "PolicyId": policy_id, "PolicyArn": arn}
    return {"PolicyId": policy_id}


@application.get("/policies")
def summaries() -> Answer:
    return {"Policies": [each for arn, each in policies.items() if arn.startswith(arn_of(""))]}


@application.route("/policies/<policy_id>", methods=["GET", "PATCH", "DELETE"])
def policy(policy_id: str) -> Answer:
    arn = arn_of(policy_id)
    found = policies[arn]
    if request.method == "PATCH":
        found.update(request.get_json(force=True))
    elif request.method == "DELETE":
        del policies[arn]
    return {"Policy": found}


@application.route("/tags/<path:arn>", methods=["GET", "POST", "DELETE"])
def tags(arn: str) -> Answer:
    found = policies[arn]["Tags"]
    if request.method == "POST":
        found.update(request.get_json(force=True)["Tags"])
    for key in request.args.getlist("tagKeys"):
        found.pop(key, None)
    return {"Tags": found}
