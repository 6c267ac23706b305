"""Answers the machines' requests for the cluster's own names, which would otherwise reach the real cluster."""

import socket
import ssl
from collections.abc import Callable
from fnmatch import fnmatchcase
from http.server import BaseHTTPRequestHandler
from urllib.parse import urlsplit

from project import Json, Refusal, needs
from relay import forward_request


def host_of(url: str) -> str:
    return (urlsplit(url).hostname or "").rstrip(".")


def site_of(url: str) -> Json:
    """The route or the site that serves this address. None if the address is outside the cluster."""
    # Machines need these files before the local cluster can serve anything.
    if any(url in (each["url"], each.get("origin")) for each in needs["downloads"]):
        return None

    host = host_of(url)
    found = [each for each in (*needs["routes"], *needs["sites"]) if each["host"] == host]
    if not found and host not in needs["softwareHosts"]:
        found = [each for each in needs["sites"] if fnmatchcase(host, each["host"])]

    # A name can have a public and a private route, and its DNS record leads to the public one.
    return max(found, key=lambda each: (each["isHttps"], not each["hasTls"], len(each["host"])), default=None)


def team_site_of(host: str) -> Json:
    """The site of the team that can have this host. Clients without the token must not reach other sites, such as Jenkins."""
    found = [each for each in needs["sites"] if "team" in each and fnmatchcase(host, each["host"])]
    return max(found, key=lambda each: (each["host"] == host, each["isHttps"]), default=None)


def serve(request: BaseHTTPRequestHandler, connect: Callable[[Json, str], socket.socket]) -> bool:
    """Acts as the load balancer. Returns False, and sends nothing, if the request is for a different server."""
    scheme = "https" if isinstance(request.connection, ssl.SSLSocket) else "http"
    # A request to a proxy has the whole address.
    url = f"{scheme}://{request.headers.get('Host', '')}{request.path}" if request.path.startswith("/") else request.path
    site = site_of(url)
    if site is None:
        return False

    request.close_connection = True
    if site["isHttps"] and scheme == "http":
        request.send_response(301)
        request.send_header("Location", urlsplit(url)._replace(scheme="https", netloc=host_of(url)).geturl())
        request.end_headers()
        return True

    headers = {"x-forwarded-proto": scheme, "x-forwarded-for": request.client_address[0]}
    try:
        forward_request(request, connect(site, host_of(url)), headers)
    except (OSError, Refusal) as error:
        request.send_error(502, str(error))
    return True
