"""Reports the host of Metronome's leader, or null if it has none."""

from programs.api.frameworks.framework_client import FrameworkClient
from programs.api.frameworks.step import Step, read_input
from programs.cli.report import report


def main():
    # type: () -> None
    client = FrameworkClient(Step(read_input()))
    status, answer = client.call("GET", "/leader")
    if status not in (200, 404):
        client.step.fail("cannot read the leader of Metronome: %s" % client.error_text(status, answer))
    report({"leader": answer["leader"].split(":")[0] if status == 200 else None})


if __name__ == "__main__":
    main()
