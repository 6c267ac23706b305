import { createHash, randomBytes } from "crypto";
import { DeployedStack } from "../../../cli/cluster/cluster";
import { ClusterMachine } from "../../../cli/cluster/cluster-machine";
import { withLongOutput } from "../../../cli/cluster/long-output";
import { DeployedMachine, DeployedMachines } from "../../../cli/commands/drift/deployed-machines";
import { comparingScript, repairingScript } from "../../../cli/commands/drift/machine-script";
import { parseReport } from "../../../cli/health/reports";
import { pythonProgram } from "../../../lib/bundler/program";
import { rolloutTriggers } from "../../../lib/machine/machine-contents";
import { MachineFile, MachineFragment } from "../../../lib/machine/machine-fragment";
import { placeholder } from "../../../lib/machine/placeholders";
import { checkedReport } from "../../contracts/check";
import { MachineDrift } from "../../fakes/operations/drifting-cluster";
import { missingForSandbox, Sandbox } from "../../fakes/sandbox";
import { file, MARATHON, MASTER, OS, scriptOf, text } from "../../fakes/sandbox/changed";
import { describeUnless } from "../../support/describe-unless";
import { pythonPath, PYTHONS } from "../../support/programs/pythons";
import { machineOf } from "../../support/stacks/one-machine";
import { describing } from "../../support/steps/descriptions";
import { output, temporaryFolder } from "../../support/tools";

function machineWith(kind: string): ClusterMachine {
  const nodes = { kind, operatingSystem: String(OS) };
  const volumes = [{ name: "mesos-agent", roleName: "mesos-slave", id: "vol-1" }];
  const names = { hostname: "a-0001", fqdn: "a-0001.example", address: "10.0.0.1" };
  return {
    nodes,
    ...names,
    volumes,
    zone: "z",
    instanceId: kind === "hosts" ? undefined : "i-1",
  } as never;
}

const deployedOn = (machine: ClusterMachine, state: Record<string, object>) =>
  new DeployedMachines({ name: "mesos", state: new Map(Object.entries(state)) } as unknown as DeployedStack).of(machine);

const withFiles = (...files: MachineFile[]) => describing(machineOf(OS, { files }));

describe("the state", () => {
  const contentsOf = ({ files }: DeployedMachine) => files.map(({ content }) => content?.toString("latin1"));
  const inStep = (triggers: object, kind = "group") =>
    deployedOn(machineWith(kind), { step: { triggers: { instance: "i-1", ...triggers } } });

  test("gives back long and binary files, except for the content of large binary ones", () => {
    const long = Array.from({ length: 6000 }, (_, index) => `line ${index % 500}\n`).join("");
    const [small, large] = [randomBytes(30), randomBytes(30_000)];
    const binary = (path: string, bytes: Buffer) => ({ path, content: bytes.toString("base64"), encoding: "b64" as const });
    const word = small.toString("base64");
    const deployed = inStep(withFiles(file("/1", long), file("/2", word), binary("/3", small), binary("/4", large)));
    expect(contentsOf(deployed)).toEqual([long, word, small.toString("latin1"), undefined]);
    expect(deployed.files[3].sha256).toBe(createHash("sha256").update(large).digest("hex"));
  });

  test("gives each machine of a pool its own values, and keeps text that looks like a placeholder", () => {
    const own = ["hostname", "private_ip", "zone", "volume:mesos-slave"].map(placeholder).join(" ");
    const description = withFiles(file("/own", `<zone> ${own} <hostname>logs.example.com</hostname>`));
    const deployed = deployedOn(machineWith("pool"), {
      "terraform_data.pool": { input: { value: "digest" }, triggers_replace: { value: description } },
      step: { triggers: { instance: "i-1", configuration: "digest" } },
    });
    expect(contentsOf(deployed)).toEqual(["<zone> a-0001 10.0.0.1 z vol1 <hostname>logs.example.com</hostname>"]);
  });

  test("gives an existing host its deployed address, whatever the code says", () => {
    const triggers = { fqdn: "a-0001.example", address: "10.9.9.9", ...withFiles(file("/ip", placeholder("private_ip"))) };
    expect(contentsOf(deployedOn(machineWith("hosts"), { step: { triggers } }))).toEqual(["10.9.9.9"]);
  });

  test.each([
    [
      "an older version",
      () => rolloutTriggers(machineOf(OS, MASTER)),
      "used an older version of the library; deploy the stack mesos",
    ],
    [
      "a newer version",
      () => describing(machineOf(OS, MASTER), { version: 2 }),
      "a newer version of the library has deployed it",
    ],
    ["a pool whose configuration has changed since", () => ({ configuration: "earlier" }), "its last update has not finished"],
    ["a volume that the code has dropped", () => withFiles(file("/a", placeholder("volume:logs"))), "lacks its volume logs"],
  ])("of %s is not guessed", (_, triggers, reason) => {
    expect(() => inStep(triggers())).toThrow(reason);
  });
});

