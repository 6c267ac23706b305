import { AwsProvider } from "@cdktf/provider-aws/lib/provider";
import { TerraformStack, TerraformVariable } from "cdktf";
import * as mesos from "../../lib";
import { pythonWithMoto } from "../../scripts/embedded-aws/python";
import { newNetwork, newStack, Synthesized, warnings } from "../support/cluster";
import { output } from "../support/tools";

type Tags = Record<string, string>;

/** The service of each type of resource that the library tags. */
const SERVICES: ReadonlyArray<readonly [RegExp, string]> = [
  [/^aws_(acm|autoscaling|dlm|iam|route53|s3|ssm)_/, "$1"],
  [/^aws_lb/, "elbv2"],
  [/^aws_(default_security|ebs|eip|instance|internet|launch|nat|network|route_table|security|subnet|vpc)/, "ec2"],
];

const PATTERNS = `
import json, sys
from botocore.session import Session
def patterns(model):
    if "TagMap" in model.shape_names:
        shapes = [model.shape_for("TagMap").key, model.shape_for("TagMap").value]
    else:
        shapes = [model.shape_for("Tag").members[name] for name in ("Key", "Value")]
    return [shape.metadata.get("pattern", ".*") for shape in shapes]
print(json.dumps({name: patterns(Session().get_service_model(name)) for name in sys.argv[1:]}))`;

/** Has every type of resource with tags. */
function platform(tags: Tags, defaultTags?: (stack: TerraformStack) => Tags): TerraformStack {
  const stack = newStack();
  (stack.node.findChild("aws") as AwsProvider).defaultTags = defaultTags && [{ tags: defaultTags(stack) }];
  new mesos.MachineDefaults(stack, "Defaults", { tags, backup: {}, access: mesos.MachineAccess.systemsManager() });
  const network = newNetwork(stack, { tags });
  const nodes = new mesos.NodeGroup(stack, "Nodes", { network, instanceType: "m6i.xlarge" });
  const zooKeeper = new mesos.ZooKeeperEnsemble(stack, "ZooKeeper", { nodes });
  const masters = new mesos.MesosMasters(stack, "Masters", { nodes, zooKeeper, security: mesos.ClusterSecurity.open() });
  new mesos.MesosAgentPool(stack, "Agents", { masters, scaling: mesos.AgentScaling.between(1, 2) });
  new mesos.TraefikDiscovery(stack, "Traefik (internal)", {
    marathon: new mesos.MarathonService(stack, "Marathon", { masters }),
    domain: "marathon",
    clientCidrs: ["10.20.0.0/16"],
    loadBalancer: true,
    publicHttps: { domainName: "apps.example.com", hostedZoneId: "Z0123456789ABCDEFGHIJ" },
  });
  new mesos.ArchiveBuilder(stack, "Build", { network, commands: ["true"], folder: "out" });
  return stack;
}

test("each resource gets only the tags that the API model of its service accepts", () => {
  const tags = { "Cost Center": "4711", "owner@": "a@example.com", Größe: "東京", "k8s.io/role_1": "a b" };
  const { resource } = Synthesized.of(platform(tags)).json;
  const tagged = Object.entries(resource).flatMap(([type, all]) =>
    Object.values(all).flatMap((each) => (each.tags === undefined ? [] : { type, tags: each.tags as Tags })),
  );
  const serviceOf = (type: string) =>
    SERVICES.flatMap(([pattern, name]) => pattern.exec(type)?.[0].replace(pattern, name) ?? [])[0] ?? type;
  const services = [...new Set(tagged.map(({ type }) => serviceOf(type)))].sort();
  expect(services).toEqual(["acm", "dlm", "ec2", "elbv2", "iam", "route53", "s3", "ssm"]);
  const patterns: Record<string, string[]> = JSON.parse(output(pythonWithMoto(), ["-c", PATTERNS, ...services]));
  const refused = tagged.flatMap(({ type, tags: own }) => {
    const rules = patterns[serviceOf(type)].map((each) => new RegExp(`^(?:${each.replace("\\p{all}", "\\p{Any}")})$`, "u"));
    const isRefused = (tag: string[]) => tag.some((text, index) => !rules[index].test(text.replace(/\$\{.*?\}/g, "")));
    return Object.entries(own).flatMap((tag) => (isRefused(tag) ? `${type}: ${tag.join("=")}` : []));
  });
  expect(refused).toEqual([]);
  const keysOn = (wanted: string) => Object.keys(tagged.find(({ type }) => type === wanted)?.tags ?? {});
  expect(keysOn("aws_dlm_lifecycle_policy")).toEqual(["k8s.io/role_1"]);
  expect(keysOn("aws_ebs_volume")).toEqual(expect.arrayContaining(Object.keys(tags)));
});

describe("default tags of the provider", () => {
  function warningsFor(defaults: (stack: TerraformStack) => Tags, tags: Tags = {}): string[] {
    const stack = platform(tags, defaults);
    Synthesized.of(stack);
    return warnings(stack).filter((warning) => warning.includes("defaultTags"));
  }
  const many = (count: number) => Object.fromEntries(Array.from({ length: count }, (_, index) => [`T${index}`, ""]));

  test.each<[Tags, Tags, RegExp]>([
    [{ "Cost Center": "1" }, {}, /defaultTags.Cost Center must have a key of .* on aws_dlm_lifecycle_policy, got " "; remove/],
    [{ Team: "R&D" }, {}, /defaultTags.Team must have only letters, .* got "&"/],
    [{ Team: "a" }, { team: "a" }, /defaultTags.Team and tags.team must differ in more than letter case/],
    [many(49), {}, /at most 50 entries together with the library's own, got 51/],
  ])("that a resource refuses get one warning (%#)", (defaults, tags, expected) => {
    expect(warningsFor(() => defaults, tags)).toEqual([expect.stringMatching(expected)]);
  });

  test("get no warning if all resources accept them, or if only Terraform knows them", () => {
    const variable = (stack: TerraformStack) => new TerraformVariable(stack, "tags", {});
    expect(warningsFor((stack) => ({ "cost-center": "Größe 1", Stage: variable(stack).stringValue }))).toEqual([]);
    expect(warningsFor((stack) => variable(stack).value)).toEqual([]);
  });
});
