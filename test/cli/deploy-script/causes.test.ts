import { causeOf } from "../../../cli/deploy-script/causes";

const numbered = (first: number, last: number) => Array.from({ length: last - first + 1 }, (_, index) => `line ${first + index}`);

function causeOfStep(output: string[], details = ["Process exited with status 1"]): string[] {
  return causeOf({ title: "remote-exec provisioner error", details, output });
}

describe("the cause of a provider's error", () => {
  test("is its title and up to 12 lines", () => {
    expect(causeOf({ title: "no capacity", details: numbered(1, 12) })).toEqual(["no capacity", ...numbered(1, 12)]);
  });

  test("marks the omission of further lines", () => {
    expect(causeOf({ title: "no capacity", details: numbered(1, 13) })).toEqual(["no capacity", ...numbered(1, 12), "..."]);
  });
});

describe("the cause of a step's error", () => {
  test("is the end of Terraform's text if the script has no exit status", () => {
    expect(causeOfStep(["installing"], numbered(1, 14))).toEqual(numbered(3, 14));
  });

  test("is Terraform's text if Terraform hides the output", () => {
    const output = ["Connecting", "Host: 10.0.0.1", "(output suppressed due to sensitive value in config)"];
    expect(causeOfStep(output)).toEqual(["Process exited with status 1"]);
  });

  test.each([[["exit status 2"]], [["Process exited with", "status 2"]]])("is the end of the output after %j", (details) => {
    expect(causeOfStep(numbered(1, 14), details)).toEqual(numbered(3, 14));
  });

  test("omits the lines of Systems Manager", () => {
    const output = [
      "mesos-constructs: still waiting for the command 0b on i-1: InProgress",
      "No space left on device",
      "failed to run commands: exit status 100",
      "mesos-constructs: the command 0b on i-1 ended with Failed",
    ];
    expect(causeOfStep(output)).toEqual(["No space left on device"]);
  });

  test("keeps a line of Systems Manager if the step has no other output", () => {
    const line = "the command 0b on i-1 ended with Failed";
    expect(causeOfStep([`mesos-constructs: ${line}`])).toEqual([line]);
  });

  test.each([
    "mesos-constructs: the command 0b on i-1 ended with Failed: access denied",
    "journal: mesos-constructs: still waiting for the lock",
    "journal: failed to run commands: exit status 1",
    "failed to run commands: exit status 1 of the installer",
  ])("keeps the similar line %s", (line) => {
    expect(causeOfStep(["installing", line])).toEqual(["installing", line.replace("mesos-constructs: ", "")]);
  });

  test("is only the final message if that names a construct", () => {
    const output = [
      "mesos-constructs: [prod/Shop] an earlier message",
      "waiting",
      "  1 of 2 instances",
      "mesos-constructs: stopped while deploying",
      "mesos-constructs: [prod/Shop] timed out",
      "  rolled back",
    ];
    expect(causeOfStep(output)).toEqual(["stopped while deploying", "[prod/Shop] timed out", "  rolled back"]);
  });

  test("includes the progress if the final message names no construct", () => {
    expect(causeOfStep(["No space left on device", "mesos-constructs: stopped while installing"])).toEqual([
      "No space left on device",
      "stopped while installing",
    ]);
  });

  test("includes the output after a message", () => {
    expect(causeOfStep(["mesos-constructs: [prod/Shop] deploying", "Killed"])).toEqual(["[prod/Shop] deploying", "Killed"]);
  });
});