describe.each(PYTHONS)("with %s, the changed lines of a file", (python) => {
  const program = `__name__ = "imported"\n${pythonProgram("cli.drift.machine")}\nprint("; ".join(changed_lines(*sys.argv[1:])))`;

  test.each([
    [
      "password: |\n  a\n\n  other\nport: 2",
      "password: |\n  a\n\n  hunter\nport: 1",
      'line 4: "  (secret)" -> "  (secret)"; line 5: "port: 2" -> "port: 1"',
    ],
    [
      "users:",
      "users:\n- token:\n    hunter\n  name: ada",
      'line 2: none -> "- token:"; line 2: none -> "    (secret)"; line 2: none -> "  name: ada"',
    ],
    ["serve --password \\\n1234", "serve --password \\\nhunter", 'line 2: "(secret)" -> "(secret)"'],
    ["password: hunter\nlogin hunter", "password: hunter\nlogin", 'line 2: "login (hidden)" -> "login"'],
    ["old:\n  hunter", "password:\n  hunter\n  again", 'line 1: "(hidden)" -> "password:"; line 3: none -> "  (secret)"'],
    ["password=10days", "password=other", '"password=(secret)" -> "password=(secret)"'],
    ["1hunter 123456s a=1hrs", "1days", '"(hidden)" -> "1days"'],
  ])("hide the password in %j", (running, deployed, shown) => {
    expect(output(pythonPath(python), ["-c", program, running, deployed]).trim()).toBe(shown);
  });

  test("show durations, sizes, and switches", () => {
    const [running, deployed] = ["1hrs 0.25 512MB --wait=90secs --strict=false", "2days --wait=1mins --strict=true"];
    expect(output(pythonPath(python), ["-c", program, running, deployed]).trim()).toBe(`"${running}" -> "${deployed}"`);
  });
});

