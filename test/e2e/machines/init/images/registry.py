"""Serves the OCI layout in the current folder on loopback. The tag `latest` stands for the tag in the file `latest`."""

import json
from http.server import BaseHTTPRequestHandler, ThreadingHTTPServer
from pathlib import Path

DIGESTS = {
    each["annotations"]["org.opencontainers.image.ref.name"]: each["digest"]
    for each in json.loads(Path("index.json").read_text())["manifests"]
}


class Registry(BaseHTTPRequestHandler):
    # Docker tries TLS first, and falls back only if the refusal has a status line.
    default_request_version = "HTTP/1.0"

    def do_HEAD(self) -> bytes:
        name, _, reference = self.path.split("/")[-3:]
        tag = Path("latest").read_text().strip() if reference == "latest" else reference
        digest = DIGESTS.get(f"{name}-{tag}", reference)
        file = Path("blobs", *digest.split(":"))
        content = file.read_bytes() if file.is_file() else b""

        self.send_response(200 if file.exists() else 404)
        self.send_header("Content-Type", "application/vnd.oci.image.manifest.v1+json")
        self.send_header("Content-Length", str(len(content)))
        self.send_header("Docker-Content-Digest", digest)
        self.end_headers()
        return content

    def do_GET(self) -> None:
        self.wfile.write(self.do_HEAD())


ThreadingHTTPServer(("127.0.0.1", 5000), Registry).serve_forever()
