import { readFileSync, realpathSync } from "node:fs";
import { join } from "node:path";
import { SynthesizedCluster } from "../lib";
import { checkIsolation } from "../scripts/demo-app/isolation";
import { report } from "../scripts/demo-app/report";
import { State } from "../scripts/demo-app/state";
import { PROJECT } from "../scripts/embedded-aws/folders";
import { savedDirectory } from "./support/inputs/user-files";
import { demo } from "./support/projects/demo";
import { EXAMPLES } from "./support/scenarios/examples";

test("only synthesizes a cluster with SSH, and says so in its last line", async () => {
  // Without Terraform too, so that a broken check connects to nothing.
  const { output, ...result } = await demo(["examples/book-cluster-b"], { TERRAFORM_BINARY_NAME: "no-terraform" });
  expect(result).toEqual({ status: 0, errors: [] });
  expect(output).toMatch(/as it would be deployed:\n\nFunction.*\nZooKeeper \+ Mesos master/);
  expect(output.trimEnd().split("\n").at(-1)).toContain("not deployed: Terraform would connect to its machines over SSH");
});

test("does not touch the state of an app with its own backend", async () => {
  const folder = savedDirectory({
    "cdktf.json": JSON.stringify({ language: "typescript", app: "npx tsx main.js", projectId: "own", sendCrashReports: "false" }),
    "real.tfstate": "{}",
    "main.js": `const { App, LocalBackend } = require("${PROJECT}/node_modules/cdktf");
      const { SmallCluster } = require("${PROJECT}/examples/small-cluster/stack.ts");
      const app = new App();
      new LocalBackend(new SmallCluster(app, "own"), { path: __dirname + "/real.tfstate" });
      app.synth();`,
  });
  const { status, output } = await demo(["--keep", folder]);
  expect(output).toContain("Synthesized but not deployed: the app has its own backend");
  expect(status).toBe(1);
  expect(readFileSync(join(folder, "real.tfstate"), "utf8")).toBe("{}");
});

test.each<[string, object]>([
  ["sets endpoints", { provider: { aws: [{ endpoints: [{ ec2: "https://ec2.example.com" }] }] } }],
  ["sets shared_config_files", { provider: { aws: [{}, { alias: "other", shared_config_files: ["config"] }] } }],
  ["uses the provider datadog", { provider: { aws: [{}], random: [{}], datadog: [{}] } }],
  ["has its own backend", { terraform: { backend: { s3: {} } } }],
])("does not deploy an app that %s", (reason, blocks) => {
  const folder = savedDirectory({});
  const stack = { terraform: { backend: { local: { path: join(realpathSync(folder), "terraform.tfstate") } } } };
  checkIsolation([stack], folder);
  expect(() => checkIsolation([stack, { ...stack, ...blocks }], folder)).toThrow(reason);
});

describe("the report", () => {
  test("names all seven constructs for the default example, and the file of its flag", () => {
    const text = report(new State(savedDirectory({})), SynthesizedCluster.fromStack(EXAMPLES.production()).machines);
    expect(text.match(/(?<=^ {2})[A-Z]\w+/gm)).toEqual([
      ...["ZooKeeperEnsemble", "MesosMasters", "MesosAgentPool"],
      ...["MarathonService", "MetronomeService", "JenkinsMesos", "TraefikDiscovery"],
    ]);
    expect(text).toMatch(/prod-master-1 +\/etc\/mesos-master\/offer_timeout +5mins\n/);
  });

  test("lists only what the states of the stacks have", () => {
    const resource = (type: string, ...all: object[]) => ({
      mode: "managed",
      type,
      instances: all.map((attributes) => ({ attributes })),
    });
    const rule = { security_group_id: "sg-1", ip_protocol: "tcp", from_port: 5050, to_port: 5050 };
    const first = [
      resource("aws_route53_record", { name: "b.internal", type: "A", records: null }),
      resource("aws_route53_record", { name: "a.internal", type: "A", records: ["10.0.0.4"] }),
      resource("aws_route53_record", { name: "4.0.0.10.in-addr.arpa", type: "PTR", records: ["a.internal"] }),
      resource("aws_security_group", { id: "sg-1", tags: { Name: "Masters" } }, { id: "sg-2", name: "own", tags: null }),
    ];
    const second = [
      resource(
        "aws_vpc_security_group_ingress_rule",
        { ...rule, referenced_security_group_id: "sg-2" },
        { ...rule, cidr_ipv4: "10.9.0.0/24" },
      ),
      resource("aws_subnet", {}, {}),
      { ...resource("aws_vpc", {}), mode: "data" },
    ];
    const folder = savedDirectory({
      "a.tfstate": JSON.stringify({ resources: first }),
      "b.tfstate": JSON.stringify({ resources: second }),
    });

    expect(report(new State(folder), [])).toBe(`
DNS records
  a.internal  A 10.0.0.4  PTR 4.0.0.10.in-addr.arpa
  b.internal  A (alias)

Security groups: each open port, and who can connect
  Masters  5050/tcp  10.9.0.0/24, own

Also created
  subnets  2
`);
  });
});

test("rejects a folder without an app", async () => {
  expect(await demo(["examples"])).toEqual({
    status: 2,
    output: "",
    errors: [
      expect.stringMatching(/^Usage: .*cdktf\.json/),
      expect.stringContaining("--keep"),
      expect.stringContaining("--boot"),
    ],
  });
});
