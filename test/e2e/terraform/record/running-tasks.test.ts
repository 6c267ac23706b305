import { SecurityGroup } from "@cdktf/provider-aws/lib/security-group";
import { MarathonNetwork, Port, RemovalPolicy } from "../../../../lib";
import { describeWithAws } from "../../../support/embedded-aws";
import { needsCluster } from "../../../workloads/needs-cluster";
import { DeployedStack } from "./deployed-stack";

const REGISTRY = "123456789012.dkr.ecr.eu-west-1.amazonaws.com";
const RELEASE = /^null_resource\.Shop_Deployment/;

interface Edit {
  readonly pool: "Old" | "New";
  readonly keepsOldPool: boolean;
  readonly oldInstanceType: string;
  readonly image: string;
  readonly listed: string[];
  readonly ports: number[];
  readonly id: string;
  readonly removalPolicy: RemovalPolicy;
}

function program({ image = "shop:1", ports = [5432], id = "/shop", ...edit }: Partial<Edit>) {
  const { stack, addPool, addApplication } = needsCluster();
  const ecrRepositories = edit.listed?.map((name) => `${REGISTRY}/${name}`);
  const pools = {
    Old: addPool("Old", { size: 1, instanceType: edit.oldInstanceType ?? "m6i.2xlarge", ecrRepositories }),
    New: addPool("New", { size: 1, instanceType: "m6i.2xlarge", ecrRepositories }),
  };
  const shop = addApplication("Shop", {
    id,
    cpus: 4,
    container: { docker: { image: `${REGISTRY}/${image}` }, portMappings: [{ containerPort: 80 }] },
    networks: [MarathonNetwork.bridge()],
    routes: [{ host: "shop.corp" }],
    pool: edit.pool && pools[edit.pool],
    formerPools: edit.keepsOldPool === true ? [pools.Old] : undefined,
    removalPolicy: edit.removalPolicy,
  });
  const database = new SecurityGroup(stack, "Database");
  ports.forEach((port) => shop.connections.allowTo(database, Port.tcp(port), "database"));
  shop.taskRole.addToPolicy({ actions: ["s3:GetObject"], resources: ["*"] });
  return stack;
}

describeWithAws("an application with a role, a repository, and a connection", (aws) => {
  let stack: DeployedStack<Edit>;

  beforeAll(async () => {
    stack = new DeployedStack(aws(), program);
    await stack.write({}).apply();
  }, 600_000);
  afterAll(() => stack.remove());

  test.each<Partial<Edit>>([{ pool: "New" }, { oldInstanceType: "m6i.large" }])("keeps its pool despite %j", async (edit) => {
    const { text, consent } = await stack.refusal(edit);
    expect(text).toMatch(/running tasks on test\/Old[^]*1\. Add test\/Old to its formerPools[^]*2\. After/);
    expect(consent).toEqual(["test/Shop/access"]);
  });

  test("loses a connection or a repository only in a plan without its release", async () => {
    expect((await stack.refusal({ image: "shop:2", ports: [5433] })).text).toContain("before their release has succeeded");
    expect((await stack.refusal({ image: "store:1" })).text).toContain("before their release has succeeded");
    await stack.changes({ image: "store:1", listed: ["shop"], ports: [5432, 5433] });
    expect(await stack.changes({ ports: [] })).toContainEqual(
      expect.stringMatching(/^delete aws_vpc_security_group_egress_rule/),
    );
  });

  test("keeps its former pool until the release has succeeded", async () => {
    const move = { pool: "New", keepsOldPool: true } as const;
    expect((await stack.changes(move)).filter((change) => /^(delete|update) aws_(vpc|iam)/.test(change))).toEqual([]);
    await stack.applyUntil(move, RELEASE, "create");
    expect((await stack.refusal({ pool: "New" })).text).toContain("take a former pool");

    await stack.write(move).apply("-refresh=false");
    expect(await stack.changes({ pool: "New" })).toContainEqual(
      expect.stringMatching(/^delete aws_vpc_security_group_egress_rule/),
    );
  });

  test("gives its host to a new ID only if the old application stays", async () => {
    const placed = { pool: "New", keepsOldPool: true } as const;
    expect((await stack.refusal({ ...placed, id: "/store" })).text).toContain(
      "remove /shop before the application that takes over",
    );

    await stack.write({ ...placed, removalPolicy: RemovalPolicy.RETAIN }).apply("-refresh=false");
    await stack.changes({ ...placed, id: "/store" });
  });
});
