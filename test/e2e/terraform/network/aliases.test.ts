import { mkdtempSync, rmSync } from "fs";
import { tmpdir } from "os";
import { join } from "path";
import { Route53Zone } from "@cdktf/provider-aws/lib/route53-zone";
import { TraefikDiscovery } from "../../../../lib";
import { deniedCalls } from "../../../iam/deploy-policy";
import { Synthesized } from "../../../support/cluster";
import { describeWithAws } from "../../../support/embedded-aws";
import { Terraform } from "../../../support/terraform/terraform";
import { published } from "../../../traefik/published";

type Block = { "//"?: { metadata: { path: string } }; depends_on?: string[] };

/** The load balancer with its names, and what they refer to. traefik/aliases.test.ts shows that the rest of a cluster stays the same. */
function entranceWith(...names: string[]): object {
  const { stack, marathon } = published([], null);
  const [apps, company] = ["apps.example.com", "example.com"].map((name) => new Route53Zone(stack, name, { name }).zoneId);
  const aliases = names.map((domainName) => ({ domainName, hostedZoneId: company }));
  new TraefikDiscovery(stack, "Traefik", {
    marathon,
    publicHttps: { domainName: "apps.example.com", hostedZoneId: apps, aliases },
  });

  const { terraform, provider, resource } = Synthesized.of(stack).json;
  const isKept = (type: string, block: Block) => {
    const path = block["//"]?.metadata.path ?? "";
    const isOfEntrance = path.includes("/Public/") && !/_(attachment|rule)$/.test(type);
    const isOfNetwork = /^aws_(vpc|subnet|internet_gateway|route|route_table\w*)$/.test(type) && !path.includes("Private");
    return isOfEntrance || isOfNetwork || path.endsWith("example.com");
  };
  const kept = Object.entries(resource).flatMap(([type, blocks]) =>
    Object.entries<Block>(blocks).flatMap(([name, block]) => (isKept(type, block) ? { type, name, block } : [])),
  );

  const addresses = kept.map(({ type, name }) => `${type}.${name}`);
  const trimmed: Record<string, Record<string, Block>> = {};
  for (const { type, name, block } of kept) {
    (trimmed[type] ??= {})[name] = { ...block, depends_on: block.depends_on?.filter((each) => addresses.includes(each)) };
  }
  return { terraform, provider, resource: trimmed };
}

/** The changes of an apply in their order, such as `Creating aws_route53_record Aliasexamplecom_Domain`. */
function changesIn(output: string): string[] {
  const lines = output.matchAll(/^(\w+)\.(?:Traefik_Public_)?(\S+?)(?:_[0-9A-F]{8})?: (Creating|Modifying|Destroying)\.\.\./gm);
  return [...lines].map(([, type, name, action]) => `${action} ${type} ${name}`);
}

describeWithAws("an alias", (aws) => {
  const folder = mkdtempSync(join(tmpdir(), "aliases-"));
  afterAll(() => rmSync(folder, { recursive: true }));

  test("is added and removed without a change of other hosts, and the manual's policy allows that", async () => {
    const terraform = new Terraform(folder, aws());
    const deploy = async (...names: string[]) => {
      terraform.writeJson(entranceWith(...names));
      return changesIn(await terraform.apply());
    };

    await deploy("www.example.com");

    expect(await deploy("example.com", "www.example.com")).toEqual([
      "Creating aws_acm_certificate Aliasexamplecom_Certificate",
      "Creating aws_route53_record Aliasexamplecom_ValidationRecord",
      "Creating aws_acm_certificate_validation Aliasexamplecom_Validation",
      "Creating aws_lb_listener_certificate Aliasexamplecom_Listener",
      "Creating aws_route53_record Aliasexamplecom_Domain",
    ]);

    // AWS refuses to delete a certificate that a listener uses.
    expect(await deploy("example.com")).toEqual([
      "Destroying aws_route53_record Aliaswwwexamplecom_Domain",
      "Destroying aws_lb_listener_certificate Aliaswwwexamplecom_Listener",
      "Destroying aws_acm_certificate_validation Aliaswwwexamplecom_Validation",
      "Destroying aws_route53_record Aliaswwwexamplecom_ValidationRecord",
      "Destroying aws_acm_certificate Aliaswwwexamplecom_Certificate",
    ]);

    // This plan reads the remaining records and certificates again.
    expect(await terraform.plannedChanges()).toEqual([]);
    expect(await deniedCalls(aws())).toEqual([]);
  });
});