describeUnless(missingForSandbox, "an existing host", () => {
  const own: MachineFragment = {
    files: [{ ...file("/etc/private", "old\n"), mode: "0600" }, file("/etc/list", "a\n-Xmx2g b\nc\n")],
  };
  const config = machineOf(OS, MASTER, MARATHON, own);
  const machine = machineWith("hosts");
  const deployed = deployedOn(machine, { step: { triggers: { fqdn: machine.fqdn, ...describing(config) } } });
  const folder = temporaryFolder();
  let host: Sandbox;

  const shell = (script: string) => expect(host.run("sh", "-ec", script)).toMatchObject({ status: 0 });
  const repair = () => host.apply(repairingScript(machine, deployed, deployed.files, false));

  /** As through Systems Manager. */
  async function compare(): Promise<string[]> {
    const shown = ["/etc/mesos-master/quorum", "/etc/private", "/etc/list"];
    const stdout = await withLongOutput(comparingScript(machine, deployed, shown), async (script) => {
      const run = host.apply(script);
      expect(run.stderr).toBe("");
      return run.stdout;
    });
    const { differences, added } = checkedReport("cli.drift.machine", stdout);
    return [...differences.map(({ name, changes, restarts }) => `${name}: ${changes.join(", ")} [${restarts}]`), ...added];
  }

  beforeAll(() => {
    host = new Sandbox(`${folder}/machine`);
    expect(host.apply(scriptOf(MASTER, MARATHON, own))).toMatchObject({ status: 0 });
  });

  test("shows its changes without secrets, and gets back all that the library has created", async () => {
    shell(`echo 1 > /etc/mesos-master/quorum; echo hunter2 > /etc/private; rm /etc/tmpfiles.d/logs.conf; chmod 0666 /etc/mesos/zk
      printf 'a\\n-Xmx16g -u me:hunter2\\nc\\nhunter2\\n' > /etc/list; echo 1 > /etc/mesos-master/theirs; echo 1.9.0-1 > /fake/packages/mesos
      systemctl disable --now marathon; systemctl unmask mesos-agent; systemctl start mesos-agent`);
    host.takeLog();
    const before = host.state;
    expect(await compare()).toEqual([
      '/etc/list: line 2: "-Xmx16g (hidden)" -> "-Xmx2g b", line 4: "(hidden)" -> none []',
      '/etc/mesos-master/quorum: "1" -> "2" [mesos-master]',
      "/etc/mesos/zk: mode 0666 -> 0644 [marathon,mesos-master]",
      "/etc/private: the content differs []",
      "/etc/tmpfiles.d/logs.conf: missing []",
      "mesos: 1.9.0-1 -> 1.10.0-* [mesos-master]",
      "marathon: stopped -> running [marathon]",
      "marathon: disabled -> enabled []",
      "mesos-agent: running -> stopped []",
      "mesos-agent: unmasked -> masked []",
      "/etc/mesos-master/theirs",
    ]);
    expect([host.state, host.takeLog()]).toEqual([before, []]);
    expect(repair()).toMatchObject({ status: 0, stderr: "" });
    expect(host.takeLog().filter((line) => line.startsWith("restart "))).toEqual([
      "restart mesos-master.service",
      "restart marathon.service",
    ]);
    expect(await compare()).toEqual(["/etc/mesos-master/theirs"]);
  });

  test("has no drift in a binary file that the code has dropped since, and a repair has its content", async () => {
    const content = randomBytes(30).toString("base64");
    const withImage = deployedOn(machine, {
      step: { triggers: { fqdn: machine.fqdn, ...withFiles({ path: "/etc/image", content, encoding: "b64" }) } },
    });
    shell(`echo ${content} | base64 -d > /etc/image`);
    const { stdout } = host.apply(comparingScript(machine, withImage, []));
    expect([parseReport<MachineDrift>(stdout).differences, withImage.files[0].content?.toString("base64")]).toEqual([
      [],
      content,
    ]);
  });

  test("is not compared while it has deferred an update", () => {
    shell(": > /var/lib/mesos-constructs/deferred");
    const run = host.apply(comparingScript(machine, deployed, []));
    shell("rm /var/lib/mesos-constructs/deferred");
    expect(run).toMatchObject({ status: 1, stderr: "its last update has not finished; deploy the stack\n" });
  });

  test("is not clean until the restart of a failed repair has succeeded", async () => {
    shell(
      "rm -f /etc/mesos-master/theirs; echo 1 > /etc/mesos-master/quorum; mkdir /fake/unhealthy; : > /fake/unhealthy/mesos-master",
    );
    expect(repair()).toMatchObject({ status: 1, stderr: expect.stringContaining("journalctl -u mesos-master") });
    expect([text(host, "/etc/mesos-master/quorum"), ...(await compare())]).toEqual([
      "2\n",
      "mesos-master: its restart has not finished [mesos-master]",
    ]);
    shell("rm /fake/unhealthy/mesos-master");
    expect([repair().status, await compare()]).toEqual([0, []]);
  });
});
