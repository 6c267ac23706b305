"""Translates CloudWatch's protocol RPC v2 CBOR, which newer versions of Terraform's AWS provider use, to the JSON protocol that moto knows."""

import copy
import functools
import io
import re
from collections.abc import Callable, Iterable
from typing import Any

from botocore.model import DenormalizedStructureBuilder, OperationModel, ServiceModel
from botocore.parsers import JSONParser, RpcV2CBORParser
from botocore.serialize import JSONSerializer, RpcV2CBORSerializer
from botocore.session import Session
from werkzeug.wrappers import Response

Application = Callable[..., Iterable[bytes]]

SERVICE = "GraniteServiceVersion20100801"
PATH = re.compile(rf"/service/{SERVICE}/operation/(\w+)")
ERROR = DenormalizedStructureBuilder().with_members({"__type": {"type": "string"}, "message": {"type": "string"}}).build_model()


@functools.cache
def cloudwatch() -> ServiceModel:
    return Session().get_service_model("cloudwatch")


def translating(application: Application) -> Application:
    """Passes all other requests on unchanged."""

    def translate(environ: dict[str, Any], start_response: Callable[..., Any]) -> Iterable[bytes]:
        found = PATH.fullmatch(environ["PATH_INFO"])
        if found is None:
            return application(environ, start_response)
        operation = cloudwatch().operation_model(found[1])
        answer = Response.from_app(application, json_request(operation, environ), buffered=True)
        return cbor_response(operation, answer)(environ, start_response)

    return translate


def json_request(operation: OperationModel, environ: dict[str, Any]) -> dict[str, Any]:
    """botocore only parses responses, but a request has the same encoding."""
    values = RpcV2CBORParser().parse({"status_code": 200, "headers": {}, "body": environ["wsgi.input"].read()}, operation.input_shape)
    values.pop("ResponseMetadata", None)
    body = JSONSerializer().serialize_to_request(values, operation)["body"]
    return {
        **{name: value for name, value in environ.items() if name not in ("HTTP_SMITHY_PROTOCOL", "HTTP_ACCEPT", "werkzeug.request")},
        **dict.fromkeys(("PATH_INFO", "RAW_URI", "REQUEST_URI"), "/"),
        "CONTENT_TYPE": "application/x-amz-json-1.0",
        "CONTENT_LENGTH": str(len(body)),
        "HTTP_X_AMZ_TARGET": f"{SERVICE}.{operation.name}",
        "wsgi.input": io.BytesIO(body),
    }


def cbor_response(operation: OperationModel, answer: Response) -> Response:
    """botocore only serializes requests, so this passes the answer as the operation's input."""
    parsed = {"status_code": answer.status_code, "headers": {name.lower(): value for name, value in answer.headers}, "body": answer.get_data()}
    values = JSONParser().parse(parsed, operation.output_shape)
    values.pop("ResponseMetadata", None)
    reverse = copy.copy(operation)
    reverse.input_shape = operation.output_shape
    if answer.status_code >= 300:
        reverse.input_shape, values = ERROR, {"__type": values["Error"]["Code"], "message": values["Error"]["Message"]}
    body = RpcV2CBORSerializer().serialize_to_request(values, reverse)["body"]
    headers = {name: value for name, value in answer.headers if name.lower().startswith("x-amzn-")}
    return Response(bytes(body), answer.status_code, {**headers, "Smithy-Protocol": "rpc-v2-cbor"}, content_type="application/cbor")
