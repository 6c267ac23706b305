import { AwsCli } from "../../../cli/aws/aws-cli";
import { checkSharedSecrets, OwnProject } from "../../../cli/commands/check/early/shared-secrets";
import { createSecrets } from "../../../cli/commands/create-secrets/create-secrets";
import { RunningClusters } from "../../../cli/commands/create-secrets/running-clusters";
import { AuthorityUser, plannedAuthorities } from "../../../cli/secrets/authority-users";
import { Secrets } from "../../../cli/secrets/generated";
import { Stack } from "../../../cli/stacks/stacks";
import { ClosedClusterOptions, ClosingStep, ClusterSecurity, MesosMasters, NodeGroup, ZooKeeperEnsemble } from "../../../lib";
import { newNetwork, newStack } from "../../support/cluster";
import { asCommandsRead } from "../../support/reference/examples";

const AUTHORITY = "/c/tls/authority";
const MASTER = "zk-1.mesos.example.internal";

function cluster(options: Partial<ClosedClusterOptions> = {}): Stack {
  const stack = newStack();
  const network = newNetwork(stack);
  const zooKeeper = new ZooKeeperEnsemble(stack, "Zk", { network, size: 1 });
  const security = ClusterSecurity.closed({ parameters: "/c", ...options });
  new MesosMasters(stack, "Masters", { zooKeeper, nodes: zooKeeper.nodes, security });
  new NodeGroup(stack, "Other", { network, size: 1 });
  return asCommandsRead(stack);
}

const closed = cluster();
const closing = cluster({ step: ClosingStep.ACCEPT });

/** An account with these instances. Each record differs from that of `closed` by the given fields. */
function account(instances: readonly string[], ...records: Array<Partial<AuthorityUser>>): AwsCli {
  const Parameters = records.map(({ record = "/stacks/theirs/0", ...fields }) => ({
    Name: record,
    Value: JSON.stringify([{ ...plannedAuthorities(closed)[0], ...fields }]),
  }));
  const answers: Record<string, unknown> = { "describe-instances": instances, "get-parameters-by-path": { Parameters } };
  return { json: async ([, operation]: string[]) => answers[operation] ?? [] } as unknown as AwsCli;
}

const denying = { json: () => Promise.reject(new Error("AccessDenied")) } as unknown as AwsCli;

describe("create-secrets", () => {
  const values = new Map<string, string>();
  const store = { read: async () => new Map(values), write: async (name: string, value: string) => void values.set(name, value) };
  const authority: Secrets = new Map([[AUTHORITY, { kind: "authority" }]]);
  const create = (stack: Stack, aws: AwsCli, secrets = authority) =>
    createSecrets(store, secrets, () => undefined, new RunningClusters(stack, aws, false));
  beforeEach(() => values.clear());

  test.each([
    ["a machine of the cluster exists", closed, account([MASTER]), `the instance ${MASTER} exists`],
    ["a different project uses the prefix", closed, account([], { name: "theirs/Masters" }), "the deployed stack theirs"],
    ["the first step of closing is deployed", closing, account([MASTER], {}), "the deployed stack test"],
    ["AWS does not answer", closed, denying, "AccessDenied"],
  ])("writes nothing of a new CA if %s", async (_, stack, aws, reason) => {
    await expect(create(stack, aws)).rejects.toThrow(new RegExp(`${reason}.* --new-authority`));
    expect(values.size).toBe(0);
  });

  test.each([
    ["beside other machines and clusters", closed, account(["other-1.mesos.example.internal"], { value: "/d/ca" }), false],
    ["to close a running cluster", closing, account([MASTER]), false],
    ["on request", closed, denying, true],
  ])("allows a new CA %s", async (_, stack, aws, isAsked) => {
    await expect(new RunningClusters(stack, aws, isAsked).beforeNewAuthority(AUTHORITY)).resolves.toBeUndefined();
  });

  test("keeps the certificate of a running cluster with a different domain", async () => {
    const forDomain = (domain: string): Secrets =>
      new Map(authority).set("/c/api/certificate", { kind: "certificate", authority: AUTHORITY, names: [`*.${domain}`] });
    await create(closed, account([]), forDomain("first.internal"));
    const before = new Map(values);
    await expect(create(closed, account(["a.first.internal"]), forDomain("second.internal"))).rejects.toThrow("a.first.internal");
    expect(values).toEqual(before);
    await create(closed, account([]), forDomain("second.internal"));
    expect(values).not.toEqual(before);
  });
});

test.each<[string, string, AwsCli, Partial<OwnProject>]>([
  ["stops", "a copy of a deployed project", account([MASTER], {}), { seemsDeployed: true }],
  ["stops", "a new cluster with a prefix in use", account([], { hint: "a.internal" }), {}],
  ["passes", "a different prefix", account([], { value: "/d/tls/authority" }), {}],
  ["passes", "its own record", account([MASTER], { record: "/stacks/own/0" }), { seemsDeployed: true }],
  ["passes", "a deployed copy without a record", account([MASTER, MASTER], {}), { seemsDeployed: true }],
  ["passes", "clusters that already share", account([MASTER], { hint: "a.internal" }), { seemsDeployed: true }],
  ["passes", "a stack of the same app", account([], { name: "sibling/Masters" }), {}],
  ["reports", "a missing answer", denying, {}],
])("the early check %s %s", async (expected, _, aws, differences) => {
  const project = { recordId: "own", seemsDeployed: false, isSibling: (name: string) => name === "sibling", ...differences };
  const [{ result, isDefinite }] = await checkSharedSecrets({ stack: closed, aws, location: "here" }, project);
  expect(isDefinite ? "stops" : result === "ok" ? "passes" : "reports").toBe(expected);
});
