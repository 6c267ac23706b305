"""Fakes the instance metadata service, and the AWS services that store secrets and archives.

moto answers a request after botocore has verified its signature and the role's policies have allowed it. The server listens on a free loopback
port, prints that port when it is ready, and exits when its standard input closes.

PUT /control sets up secrets, roles, and failures. GET /control returns the recorded requests. PUT /control/servers replaces the additional
servers that listen in network namespaces.
"""

import base64
import functools
import io
import json
import logging
import sys
import threading
import time
from http.client import HTTPConnection

import auto_scaling
import boto3
from botocore.exceptions import ClientError
from instances import Role, metadata
from moto.moto_server.werkzeug_app import (
    DomainDispatcherApplication,
    create_backend_app,
)
from namespaces import socket_in
from policy import allowed
from s3 import s3_refusal
from signature import scope, signature_problem
from werkzeug.serving import WSGIRequestHandler, make_server
from werkzeug.wrappers import Request, Response

ACCOUNT = "123456789012"
SETUP_KEY = "setup"

moto = DomainDispatcherApplication(create_backend_app)
state = {}
# Keyed by instance address. The key None holds the role of all other instances.
roles = {}
servers = []


def control(request):
    if request.path.startswith("/control/instances/"):
        return auto_scaling.control(request)
    if request.method == "GET":
        return Response(json.dumps(state["requests"]))
    setup = json.loads(request.get_data())
    if request.path == "/control/servers":
        open_servers(setup)
        return Response()
    state.clear()
    state.update(setup, requests=[])
    roles.clear()
    roles.update({address: Role(**role) for address, role in setup.get("instances", {}).items()})
    roles.setdefault(None, None if setup.get("withoutRole") else Role())
    return Response(json.dumps(store_secrets(setup, f"http://{request.host}")))


@functools.cache
def client(service, region, endpoint):
    """A client for moto. It is cached, because boto3 reads the whole service description for each new client."""
    return boto3.client(service, region, endpoint_url=endpoint, aws_access_key_id=SETUP_KEY, aws_secret_access_key="x")


def store_secrets(setup, endpoint):
    """Stores the secrets, and returns the ARNs of those in Secrets Manager."""
    ssm = client("ssm", "eu-west-1", endpoint)
    for name, value in setup.get("parameters", {}).items():
        ssm.put_parameter(Name=name, Value=value, Type="SecureString", Overwrite=True)
    # Use a different region than the machine's, so that the machine must take the region from the ARN.
    manager = client("secretsmanager", "us-east-1", endpoint)
    arns = {}
    for name, value in setup.get("secrets", {}).items():
        kind = {"SecretString": value} if isinstance(value, str) else {"SecretBinary": base64.b64decode(value["binary"])}
        try:
            arns[name] = manager.put_secret_value(SecretId=name, **kind)["ARN"]
        except ClientError:
            arns[name] = manager.create_secret(Name=name, **kind)["ARN"]
    return arns


def open_servers(places):
    for server in servers:
        server.shutdown()
        server.server_close()
    servers.clear()
    for place in places:
        servers.append(open_server(**place))


def open_server(namespace, address, port, certificate=None):
    listening = socket_in(namespace, address, port)
    tls = None if certificate is None else (certificate, certificate)
    options = {"threaded": True, "request_handler": WSGIRequestHandler, "ssl_context": tls}
    # Passing a socket avoids a reverse DNS lookup of the address, which might get no answer.
    server = make_server(address, port, application, fd=listening.fileno(), **options)
    listening.close()
    threading.Thread(target=server.serve_forever, kwargs={"poll_interval": 0.1}, daemon=True).start()
    return server


def needed_permissions(request):
    """Returns the permissions that a request needs, each as (action, resource, context)."""
    _, region, service = scope(request)
    body = json.loads(request.get_data())
    action = request.headers["X-Amz-Target"].split(".")[1]
    if service == "ssm":
        secret = body["Name"]
        resource = secret if secret.startswith("arn:") else f"arn:aws:ssm:{region}:{ACCOUNT}:parameter/{secret.lstrip('/')}"
    else:
        secret = resource = body["SecretId"]
    key = state.get("kmsKeys", {}).get(secret)
    decrypt = [] if key is None else [("kms:Decrypt", key, {"kms:ViaService": f"{service}.{region}.amazonaws.com"})]
    return [(f"{service}:{action}", resource, {}), *decrypt]


def refusal(request, role):
    for action, resource, context in needed_permissions(request):
        if not allowed(role.policies, action, resource, context):
            user = f"arn:aws:sts::{ACCOUNT}:assumed-role/{role.name}/i-0123456789abcdef0"
            message = f"User: {user} is not authorized to perform: {action} on resource: {resource}"
            return Response(json.dumps({"__type": "AccessDeniedException", "Message": message}), status=400)
    return None


def signer(request: Request) -> Role | None:
    key, _, _ = scope(request)
    return next((role for role in roles.values() if role is not None and role.credentials.access_key == key), None)


def s3_object(request: Request) -> Response:
    """Unless the setup has the objects, the embedded AWS stores them, so that Terraform sees them."""
    s3 = state["s3"]
    refused = s3_refusal(request, signer(request), s3.get("region", "eu-west-1"))
    if refused is not None:
        return refused
    if "objects" in s3:
        return Response(s3["objects"][request.path[1:]])
    headers = {**request.headers, "Authorization": f"AWS4-HMAC-SHA256 Credential=AKIA0000{ACCOUNT}/20200101/eu-west-1/s3/aws4_request"}
    del headers["Host"]
    connection = HTTPConnection(s3["endpoint"].removeprefix("http://"))
    connection.request(request.method, request.environ["RAW_URI"], request.get_data(), headers)
    answer = connection.getresponse()
    return Response(answer.read(), answer.status)


def secret_value(request):
    role = signer(request)
    wrong = signature_problem(request, role)
    received = {"target": request.headers.get("X-Amz-Target"), "body": json.loads(request.get_data()), "wrong": wrong}
    state["requests"].append(received if role is None else {**received, "role": role.name})
    if wrong is not None:
        return Response(json.dumps({"__type": "InvalidSignatureException", "message": "The signature does not match"}), status=400)
    time.sleep(state.get("secondsToAnswer", 0))
    failures = state.get("failures", [])
    if failures:
        status, answer = failures[0] if state.get("forEver") else failures.pop(0)
        return Response(answer, status=status)
    return refusal(request, role) or answer_of_moto(request)


def answer_of_moto(request):
    return Response.from_app(moto, {**request.environ, "wsgi.input": io.BytesIO(request.get_data())})


@Request.application
def application(request):
    if request.path.startswith("/control"):
        return control(request)
    if request.path.startswith("/latest/"):
        role = roles.get(request.remote_addr, roles[None])
        return metadata(request, role, not state.get("unknownKey"), auto_scaling.pages(request.remote_addr))
    if request.headers.get("Authorization", "").startswith(f"AWS4-HMAC-SHA256 Credential={SETUP_KEY}/"):
        return answer_of_moto(request)
    if scope(request)[2] in auto_scaling.SERVICES:
        return auto_scaling.call(request, signer(request))
    return s3_object(request) if scope(request)[2] == "s3" else secret_value(request)


if __name__ == "__main__":
    logging.getLogger("werkzeug").setLevel(logging.ERROR)
    server = make_server("127.0.0.1", 0, application, threaded=True, request_handler=WSGIRequestHandler)
    threading.Thread(target=lambda: (sys.stdin.read(), server.shutdown()), daemon=True).start()
    print(server.port, flush=True)
    server.serve_forever()
