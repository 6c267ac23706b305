"""Sends a request for each URL to a gateway on loopback, and prints the answers as JSON. The first argument is its key and certificate."""

import http.client
import http.server
import json
import socket
import ssl
import sys
import threading
from urllib.parse import urlsplit

import own_names
from project import Refusal, needs


class Traefik(http.server.BaseHTTPRequestHandler):
    def do_POST(self):
        body = self.rfile.read(int(self.headers["Content-Length"])).decode()
        self.send_response_only(200, f"{self.headers['X-Forwarded-Proto']} {body}")
        self.end_headers()


class Gateway(http.server.BaseHTTPRequestHandler):
    rbufsize = 0

    def do_POST(self):
        if not own_names.serve(self, connect):
            self.send_error(403, "outside")


def connect(site, host):
    if site["port"] is None:
        raise Refusal("down")
    return socket.create_connection(("127.0.0.1", site["port"]))


def start(handler, tls=None):
    server = http.server.HTTPServer(("127.0.0.1", 0), handler)
    if tls:
        server.socket = tls.wrap_socket(server.socket, server_side=True)
    threading.Thread(target=server.serve_forever, daemon=True).start()
    return server.server_port


def answer_to(url):
    connection = socket.create_connection(("127.0.0.1", gateways[url.scheme]), 10)
    if url.scheme == "https":
        connection = ssl._create_unverified_context().wrap_socket(connection)
    # The body shares its TLS record with the headers.
    connection.sendall(f"POST {url.path} HTTP/1.1\r\nHost: {url.netloc}\r\nContent-Length: 5\r\n\r\norder".encode())
    response = http.client.HTTPResponse(connection)
    response.begin()
    return f"{response.status} {response.getheader('Location', response.reason)}"


context = ssl.SSLContext(ssl.PROTOCOL_TLS_SERVER)
context.load_cert_chain(sys.argv[1])
gateways = {"http": start(Gateway), "https": start(Gateway, context)}

public = {"port": start(Traefik), "isHttps": True, "hasTls": False}
needs.update(
    routes=[
        {**public, "host": "shop.example.org", "isHttps": False, "port": None},
        {**public, "host": "shop.example.org"},
        {**public, "host": "admin.example.org", "isHttps": False},
    ],
    sites=[{**public, "host": "*.apps.example.com"}, {**public, "host": "ci.apps.example.com", "port": None}],
    softwareHosts=["registry.apps.example.com"],
    downloads=[{"url": "https://shop.example.org/java.tgz"}],
)
print(json.dumps({url: answer_to(urlsplit(url)) for url in sys.argv[2:]}))
