"""The registries of ECR. Their images come from an OCI layout in the user's folder of packages, under names such as shop:1.4."""

import json
import re
from pathlib import Path

import downloads
from project import Json
from werkzeug.wrappers import Request, Response

LAYOUT = downloads.PACKAGES / "ecr"

HOST = re.compile(r"\d{12}\.dkr\.ecr(-fips)?\.[a-z0-9-]+\.amazonaws\.com(:443)?")
PULL = re.compile(r"/v2/(.+)/(manifests|blobs)/([^/]+)")
DIGEST = re.compile(r"sha256:[0-9a-f]{64}")
NAME_ANNOTATION = "org.opencontainers.image.ref.name"
MANIFEST_TYPE = "application/vnd.oci.image.manifest.v1+json"


def answer(request: Request) -> Response | None:
    """Answers a download. None if it is for a different server."""
    if not HOST.fullmatch(request.host):
        return None
    if not is_logged_in(request):
        response = error(401, "UNAUTHORIZED", "log in with a token of ECR")
        response.headers["WWW-Authenticate"] = f'Basic realm="https://{request.host}/",service="ecr.amazonaws.com"'
        return response

    pull = PULL.fullmatch(request.path)
    if pull is None:
        return Response(status=200 if request.path == "/v2/" else 404)
    repository, kind, reference = pull.groups()
    digest = reference if DIGEST.fullmatch(reference) else digest_of(f"{repository}:{reference}")
    if digest is None or not file_of(digest).is_file():
        return error(404, "MANIFEST_UNKNOWN", f"the folder ecr of local up --packages lacks {repository}:{reference}")

    response = downloads.send(file_of(digest), request)
    response.headers["Docker-Content-Digest"] = digest
    if kind == "manifests":
        response.content_type = json.loads(file_of(digest).read_text()).get("mediaType", MANIFEST_TYPE)
    return response


def is_logged_in(request: Request) -> bool:
    """moto's GetAuthorizationToken returns passwords of this form."""
    login = request.authorization
    return login is not None and login.username == "AWS" and str(login.password).endswith("-auth-token")


def digest_of(name: str) -> str | None:
    index = LAYOUT / "index.json"
    manifests: list[Json] = json.loads(index.read_text())["manifests"] if index.exists() else []
    return next((each["digest"] for each in manifests if each.get("annotations", {}).get(NAME_ANNOTATION) == name), None)


def file_of(digest: str) -> Path:
    return LAYOUT.joinpath("blobs", *digest.split(":"))


def error(status: int, code: str, message: str) -> Response:
    return Response(json.dumps({"errors": [{"code": code, "message": message}]}), status, mimetype="application/json")
