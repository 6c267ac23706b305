"""Reads why a task has failed from its sandbox.

Only a master's machine reaches the agents and has their login. Its record of health checks says how to connect, as for `logs`.
"""

import json
import re
from typing import Any, List, Optional, Tuple

from programs.api.aliases import Json
from programs.api.frameworks.framework_client import FrameworkClient
from programs.api.masters.claiming_client import HEALTH_RECORD
from programs.shared.daemon_tls import context_for_masters
from programs.shared.hiding import PASSWORD_FORMS, SECRET_PART
from programs.shared.http_client import Unreachable, basic_authorization, send
from programs.shared.processes import text_in
from programs.shared.time_limit import result_within

OUTPUT_SECONDS = 5
# Agents return at most 16 pages.
TAIL_BYTES = 65536
MAX_LINES, ERROR_LINES, LINE_LENGTH = 10, 7, 300

# An application can use Mesos' log format too, so the source file must match. Stack frames would push out their error's message.
NOISE = re.compile(
    r"(?m)[IWEF]\d{4,8} [\d:.]{15} +\d+ (exec|\w*executor|\w*checker\w*|fetcher|logging|process|\w*ssl\w*)\.cpp:\d+\] .*"
    r"|^((NOTE: Set )?LIBPROCESS_SSL_|WARNING: (Logging before|Your kernel|Published ports)|(See|Run) 'docker run|Marked '/' as"
    r"|Executing pre-exec|Preparing rootfs|Changing root to|Overwriting environment|[ \t]+at \S).*"
)
CONTROLS = re.compile(r"\x1b\[[0-?]*[ -/]*[@-~]|[\x00-\x08\x0b\x0c\x0e-\x1f\x7f-\x9f]")
# The step does not know the secrets that a task fetches itself. The group is a password. "token: expired" is only a message.
NAMED_PASSWORD = re.compile(
    r"""(?i)(?:\bBearer |authorization: \w+ |passw(?:or)?d: |--[\w-]{0,30}(?:%s) (?!-)"""
    r"""|(?:%s)\w{0,30}["']?(?: ?=>? ?|: ?(?![a-z ]+\b(?:\W|$))))(".*?"|'.*?'|\S+)""" % ((SECRET_PART.pattern,) * 2)
)
# Some patterns are slow on longer lines.
EXAMINED_LENGTH = 1000


class TaskOutput(object):
    def __init__(self, last_lines=None, check_result=None):
        # type: (Optional[List[str]], Optional[str]) -> None
        self.last_lines = last_lines or []
        self.check_result = check_result


def ask_mesos(master, url, login_field=None):
    # type: (Json, str, Optional[str]) -> Any
    """Returns an empty document if the daemon is down, does not lead, or refuses."""
    headers, tls = {}, master.get("tls")
    if "credential" in master:
        credential = json.loads(text_in(master["credential"]) or "")
        # Agents of a closed cluster have their own login, and must not learn the operator's secret.
        login = credential.get(login_field, credential)
        headers["Authorization"] = basic_authorization(login["principal"], login["secret"])
    context = tls and context_for_masters(dict(tls, verify=tls["verify"] or "authority" in tls or "needsNoAuthority" not in tls))
    try:
        response = send("GET", url, None, headers, 2, context)
    except Unreachable:
        return {}
    # Mesos puts a file's bytes into the JSON as they are, even if they are not UTF-8.
    return json.loads(response.body.decode("latin-1")) if response.status == 200 else {}


