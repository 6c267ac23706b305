import { Testing } from "cdktf";
import { Edits } from "../../../../scripts/acceptance-app/platform/settings";
import { Platform } from "../../../../scripts/acceptance-app/platform/stack";
import { PLACE } from "../../../acceptance/fake-context";
import { Synthesized } from "../../../support/cluster";
import { describeWithAws } from "../../../support/embedded-aws";
import { Terraform } from "../../../support/terraform/terraform";
import { temporaryFolder } from "../../../support/tools";

/** A local run leaves out most of these checks, so a user would be the first to see a plan that refuses them. */
const DEPLOYMENTS: Array<[check: string, edits: Edits]> = [
  ["task-needs", { hasEarlyPool: true }],
  ["task-needs", { hasShop: true }],
  ["later-pool", { hasLaterPool: true }],
  ["later-pool", { hasEarlyPool: false }],
  ["more-pools", { hasSpotPool: true, wakeTime: 0 }],
  ["target-tracking", { hasLoad: true }],
  ["remove-pool", { hasLoad: false }],
  ["remove-pool", { hasSpotPool: false }],
  ["weighted-records", { hasWeightedRecords: true }],
  ["more-features", { hasFeatures: true }],
  ["failed-launch", { breaksWorkers: true }],
];

describeWithAws("the platform of scripts/acceptance", (aws) => {
  const folder = temporaryFolder();
  let terraform: Terraform;
  let deployed: Edits = {};

  /** No machine boots, so the stack is applied without its provisioners. */
  function deploy(edits: Edits): Promise<string> {
    deployed = { ...deployed, ...edits };
    const { json } = Synthesized.of(new Platform(Testing.app(), { ...PLACE, ...deployed }));
    terraform.writeJson(JSON.parse(JSON.stringify(json, (key, value) => (key === "provisioner" ? undefined : value))));
    return terraform.apply();
  }

  beforeAll(async () => {
    terraform = new Terraform(folder, aws());
    await deploy({});
  });

  test.each(DEPLOYMENTS)("needs no consent when the check %s deploys %j", async (_, edits) => {
    expect(await deploy(edits)).toContain("Terraform will perform the following actions");
  });
});
