"""Adds two sources to those of secret_env.py: files of this machine, and the values that the framework already has."""

import json

from programs.api.framework_client import FrameworkClient
from programs.api.marathon_client import MarathonResource
from programs.api.metronome_client import read_job
from programs.api.secret_env import SecretStep, decode_secret, environments
from programs.shared.host_file import HostFileError, read_host_file

MYPY = False
if MYPY:
    from typing import Any, Optional  # noqa: F401

    from programs.api.aliases import Json  # noqa: F401

# As in lib/workloads/kept-values.ts.
KEEP_VALUE = "{{mesos-constructs:keep}}"


def counterpart(item, index, running):
    # type: (Any, int, Any) -> Any
    """The item of a running list. Marathon reorders applications, groups, and containers."""
    items = running if isinstance(running, list) else []
    for key in ("id", "name"):
        if isinstance(item, dict) and key in item:
            return next((each for each in items if each.get(key) == item[key]), None)
    return items[index] if index < len(items) else None


def is_in_place(wanted, running):
    # type: (Any, Any) -> bool
    """Whether everything around the kept values is as it runs. The framework can have added fields."""
    if isinstance(wanted, dict):
        return isinstance(running, dict) and all(is_in_place(item, running.get(key, item)) for key, item in wanted.items())
    if isinstance(wanted, list):
        return isinstance(running, list) and len(wanted) == len(running) and all(map(is_in_place, wanted, running))
    return wanted in (KEEP_VALUE, running)


def depends_on_position(item):
    # type: (Any) -> bool
    return KEEP_VALUE in json.dumps(item) and not (isinstance(item, dict) and ("id" in item or "name" in item))


class HostSecretStep(SecretStep):
    def insert_secrets(self, definition):
        # type: (Json) -> None
        for variables in environments(definition):
            for name, reference in sorted(variables.items()):
                if isinstance(reference, dict) and "fromFile" in reference:
                    variables[name] = self._text_of_file(name, reference)
                    self.secrets.remember(name, variables[name])
        SecretStep.insert_secrets(self, definition)

    def keep_values(self, wanted, running, name=""):
        # type: (Any, Any, str) -> Any
        """Returns a definition with the running values in place of KEEP_VALUE."""
        if isinstance(wanted, dict):
            fields = running if isinstance(running, dict) else {}
            return {key: self.keep_values(item, fields.get(key), key) for key, item in wanted.items()}
        if isinstance(wanted, list):
            if running and any(map(depends_on_position, wanted)) and not is_in_place(wanted, running):
                self.fail("%s has changed, so %s in it could keep a wrong value; move the secret to env" % (name, KEEP_VALUE))
            return [self.keep_values(item, counterpart(item, index, running), name) for index, item in enumerate(wanted)]
        if wanted != KEEP_VALUE:
            return wanted
        if running is None:
            self.fail("%s is %s, but has no running value to keep; set it with secretEnv" % (name, KEEP_VALUE))
        self.secrets.remember(name, "%s" % running)
        return running

    def _text_of_file(self, variable, reference):
        # type: (str, Json) -> str
        path = reference["fromFile"]
        try:
            value = decode_secret(read_host_file(path, reference.get("pattern")), None)
        except HostFileError as error:
            self.fail("secretEnv.%s: %s" % (variable, error))
        if value is None:
            self.fail("%s for secretEnv.%s must be UTF-8 text, without null characters; change the secret" % (path, variable))
        return value


def complete_definition(step):
    # type: (HostSecretStep) -> Optional[Json]
    """Inserts all values into the step's definition. Returns the running definition, if there is one."""
    config = step.config
    field = "job" if "job" in config else "definition"
    step.insert_secrets(config[field])
    if field == "job":
        running = read_job(FrameworkClient(step), config["id"])  # type: Optional[Json]
    else:
        running = MarathonResource(step).read()
        running = running["spec"] if running and config["kind"] == "pods" else running
    config[field] = step.keep_values(config[field], running)
    return running


def step_with_host_secrets(config):
    # type: (Json) -> HostSecretStep
    step = HostSecretStep(config)
    complete_definition(step)
    return step
