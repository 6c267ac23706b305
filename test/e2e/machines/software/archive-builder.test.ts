import { writeFileSync } from "fs";
import { join } from "path";
import { gzipSync } from "zlib";
import { ArchiveBuilder, Duration, NodeGroup, OperatingSystem } from "../../../../lib";
import { buildUserData, resolveBuild } from "../../../../lib/archive-builder/build";
import { CheckedDownload, unpackedArchive } from "../../../../lib/packages/software";
import { EmbeddedAws } from "../../../../scripts/embedded-aws/embedded-aws";
import { AWS_NAMES, connect, trust } from "../../../fakes/secrets/aws-on-bench";
import { FakeAws } from "../../../fakes/secrets/fake-aws";
import { Builds } from "../../../support/builds";
import { eventually } from "../../../support/eventually";
import { newCertificate } from "../../../support/keys/certificate";
import { Bench, describeMachines, Machine, openVpc } from "../../../support/machine";
import { benchStack } from "../bench-stack";

const operatingSystem = OperatingSystem.DEBIAN_12;

/** Exit status of commands for a machine that is powered off. */
const DOWN = 69;

const COMMANDS = [
  "mkdir -p source greeter/bin",
  `echo 'print("hello")' > source/__main__.py`,
  "python3 -m zipapp source --python /usr/bin/python3 --output greeter/bin/greet",
  "cp /run/systemd/shutdown/scheduled greeter/shutdown",
];

const installed = ({ url, sha256 }: CheckedDownload) => ({
  ...unpackedArchive({ url, sha256 }, "/opt/greeter"),
  units: [
    {
      name: "greeter.service",
      content:
        "[Service]\nExecStart=/bin/sh -c '/opt/greeter/bin/greet > /run/greeting; exec sleep infinity'\n[Install]\nWantedBy=multi-user.target\n",
    },
  ],
  services: [{ name: "greeter", state: "started" as const }],
});

describeMachines("an archive builder", describeBuilder);

function describeBuilder(): void {
  let store: EmbeddedAws;
  let aws: FakeAws;
  let builds: Builds;
  let bench: Bench;
  let builder: Machine;
  let node: Machine;

  beforeAll(async () => {
    [store, aws] = await Promise.all([EmbeddedAws.start(), FakeAws.start()]);
    builds = new Builds(store);
    builds.cli(["s3", "mb", "s3://builds"]);
    const [image, certificate] = ["image", "certificate.pem"].map((name) => join(builds.folder, name));
    const authority = newCertificate(AWS_NAMES);
    trust(image, authority);
    writeFileSync(certificate, authority.certificate + authority.privateKey, { mode: 0o600 });
    bench = await Bench.start(openVpc([{ hostname: "builder" }, { hostname: "node-1" }]), { image });
    [builder, node] = bench.machines;
    await connect(aws, bench, certificate);
    await bench.powerOn();
  });
  afterAll(async () => {
    await bench?.stop();
    await Promise.all([store?.stop(), aws?.stop()]);
    builds?.remove();
  });

  /** Limits a machine to the policies that Terraform created for a construct. */
  async function useRole(machine: Machine, id: string): Promise<void> {
    const name = builds
      .cli(["iam", "list-roles", "--output=text", `--query=Roles[?starts_with(RoleName, 'test-${id}-')].RoleName`])
      .trim();
    const policy = builds.cli([
      "iam",
      "get-role-policy",
      "--role-name",
      name,
      "--policy-name=permissions",
      "--query=PolicyDocument",
    ]);
    const role = { name, policies: [JSON.parse(policy) as object], managedPolicies: [] };
    await aws.setUp({ s3: { endpoint: store.endpoint }, instances: { [machine.privateIp]: role } });
  }

  async function runUntilPowerOff(userData: string): Promise<void> {
    await builder.replace(userData);
    await eventually(240, async () => expect((await builder.try("sleep 2", { timeoutSeconds: 10 })).status).toBe(DOWN));
  }

  async function apply() {
    const stack = benchStack();
    const network = await builds.network(stack);
    const archive = new ArchiveBuilder(stack, "Build", {
      network,
      operatingSystem,
      commands: COMMANDS,
      folder: "greeter",
      bucketName: "builds",
    });
    const nodes = new NodeGroup(stack, "Node", { network, operatingSystem, size: 1 });
    nodes._machines.add({ connectsTo: [], volumes: [], role: { name: "Greeter", configure: () => installed(archive) } });
    return builds.apply(stack, async ({ userData }) => {
      await useRole(builder, "Build");
      await runUntilPowerOff(userData);
    });
  }

  const observe = (name: string, body: () => Promise<void>) => test(name, () => bench.keepingLogs(`builder ${name}`, body));

  observe("builds a program that a new machine installs", async () => {
    const { errors } = await apply();
    expect(errors).toBe("");
    await useRole(node, "Node");
    await node.replace(store.machines()[0].userData);
    expect((await node.cloudInit()).errors).toEqual([]);
    await eventually(60, async () => expect(await node.run("cat /run/greeting")).toBe("hello\n"));
    const [, microseconds] = /USEC=(\d+)[^]*MODE=poweroff/.exec(await node.run("cat /opt/greeter/shutdown")) ?? [];
    const minutes = (Number(microseconds) / 1000 - Date.now()) / 60_000;
    expect(minutes).toBeGreaterThan(120);
    expect(minutes).toBeLessThan(135);
  });

  test.each([
    [
      "fails",
      "echo compiling; cat missing.c | cat; echo linking",
      "compiling cat: missing.c: No such file or directory mesos-constructs: the commands exited with status 1",
    ],
    ["hangs", "mkdir out; touch out/half; trap '' TERM; sleep infinity", "the commands exceeded the timeout of 5 seconds"],
    ["produces nothing", "mkdir out; sleep infinity &", "the folder /build/out is missing or empty"],
  ])("uploads only the log and powers off if the build %s", async (name, command, message) => {
    const url = `s3://builds/${name.replace(" ", "-")}.tar.gz`;
    const build = resolveBuild("Build", { commands: [command], folder: "out", operatingSystem, timeout: Duration.seconds(5) });
    await aws.setUp({ s3: { endpoint: store.endpoint } });
    await runUntilPowerOff(buildUserData(build, url, gzipSync(build.commands).toString("base64")));
    expect(builds.cli(["s3", "cp", `${url}.log`, "-"]).replace(/\s+/g, " ")).toContain(message);
    expect(builds.cli(["s3", "ls", url])).toMatch(/^.*\.log\n$/);
  });

  observe("powers off after a reboot", async () => {
    await builder.cutPower();
    await builder.powerOn();
    await eventually(240, async () => expect((await builder.try("sleep 2", { timeoutSeconds: 10 })).status).toBe(DOWN));
  });
}