def sandbox_tails(agent_id, task_id):
    # type: (str, str) -> Tuple[str, str, str, bool]
    """The ends of the task's stdout and stderr and of its executor's log, and whether it has ended. Raises if it finds no sandbox."""
    master = next(check for check in json.loads(text_in(HEALTH_RECORD) or "")["checks"] if check["kind"] == "mesos-master")
    answers = (ask_mesos(master, url + "/slaves?slave_id=" + agent_id) for url in [master["url"]] + master["others"])
    agent = next(each for answer in answers for each in answer.get("slaves", []) if each["id"] == agent_id)
    origin = "%s://%s:%s" % (master["url"].split(":")[0], agent["hostname"], agent["pid"].split(":")[-1])
    state = ask_mesos(master, origin + "/state", "agents")
    executor, group = next(
        (executor, group)
        for framework in state["frameworks"] + state["completed_frameworks"]
        for executor in framework["executors"] + framework["completed_executors"]
        for group in ("tasks", "completed_tasks")
        if any(task["id"] == task_id for task in executor[group])
    )

    def tail(name):
        # type: (str) -> str
        path = re.sub(r"[^\w/.-]", lambda found: "%%%02X" % ord(found.group()), executor["directory"] + name)
        url = "%s/files/read?path=%s&offset=" % (origin, path)
        start = max(0, ask_mesos(master, url + "-1", "agents").get("offset", 0) - TAIL_BYTES)
        data = ask_mesos(master, "%s%d&length=%d" % (url, start, TAIL_BYTES), "agents").get("data", "")
        text = data.encode("latin-1").decode("utf-8", "replace")
        return text.partition("\n")[2] if start else text

    # The containers of a pod have their own folders.
    folder = "/tasks/" + task_id if executor.get("type") == "DEFAULT" else ""
    errors = tail(folder + "/stderr")
    return tail(folder + "/stdout"), errors, tail("/stderr") if folder else errors, group != "tasks"


def check_failure(executor_log, task_id):
    # type: (str, str) -> str
    """Most checks fail while their task starts, so a later success cancels a failure."""
    reason, status, subject = "", "", "for task '%s'" % task_id
    for line in executor_log.split("\n"):
        event, _, detail = line.partition("health check %s " % subject)[2].partition(": ")
        if event == "returned":
            status = detail
        elif event == "failed":
            # Mesos decodes a command's status twice, and so reports 1 as the signal Hangup.
            is_status = status and re.match("Command (?!timed out)", detail)
            reason = "Command exited with status " + status if is_status else detail
        elif line.endswith(("health update, healthy: true", subject + ", task is healthy")):
            reason = ""
    return reason


def without_passwords(text):
    # type: (str) -> str
    def hidden(found):
        # type: (Any) -> str
        start, end = found.span(found.re.groups)
        return found.string[found.start() : start] + "(secret)" + found.string[end : found.end()]

    text = "\n".join(line[:EXAMINED_LENGTH] for line in text.splitlines())
    for form in PASSWORD_FORMS + [NAMED_PASSWORD]:
        text = form.sub(hidden, text)
    return text


def fetch_output(client, task):
    # type: (FrameworkClient, Json) -> TaskOutput
    config, task_id = client.step.config, task.get("taskId") or task["id"]
    owner = config["id"].strip("/").replace("/", "_")
    if owner and not task_id.startswith((owner + ".", owner + "_")):
        return TaskOutput()
    out, errors, executor_log, has_ended = sandbox_tails(task["slaveId"], task_id)

    def printable(text):
        # type: (str) -> List[str]
        text = client.step.hide(NOISE.sub("", CONTROLS.sub("", text)))
        lines = [line.rstrip() for line in without_passwords(text).splitlines() if line.strip()]
        return [line[:LINE_LENGTH] + ("..." if line[LINE_LENGTH:] else "") for line in lines]

    reasons = printable(check_failure(executor_log, task_id))
    # The agent checks a path before it opens it as root. A running container could swap in a link to any file between the two.
    if config.get("isOfTeam") and not has_ended:
        out = errors = ""
    # The order between the two files is unknown. Errors get more room, and come last.
    first, last = printable(out), printable(errors)
    last = last[-max(ERROR_LINES, MAX_LINES - len(first)) :]
    return TaskOutput((first + last)[-MAX_LINES:], reasons[0] if reasons else None)


def read_output(client, task):
    # type: (FrameworkClient, Json) -> TaskOutput
    """`task` is a task or a `lastTaskFailure` of the step's definition. The result is empty after any error, or after a few seconds."""
    return result_within(OUTPUT_SECONDS, lambda: fetch_output(client, task), TaskOutput())
