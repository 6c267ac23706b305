import { isOutdatedInGroup } from "../../../cli/cluster/outdated";
import { program } from "../../../lib/bundler/program";
import { output } from "../../support/tools";

const WANTED = { template: "lt-1", version: "2", types: ["m5.large", "m6i.large"] };
const STATES = [
  ...[
    "Pending",
    "Pending:Wait",
    "Pending:Proceed",
    "InService",
    "Quarantined",
    "EnteringStandby",
    "Standby",
    "Detaching",
    "Detached",
  ],
  ...["Terminating", "Terminating:Wait", "Terminating:Proceed", "Terminated", "Warmed:Pending", "Warmed:Running"],
];

test("the commands and the step of a pool with scaling call the same machines outdated", () => {
  const templates = [
    undefined,
    ...["lt-1", "lt-2"].flatMap((id) => ["2", "12"].map((Version) => ({ LaunchTemplateId: id, Version }))),
  ];
  const machines = STATES.flatMap((LifecycleState) =>
    ["m5.large", "m6i.large", "m5.xlarge", "6i.large"].flatMap((InstanceType) =>
      templates.map((LaunchTemplate) => ({ LifecycleState, InstanceType, LaunchTemplate })),
    ),
  );
  const lines = machines.map(({ LifecycleState, InstanceType, LaunchTemplate: booted }, index) =>
    [index, LifecycleState, InstanceType, booted?.LaunchTemplateId ?? "None", booted?.Version ?? "None"].join("\t"),
  );
  const script = `${program("terraform/replace-machines.sh")}
work=$(mktemp -d) TEMPLATE=${WANTED.template} VERSION=${WANTED.version} TYPES="${WANTED.types.join(" ")}"
trap 'rm -r "$work"' EXIT
fetch_group() { echo "${lines.join("\n")}" > "$work/$1"; }
: > "$work/started"
read_machines
awk '$1 == "outdated" { print $2 }' "$work/machines"`;
  const ofStep = output("sh", ["-c", script]).trim().split("\n").map(Number);
  expect(ofStep).toHaveLength(72);
  expect(machines.flatMap((machine, index) => (isOutdatedInGroup(machine, WANTED) ? index : []))).toEqual(ofStep);
});
