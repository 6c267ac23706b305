"""Why Marathon or Metronome cannot restart with the stack's options, and which definitions the apply would deploy again."""

import re
from typing import Dict, Iterator, List, Tuple

from programs.api.definitions.comparison import NotCompared
from programs.api.definitions.job_comparison import job_requests
from programs.api.definitions.marathon_comparison import definition_changes
from programs.api.definitions.secret_env import ComparingStep, complete_definition
from programs.shared.processes import Process, options_in, text_in
from programs.update.adopted.staged import Staged
from programs.update.adopted.zk_url_refusals import zk_url_refusals
from programs.update.checks.probes import Check, port_of

Options = Dict[str, str]


MARATHON_PREFIXES = ("MESOSPHERE_", "MARATHON_", "MARATHON_CMD_")
# Metronome's names for Marathon's options.
METRONOME_OPTIONS = {"zk_url": "zk", "mesos_master_url": "master"}
# Masters reject a framework that returns with a different role or principal.
REGISTRATION = ("framework_name", "mesos_role", "mesos_authentication_principal")


def properties_in(words):
    # type: (List[str]) -> Options
    """Java's system properties, with the names of the variables that they replace."""
    pairs = [word[2:].partition("=") for word in words if word.startswith("-D")]
    return {name.upper().replace(".", "_"): value for name, _, value in pairs}


def framework_options(staged, process, service, name):
    # type: (Staged, Process, str, str) -> Tuple[Options, Options]
    """The running options and the wanted ones, with Marathon's names."""
    variables = staged.variables(service)
    if name == "marathon":
        wanted = dict(options_in(variables, *MARATHON_PREFIXES), **staged.flag_files("/etc/marathon/conf"))
        return process.options(*MARATHON_PREFIXES), wanted
    sides = (process.environment(), process.words), (variables, variables.get("JAVA_OPTS", "").split())
    old, new = (
        {
            METRONOME_OPTIONS.get(key, key): value
            for key, value in options_in(dict(each, **properties_in(words)), "METRONOME_").items()
        }
        for each, words in sides
    )
    return old, new


def framework_refusals(staged, process, check):
    # type: (Staged, Process, Check) -> List[str]
    name = {"/v2/leader": "marathon", "/v1/jobs": "metronome"}.get(check["path"])
    if name is None:
        return []
    defaults = {"zk": "zk://localhost:2181/" + name, "framework_name": name, "mesos_role": "*"}
    old, new = (dict(defaults, **options) for options in framework_options(staged, process, check["service"], name))
    refusals = list(zk_url_refusals(old["zk"], new["zk"]))
    jars = [process.resolve(entry) for entry in process.class_path() if re.search(name + r"[^/]*\.jar$", entry)]
    homes = [
        staged.real_path(home).rstrip("/") for home in re.findall(r"(?m)^WorkingDirectory=(.*)", staged.unit(check["service"]))
    ]
    # Marathon's packages 1.3.7 to 1.4 run a temporary copy of their jar.
    if jars and homes and not any(jar.startswith((homes[0] + "/", "/tmp/marathon-")) for jar in jars):
        refusals.append(
            "it runs %s, and the stack would start the one in %s; set its software to the running one" % (jars[0], homes[0])
        )
    for key in REGISTRATION:
        if old.get(key) != new.get(key):
            refusals.append(
                "%s would change from %s to %s; use the running value" % (key, old.get(key, "none"), new.get(key, "none"))
            )
    key = "mesos_authentication_secret_file"
    if key in old and (text_in(process.resolve(old[key])) or "").strip() != (staged.text(new.get(key, "")) or "").strip():
        refusals.append("its secret for the masters would change; set authentication to the one in %s" % old[key])
    if "http_credentials" in old and old["http_credentials"] != new.get("http_credentials"):
        refusals.append("the login of its API would change; set httpCredentials to the one that it uses")
    return refusals


def definition_refusals(staged, ports):
    # type: (Staged, List[int]) -> Iterator[str]
    """Compares the definitions of the frameworks on these ports. Names only fields, because running values can contain passwords."""
    expected = staged.document("definitions.json")
    for config in [each for each in expected["definitions"] if port_of(each["endpoints"][0]) in ports]:
        files = staged.with_staged_files({key: config[key] for key in ("credentials", "certificate") if key in config})
        step = ComparingStep(dict(config, seconds=60, comparison=expected["rules"][config["comparison"]], **files))
        try:
            running = complete_definition(step)
        except NotCompared as error:
            yield "%s: %s" % (config["id"], error)
            # The others would wait just as long.
            if step.is_overdue():
                return
            continue
        if running is None:
            yield "%s does not exist, and the first apply deploys nothing; remove it from the stack until then" % config["id"]
            continue
        if "job" in config:
            lines = [line for request in job_requests(step.config, running, step.hide) for line in request[0]]
        else:
            lines = definition_changes(step.config, running, step.hide)
        if lines:
            fields = ", ".join(line.split(": ")[0] for line in lines[:5])
            yield "%s would be deployed again, because the running definition differs (%s); use the running values" % (
                config["id"],
                fields,
            )
