import { gunzipSync } from "zlib";
import { TerraformStack, TerraformVariable } from "cdktf";
import { parse } from "yaml";
import { ClusterSecurity, Duration, MesosAgentPool, Recover } from "../../../lib";
import { machineFiles } from "../../../lib/machine/machine-contents";
import { LIFECYCLE_UNIT } from "../../../lib/machine/outbound";
import { LIFECYCLE_SCRIPT, LIFECYCLE_SETTINGS } from "../../../lib/mesos/agents/agent-lifecycle";
import { groupPermissions } from "../../../lib/nodes/auto-scaling/scaling-group";
import { pythonWithMoto } from "../../../scripts/embedded-aws/python";
import { newStack, Synthesized } from "../../support/cluster";
import { ReadConfig } from "../../support/formats/cloud-config";
import { scalingPool } from "../../support/stacks/scaling-pool";
import { evaluate } from "../../support/terraform/evaluate";
import { output } from "../../support/tools";

const CLOSED = { security: ClusterSecurity.closed({ parameters: "/platform" }) };

const fileOf = (pool: MesosAgentPool, path: string) =>
  machineFiles(pool.nodes._machines.builders[0].config).find((file) => file.path === path)?.content;

/** The user data that Terraform gives to the launch template. */
function userData(pool: MesosAgentPool, variables: Record<string, string> = {}): Buffer {
  const [template] = Object.values(Synthesized.of(TerraformStack.of(pool)).resources("aws_launch_template"));
  const references = /(?<![\w./-])((data\.)?(aws_\w+|terraform_data)\.[\w-]+\.\w+|local\.[\w-]+)/g;
  const filled = String(template.user_data)
    .replace(/^\$\{sensitive/, "${")
    .replace(references, '"vpc-0123456789abcdef0"');
  return Buffer.from(evaluate<string>(filled, variables), "base64");
}

test("only pools with scaling get the service", () => {
  expect(fileOf(scalingPool(), LIFECYCLE_SCRIPT)).toMatch(/^#!\/usr\/bin\/python3\n/);
  expect(fileOf(scalingPool({ scaling: undefined }), LIFECYCLE_SCRIPT)).toBeUndefined();
});

test("the machines' role allows exactly the calls of the program", () => {
  const text = fileOf(scalingPool(), LIFECYCLE_SCRIPT) ?? "";
  const called = [...text.matchAll(/call\([^,]+, "(\w+)"(.*"monitoring")?/g)];
  const allowed = groupPermissions({ name: "a", min: 1, max: 1, instanceTypes: [] }, "aws").flatMap(({ action }) => action);
  expect(called.map(([, name, isMetric]) => `${isMetric ? "cloudwatch" : "autoscaling"}:${name}`).sort()).toEqual(allowed.sort());
});

test("in a hardened cluster, it verifies its agent and has only the agent's own login", () => {
  const pool = scalingPool({ port: 6000, workDir: "/data/agent", maxGracePeriod: Duration.minutes(2) }, CLOSED);
  expect(JSON.parse(fileOf(pool, LIFECYCLE_SETTINGS) ?? "")).toMatchObject({
    unit: "mesos-agent.service",
    port: 6000,
    id: "/data/agent/meta/slaves/latest",
    grace: 120,
    logins: "/etc/mesos/http-credentials",
    tls: { verify: true, authority: "/etc/mesos/tls/mesos-agent/authority.pem" },
  });
});

test("with a proxy, it gets the proxy for AWS, and EC2's names stay direct", () => {
  const pool = scalingPool({ proxy: { url: "http://10.1.0.5:3128" } });
  const dropIn = fileOf(pool, `/etc/systemd/system/${LIFECYCLE_UNIT}.d/10-outbound.conf`);
  expect(dropIn).toContain("https_proxy=http://10.1.0.5:3128");
  expect(dropIn).toMatch(/no_proxy=.*,169\.254\.169\.254,.*,eu-west-1\.compute\.internal,/);
});

test("rejects settings that would break the drain", () => {
  expect(() => scalingPool({ maxGracePeriod: Duration.minutes(501) })).toThrow(/maxGracePeriod must be at most 500 minutes/);
  expect(() => scalingPool({ flags: { recover: Recover.RECONNECT } })).toThrow(/flags.recover cannot be combined/);
});

test("Jinja fills in the address and the zone, and keeps the user's text", () => {
  const text = "{{ a }} {% if b %} {# c #} {{{ {%- }} %} #} {";
  const stack = newStack();
  const late = new TerraformVariable(stack, "late", { type: "string" }).stringValue;
  const pool = scalingPool({ extraFlags: { literal: text, late: `{${late}{` } }, {}, stack);
  // cloud-init's settings.
  const render = `import jinja2, sys
facts = {"ds": {"meta_data": {"local_ipv4": "10.20.0.5"}}, "v1": {"availability_zone": "eu-west-1b"}}
print(jinja2.Template(sys.stdin.read().split("\\n", 1)[1], undefined=jinja2.StrictUndefined, trim_blocks=True).render(**facts))`;
  const input = gunzipSync(userData(pool, { late: text })).toString();
  const config = parse(output(pythonWithMoto(), ["-c", render], { input }), { version: "1.1" }) as ReadConfig;
  expect(Object.fromEntries(config.write_files?.map(({ path, content }) => [path, content]) ?? [])).toMatchObject({
    "/etc/mesos-agent/literal": `${text}\n`,
    "/etc/mesos-agent/late": `{${text}{\n`,
    "/etc/mesos-agent/hostname": "ip-10-20-0-5.eu-west-1.compute.internal\n",
    "/etc/mesos-agent/attributes/zone": "eu-west-1b\n",
    [LIFECYCLE_SCRIPT]: fileOf(pool, LIFECYCLE_SCRIPT),
  });
});
