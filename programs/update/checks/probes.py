"""The requests of health checks. lib/machine/health-check.ts describes a check."""

import io
import json
import os
import re
import socket
import time
from typing import Any, Dict, Optional, Tuple

from programs.shared.daemon_tls import wrap_for_daemon
from programs.shared.http_client import OpenResponse, basic_authorization, first_line_of, format_request
from programs.update.checks.check_errors import TIMEOUT_SECONDS, AccessDenied, CheckError, NotServing, failed_request

Check = Dict[str, Any]


MAX_RESPONSE_BYTES = 1 << 26


def host_of(url):
    # type: (str) -> str
    return re.sub(r".*//|:\d+$", "", url)


def port_of(url):
    # type: (str) -> int
    return int(url.split(":")[-1])


def port_state(host, port):
    # type: (str, int) -> str
    """One of open, closed (the host refuses the connection), and silent."""
    try:
        socket.create_connection((host, port), TIMEOUT_SECONDS).close()
    except Exception as error:
        return "closed" if isinstance(failed_request("", error), NotServing) else "silent"
    return "open"


def exchange(host, port, data, tls=None):
    # type: (str, int, bytes, Optional[Dict[str, Any]]) -> bytes
    """Sends the data, and reads until the server closes the connection. The time limit covers the whole answer."""
    end = time.time() + TIMEOUT_SECONDS
    answer = bytearray()
    connection = socket.create_connection((host, port), TIMEOUT_SECONDS)
    try:
        if tls:
            connection = wrap_for_daemon(connection, host, tls)
        connection.sendall(data)
        while len(answer) < MAX_RESPONSE_BYTES:
            connection.settimeout(max(end - time.time(), 0.001))
            chunk = connection.recv(1 << 16)
            if not chunk:
                break
            answer += chunk
        return bytes(answer)
    finally:
        connection.close()


def probe_url(check, url, path, body=""):
    # type: (Check, str, str, str) -> Tuple[str, OpenResponse]
    """Returns the request and its status for messages, and the response."""
    method = "POST" if body else "GET"
    prefix = "%s %s%s: " % (method, url, path)
    authority = url.split("//")[1]
    is_secure = url.startswith("https:")
    headers = {"Accept": "application/json", "Connection": "close"}
    if body:
        headers.update({"Content-Type": "application/json", "Content-Length": str(len(body))})
    # While a cluster switches to TLS, some members do not have it yet, and this machine can still lack its files.
    is_switching = check.get("tls", {}).get("downgrade")
    try:
        if "credential" in check and (not is_switching or os.path.exists(check["credential"])):
            with io.open(check["credential"], encoding="utf-8") as file:
                credential = json.load(file)
            headers["Authorization"] = basic_authorization(credential["principal"], credential["secret"])
        request = format_request(method, authority, path, headers, body)
        answer = exchange(host_of(url), port_of(url), request, check.get("tls") if is_secure else None)
    except Exception as error:
        if is_switching and is_secure:
            return probe_url(check, "http://" + authority, path, body)
        raise failed_request(prefix, error)
    try:
        response = OpenResponse(io.BytesIO(answer))
    except ValueError as error:
        raise CheckError(prefix + str(error))
    return prefix + response.status_text, response


def get_json(check, url, path, body=""):
    # type: (Check, str, str, str) -> Dict[str, Any]
    summary, response = probe_url(check, url, path, body)
    if response.status in (401, 403):
        raise AccessDenied(summary)
    if response.status != 200:
        raise CheckError(summary)
    data = response.stream.read()
    try:
        document = json.loads(data.decode("utf-8"))
    except ValueError:
        document = None
    if not isinstance(document, dict):
        raise CheckError(summary + ", expected JSON, got " + first_line_of(data))
    return document
