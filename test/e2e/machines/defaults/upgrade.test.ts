/** @needs MESOS_DEBS DCOS_INSTALLER */
import { describeWithTerraform } from "../../../support/embedded-aws";
import { describeMachines } from "../../../support/machine";
import { realTraefikRelease } from "../../../support/services/real-traefik";
import { STACK_NAME } from "../first-deployment/programs";
import { User } from "../first-deployment/user";
import { PlainProject } from "./plain-project";
import { COMPOSED } from "./programs";
import { AGENT, userOfNextJob, usersOfApplication } from "./workloads";

const RELEASE_0_6 = "36d78a36";
const TRAEFIK_OF_0_6 = "2.11.64";
const TIMEOUT = 3_600_000;

/** Each construct's ID in a refusal, with one of its printed properties. */
function printedProperties(output: string): string[][] {
  // cdktf puts the stack's name before each piece of output.
  const lines = output.replace(new RegExp(`\\n+${STACK_NAME} `, "g"), "\n");
  const rows = lines.matchAll(new RegExp(`- ${STACK_NAME}/(\\S+) would .*\\n[\\s│]+(.*)`, "g"));
  const distinct = new Set([...rows].map(([, id, property]) => `${id}\n${property.replace(/ *\/\/.*/, "").trim()}`));
  return [...distinct].sort().map((row) => row.split("\n"));
}

describeWithTerraform("with Terraform", () =>
  describeMachines("an open, composed cluster that 0.6.0 has booted", describeUpgrade),
);

function describeUpgrade(): void {
  let user: User;
  let project: PlainProject;
  let tasks: string;
  let printed: string[][];
  const step = (title: string, body: () => Promise<void>) => test(title, () => user.keepingLogs(title, body), TIMEOUT);
  const processes = () => user.bench.machine(AGENT).run("pgrep -af '^python3 -m http.server'");

  beforeAll(async () => {
    user = await User.start(COMPOSED);
    realTraefikRelease(TRAEFIK_OF_0_6).forEach((content, url) => user.vendors.files.set(url, content));
    project = new PlainProject(user);
  }, TIMEOUT);
  afterAll(() => user?.stop());

  step("runs an application and a job as root", async () => {
    project.install(RELEASE_0_6);
    await project.deploy();
    expect([await usersOfApplication(user.bench), await userOfNextJob(user.bench)]).toEqual([["root"], "root"]);
    tasks = await processes();
  });

  step("stops in the first plan of today's library, which prints all properties", async () => {
    project.install();
    printed = printedProperties(await project.refusal("deploy"));
    expect(printed).toEqual([
      ["Agents", "zoneAware: false"],
      ["Marathon", "resilientApplications: false"],
      ["Masters", "security: ClusterSecurity.open()"],
      ["Traefik", "clientCidrs: []"],
    ]);
  });

  step("upgrades with these properties, and keeps its machines and its tasks", async () => {
    for (const [id, property] of printed) {
      user.edit(`"${id}", {`, `"${id}", { ${property.replace(/\b[A-Z]\w+\./g, "mesos.$&")},`);
    }
    const output = await project.deploy();
    expect(output).toContain("restarting marathon");
    expect(output).not.toMatch(/aws_(instance|ebs_volume|volume_attachment|network_interface)\.\S+.*: (Creating|Destroying)/);
    expect(await processes()).toBe(tasks);
    expect([await usersOfApplication(user.bench), await userOfNextJob(user.bench)]).toEqual([["root"], "root"]);
    await Promise.all(user.bench.machines.map((machine) => machine.checkSoundness()));
  });

  step("has nothing to change afterwards", async () => {
    expect(await project.deploy()).toContain("No changes.");
    expect(await processes()).toBe(tasks);
  });
}
