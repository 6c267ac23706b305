import { Route53Zone } from "@cdktf/provider-aws/lib/route53-zone";
import { TerraformStack } from "cdktf";
import { TraefikDiscovery } from "../../../../lib";
import { describeWithAws } from "../../../support/embedded-aws";
import { published } from "../../../traefik/published";
import { DeployedStack } from "./deployed-stack";

const SHOP = "shop.apps.example.com";
const WWW = `www.${SHOP}`;

interface Edit {
  readonly aliases: readonly string[];
}

function program({ aliases = [] }: Partial<Edit>): TerraformStack {
  const { stack, marathon } = published([{ id: "/shop", routes: [{ internetFacing: true }] }], null);
  const hostedZoneId = new Route53Zone(stack, "Zone", { name: "example.com" }).zoneId;
  new TraefikDiscovery(stack, "Traefik", {
    marathon,
    publicHttps: {
      domainName: "apps.example.com",
      hostedZoneId,
      aliases: aliases.map((domainName) => ({ domainName, hostedZoneId })),
    },
  });
  return stack;
}

describeWithAws("the address of a name above an alias", (aws) => {
  let stack: DeployedStack<Edit>;
  beforeAll(async () => {
    stack = new DeployedStack(aws(), program);
    await stack.write({ aliases: [WWW, "www.example.com"] }).apply();
  }, 600_000);
  afterAll(() => stack.remove());

  test("does not leave with the alias, until a consent names it", async () => {
    const { text, consent } = await stack.refusal({});

    expect(text).toContain(`delete the address of ${SHOP}, for which the wildcard does not answer`);
    expect(await stack.changes({}, consent)).toContainEqual(expect.stringMatching(/^delete \S+_Aliasshopappsexamplecom_Domain/));
  });

  test("stays unchanged as an alias, which is then guarded too", async () => {
    const changes = await stack.changes({ aliases: [SHOP] });
    expect(changes.filter((each) => each.includes("_Aliasshopappsexamplecom_"))).toEqual([]);

    await stack.write({ aliases: [SHOP] }).apply("-refresh=false");
    expect((await stack.refusal({})).text).toContain(SHOP);
  });
});
