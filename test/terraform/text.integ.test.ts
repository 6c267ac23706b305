import { Fn, Lazy, TerraformVariable } from "cdktf";
import { Construct } from "constructs";
import * as mesos from "../../lib";
import { Fixtures } from "../support/api/samples";
import { newNetwork, newStack, Synthesized, warnings } from "../support/cluster";
import { evaluate } from "../support/terraform/evaluate";

const lazy = (text: string) => Lazy.stringValue({ produce: () => text });

/** The values of a key anywhere in a stack. */
function valuesOf(json: unknown, pattern: RegExp): unknown[] {
  const found: unknown[] = [];
  JSON.stringify(json, (key, value: unknown) => {
    found.push(...(pattern.test(key) ? [value] : []));
    return key === "//" ? undefined : value;
  });
  return found;
}

test("lazy text reaches an application unchanged", () => {
  const fixtures = new Fixtures();
  const stage = new TerraformVariable(fixtures.stack, "stage", {});
  const texts = { A: "2024-01-15", B: "hello world", C: 'say "${HOME}" %{x}\\\n$', D: "${var.stage}", E: "" };
  const env = {
    ...Object.fromEntries(Object.entries(texts).map(([name, text]) => [name, lazy(text)])),
    F: lazy(`$${stage.stringValue}-${lazy("1-1")}`),
    G: stage.value,
    H: Lazy.stringValue({ produce: (context) => context.resolve(Fn.upper(stage.stringValue)) }),
  };
  new mesos.MarathonApplication(fixtures.stack, "Web", {
    marathon: fixtures.of("IMarathonService"),
    id: "/web",
    cmd: "env",
    env,
  });
  const [script] = valuesOf(
    Synthesized.of(fixtures.stack).resource("null_resource", "Web/Deployment/values/Resource"),
    /^inline$/,
  );
  const input = /^PROGRAM\n(.*)/m.exec(String(script))?.[1];
  const sent = JSON.parse(evaluate(input, { stage: 'p"rod' }));
  expect(valuesOf(sent, /^env$/)).toContainEqual({ ...texts, F: '$p"rod-1-1', G: 'p"rod', H: 'P"ROD' });
});

test("tags are text, unless they use Terraform's templates on purpose", () => {
  const stack = newStack();
  const text = { A: "%{host}", B: "${HOME}", C: "${", "${KEY}": "R&D, Berlin" };
  const templates = { D: "${var.team}", E: "$${HOME}", F: '${upper("a")}', G: "%{ if true }b%{ endif }", H: lazy("${HOME}") };
  newNetwork(stack, { tags: { ...text, ...templates } });
  const { tags } = Synthesized.of(stack).resource("aws_vpc", "Network/Resource");
  expect(evaluate(tags, { team: "data" })).toMatchObject({ ...text, D: "data", E: "${HOME}", F: "A", G: "b", H: "${HOME}" });
});

test("construct IDs are text in messages, names, descriptions, and outputs", () => {
  const fixtures = new Fixtures("${a} %{b}");
  const masters = fixtures.of<mesos.IMesosMasters>("IMesosMasters");
  const network = newNetwork(fixtures.scope as never, {}, "Own");
  new mesos.ArchiveBuilder(fixtures.scope, "${a}", { network, commands: ["make"], folder: "/opt/mesos" });
  new mesos.ZooKeeperEnsemble(fixtures.scope, "%{b}", { network, hostnamePrefix: "zk" });
  fixtures.of("IMesosAgentPool");
  const destinations = [mesos.MetricsDestination.cloudWatch()];
  new mesos.MesosMetrics(fixtures.scope, "Metrics", { masters, destinations, alarms: {} });
  const marathon = fixtures.of<mesos.IMarathonService>("IMarathonService");
  new mesos.MarathonApplication(fixtures.scope, "Web", { marathon, id: "/web", cmd: "env" });
  const texts = valuesOf(Synthesized.of(fixtures.stack).json, /^/).filter((value) => typeof value === "string");
  expect(texts.filter((text) => text.includes("$${a} %%{b}")).length).toBeGreaterThan(10);
  expect(texts.flatMap((text) => /.{0,60}((?<!\$)\$\{a\}|(?<!%)%\{b\}).{0,40}/.exec(text)?.[0] ?? [])).toEqual([]);
});

describe("tags that AWS would refuse", () => {
  const nodes = (tags: Record<string, string>, props = {}) => {
    const stack = newStack();
    const network = newNetwork(stack);
    const scope = new Construct(stack, "Cluster");
    new mesos.MachineDefaults(scope, "Defaults", { tags });
    new mesos.NodeGroup(scope, "Nodes", { network, ...props });
    return stack;
  };

  test.each([
    [
      { Team: "R&D, Berlin" },
      'tags.Team must have only letters, digits, spaces, and _.:/=+-@, because AWS refuses other characters on the IAM role, got "&"',
    ],
    [{ Format: "%{host}" }, "tags.Format must have only letters"],
    [{ Team: "a", team: "b" }, "tags.team and tags.Team must differ in more than letter case"],
    [{ Team: "a".repeat(257) }, "tags.Team must have at most 256 characters, got 257"],
    [{ ["a".repeat(129)]: "" }, "keys of tags must have 1 to 128 characters"],
    [Object.fromEntries(Array.from({ length: 50 }, (_, index) => [`T${index}`, ""])), "tags must have at most 49 entries"],
  ])("are errors, also if inherited (%#)", (tags, message) => {
    expect(() => nodes(tags)).toThrow(`[test/Cluster/Nodes] ${message}`);
  });

  test("are no errors if no resource refuses them", () => {
    expect(() => nodes({ Team: "R&D, Berlin" }, { instanceProfileName: "own" })).not.toThrow();
    expect(() => nodes({ Team: "Größe 東京", Stage: "${var.stage}", Owner: lazy("a") })).not.toThrow();
    expect(warnings(nodes({ "aws:team": "a" }))).toContainEqual(expect.stringContaining("tags.aws:team has no effect"));
  });
});

test("undefined means the default, also in nested options", () => {
  const synthesize = (isExplicit: boolean) => {
    const unset = (...names: string[]) => Object.fromEntries(isExplicit ? names.map((name) => [name, undefined]) : []) as object;
    const fixtures = new Fixtures();
    new mesos.MesosAgentPool(fixtures.stack, "Agents", {
      masters: fixtures.of("IMesosMasters"),
      size: 1,
      access: mesos.MachineAccess.ssh({ strictHostKeyChecking: false, ...unset("user", "timeout", "healthTimeout") }),
      flags: unset("containerizers", "isolation", "gcDelay"),
      attributes: { ...unset("rack") },
      workDirVolume: unset("size", "volumeType"),
      cniNetworks: [
        mesos.CniNetwork.bridge("web", { ipam: { subnet: "192.168.0.0/24", ...unset("routes") }, ...unset("ipMasq") }),
      ],
    });
    new mesos.MarathonApplication(fixtures.stack, "Web", {
      marathon: fixtures.of("IMarathonService"),
      id: "/web",
      cmd: "env",
      env: { ...unset("STAGE") },
      healthChecks: [{ path: "/", ...unset("protocol", "interval") }],
    });
    return Synthesized.of(fixtures.stack).json;
  };
  expect(synthesize(true)).toEqual(synthesize(false));
});
