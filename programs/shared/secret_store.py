"""Reads secrets from the Parameter Store and from Secrets Manager."""

import base64
import json
from typing import Any, Dict, Optional

from programs.shared.aws_client import post_to_aws
from programs.shared.instance_metadata import InstanceMetadata


def ask_secret_store(service, action, fields, region=None):
    # type: (str, str, Dict[str, Any], Optional[str]) -> Dict[str, Any]
    headers = {"content-type": "application/x-amz-json-1.1", "x-amz-target": action}
    return json.loads(post_to_aws(InstanceMetadata(10), service, headers, json.dumps(fields).encode(), region).decode("utf-8"))


def fetch_secret(name):
    # type: (str) -> bytes
    """The value of the parameter with this name or ARN, or of the secret with this ARN. Raises AwsError or Unreachable."""
    if ":secretsmanager:" not in name:
        answer = ask_secret_store("ssm", "AmazonSSM.GetParameter", {"Name": name, "WithDecryption": True})
        return answer["Parameter"]["Value"].encode("utf-8")
    answer = ask_secret_store("secretsmanager", "secretsmanager.GetSecretValue", {"SecretId": name}, name.split(":")[3])
    binary = answer.get("SecretBinary")
    return base64.b64decode(binary) if binary else answer["SecretString"].encode("utf-8")


def json_field(text, name):
    # type: (str, str) -> str
    """A field as text, with a number's own digits. The addition raises an error for null, a list, and an object."""
    value = json.loads(text, parse_int=str, parse_float=str)[name]
    return json.dumps(value) if isinstance(value, bool) else value + ""
