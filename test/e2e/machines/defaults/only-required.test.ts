/** @needs MESOS_DEBS DCOS_INSTALLER */
import { DELETION_PROTECTION_NAME } from "../../../../lib/contracts/stack/record-name";
import { VENDORS } from "../../../../lib/machine/software/vendors";
import { describeWithTerraform } from "../../../support/embedded-aws";
import { describeMachines } from "../../../support/machine";
import { User } from "../first-deployment/user";
import { AUTHORITY, DOMAIN } from "../security/closed-cluster";
import { PlainProject } from "./plain-project";
import { EMPTY, ONLY_REQUIRED } from "./programs";
import { AGENT, userOfNextJob, usersOfApplication } from "./workloads";

const TIMEOUT = 3_600_000;

describeWithTerraform("with Terraform", () =>
  describeMachines("the seven constructs with only their required properties", describeCluster),
);

function describeCluster(): void {
  let user: User;
  let project: PlainProject;
  let output: string;
  const step = (title: string, body: () => Promise<void>) => test(title, () => user.keepingLogs(title, body), TIMEOUT);

  beforeAll(async () => {
    user = await User.start(ONLY_REQUIRED);
    user.vendors.files.set(VENDORS.clusterd.key, user.key.expired);
    project = new PlainProject(user);
    project.install();
  }, TIMEOUT);
  afterAll(() => user?.stop());

  step("boot in an empty account with one cdktf deploy, although the vendor's key has expired", async () => {
    expect(user.parameters()).toEqual({});
    output = await project.deploy();
    expect(output).not.toContain("[ack: ");
    await Promise.all(user.bench.machines.map((machine) => machine.checkSoundness()));
  });

  step("have no secret in the state or in the output", async () => {
    const isSecret = (name: string) => name.startsWith("/mesos/") && !/(certificate|authority)$/.test(name);
    const secrets = Object.entries(user.parameters()).filter(([name]) => isSecret(name));
    expect(secrets.length).toBeGreaterThan(10);
    const text = output + project.state;
    // Terraform prefixes each line, so a key is found only by one of its lines.
    expect(secrets.filter(([, value]) => text.includes(value.split("\n")[2] ?? value)).map(([name]) => name)).toEqual([]);
  });

  step("require TLS and a password", async () => {
    const master = user.bench.machine("masters-1");
    const [, password] = Object.entries(user.parameters()).find(([name]) => name.endsWith("/principals/admin")) ?? [];
    const status = async (request: string) =>
      (await user.bench.machine(AGENT).try(`curl -s -m 30 -o /dev/null -w '%{http_code}' --cacert ${AUTHORITY} ${request}`))
        .output;
    const metrics = `${master.hostname}.${DOMAIN}:5050/metrics/snapshot`;
    const login = `-u admin:${password}`;
    const requests = [`${login} https://${metrics}`, `https://${metrics}`, `${login} http://${metrics}`];
    expect(await Promise.all(requests.map(status))).toEqual(["200", "401", "000"]);

    const marathon = (url: string) => master.try(`curl -sk -m 30 -o /dev/null -w '%{http_code}' ${url}/v2/apps`);
    const answers = await Promise.all([`https://${master.privateIp}:8443`, `http://${master.privateIp}:8080`].map(marathon));
    expect(answers.map((answer) => answer.output)).toEqual(["401", "000"]);
  });

  step("back up every data volume", async () => {
    const resources = await project.resources();
    const valuesOf = (wanted: string) => resources.flatMap(({ type, values }) => (type === wanted ? [values] : []));
    type Details = Array<{ target_tags: Record<string, string> }>;
    const targets = valuesOf("aws_dlm_lifecycle_policy")
      .filter(({ state }) => state === "ENABLED")
      .flatMap(({ policy_details: details }) => Object.entries((details as Details)[0].target_tags));
    const volumes = valuesOf("aws_ebs_volume").map(({ tags }) => tags as Record<string, string>);
    expect(volumes.length).toBeGreaterThanOrEqual(8);
    expect(volumes.filter((tags) => !targets.some(([key, value]) => tags[key] === value))).toEqual([]);
  });

  step("serve an application through Traefik, and run a job, neither as root", async () => {
    expect(await usersOfApplication(user.bench)).toEqual(["tasks"]);
    expect(await userOfNextJob(user.bench)).toBe("tasks");
  });

  step("refuse a destroy in the plan", async () => {
    expect(await project.refusal("destroy")).toContain(DELETION_PROTECTION_NAME);
  });

  step("refuse the removal of their code in the plan", async () => {
    user.program = EMPTY;
    expect(await project.refusal("deploy")).toContain(DELETION_PROTECTION_NAME);
    expect(await usersOfApplication(user.bench)).toEqual(["tasks"]);
  });
}
