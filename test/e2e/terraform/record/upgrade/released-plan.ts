import { copyFileSync } from "node:fs";
import { join } from "node:path";
import { isOfRecord } from "../../../../../lib/contracts/stack/record-name";
import { withoutMachines } from "../../../../../scripts/embedded-aws/embedded-aws";
import { PROVIDER_5 } from "../../../../../scripts/embedded-aws/provider-5";
import { providerOf } from "../../../../../scripts/embedded-aws/providers";
import { describeWithAws } from "../../../../support/embedded-aws";
import { savedDirectory } from "../../../../support/inputs/user-files";
import { upgradedStacks } from "../../../../support/released/examples";
import { PLANNED_STACK, Release, withoutProvisioners } from "../../../../support/released/releases";
import { ResourceChange, Terraform } from "../../../../support/terraform/terraform";

/** What each release has deployed. */
const DEPLOYED = ["instance", "ebs_volume", "volume_attachment", "network_interface", "eip", "security_group", "ssm_parameter"];
const KEPT = [...DEPLOYED, "autoscaling_group", "lb", "nat_gateway", "route53_zone", "s3_bucket", "subnet", "vpc"];

/** The provider stops an instance to change these arguments. */
const STOPPING = ["instance_type", "user_data", "user_data_base64"];

const kindOf = (address: string) => /^aws_(\w+)\./.exec(address)?.[1] ?? "";

/** Deploys the example `production` as a release synthesized it, and plans the same program, after its upgrade steps, with today's library. */
export function describeUpgradeFrom(release: Release): void {
  describeWithAws(`the production cluster of ${release.version} (${release.commit})`, (aws) => {
    test("loses no instance, volume, attachment, interface, address, group, or parameter, and stops no machine", async () => {
      const environment = (base?: NodeJS.ProcessEnv) => withoutMachines(aws().environment(base));
      const hasProvider5 = release.deployed.terraform?.required_providers.aws.version === PROVIDER_5.version;
      const providers = hasProvider5 ? [PROVIDER_5, providerOf("@cdktf/provider-null")] : undefined;
      const released = new Terraform(savedDirectory({}), { environment }, undefined, providers);
      released.writeJson(release.deployed);
      await released.apply();

      const upgraded = new Terraform(savedDirectory({}), { environment });
      copyFileSync(join(released.directory, "terraform.tfstate"), join(upgraded.directory, "terraform.tfstate"));
      upgraded.writeJson(withoutProvisioners(upgradedStacks(release, PLANNED_STACK.split("/")[0])[PLANNED_STACK]));
      const planned = (JSON.parse(await upgraded.plan()) as { resource_changes: ResourceChange[] }).resource_changes;

      const deployed = planned.filter(({ change }) => change.before !== null);
      expect(deployed.map(({ address }) => kindOf(address))).toEqual(expect.arrayContaining(DEPLOYED));
      expect(deployed.flatMap(harms)).toEqual([]);
    });
  });
}

function harms({ address, change: { actions, before, after } }: ResourceChange): string[] {
  const kind = kindOf(address);
  // Each apply writes the whole record again, in any number of pages.
  const isSparePage = isOfRecord(address) && !address.endsWith("[0]") && address.endsWith("]");
  if (KEPT.includes(kind) && !isSparePage && (actions.includes("delete") || actions.includes("forget"))) {
    return [`${address}: ${actions.join(" and ")}`];
  }
  const changed = kind === "instance" ? STOPPING.filter((name) => before?.[name] !== after?.[name]) : [];
  return changed.map((name) => `${address}: a new ${name} stops it`);
}
