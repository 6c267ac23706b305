import { mkdirSync, writeFileSync } from "fs";
import { dirname, join } from "path";
import { connect, trust } from "../../../fakes/secrets/aws-on-bench";
import { FakeAws } from "../../../fakes/secrets/fake-aws";
import { FakeDownloads } from "../../../fakes/vendors/fake-downloads";
import { generateSecrets } from "../../../support/aws/generate-secrets";
import { VendorRepository, vendorRepository } from "../../../support/machine";
import { appliedRoles } from "../../../support/plan/planned-roles";
import { downloads } from "../platform/shipping-stacks";
import { BeforeBoot, RunningCluster, RunningClusterProps } from "../running-cluster";
import { awsCertificate } from "../security/closed-cluster";
import { AGENTS, PlatformSettings, platformStack, VOTERS } from "./stack";

export interface Platform {
  readonly running: RunningCluster<PlatformSettings>;
  /** The AWS that the machines ask for their secrets. */
  readonly secrets: FakeAws;
  readonly parameters: Readonly<Record<string, string>>;
}

/**
 * Boots the platform. The next apply adds `access` and the shop.
 *
 * @param folder an empty folder that exists until the platform has stopped
 */
export async function startPlatform(folder: string, stackOf = platformStack): Promise<Platform> {
  const fakes = new FakeDownloads();
  try {
    const files = downloads(fakes);
    const vendor = await vendorRepository({ more: fakes.folder });
    return await startWithSecrets(folder, vendor, stackOf(vendor, files));
  } finally {
    fakes.remove();
  }
}

/** Boots a stack whose machines fetch these parameters, and those that `create-secrets` would add. */
export async function startWithSecrets(
  folder: string,
  vendor: VendorRepository,
  stack: RunningClusterProps<PlatformSettings>["stack"],
  parameters: Record<string, string> = {},
): Promise<Platform> {
  const secrets = await FakeAws.start();
  try {
    const settings = { rack: "a" };
    await generateSecrets(stack(settings, { publicKey: "unused" }), parameters);
    const certificate = awsCertificate(folder);
    const image = join(folder, "image");
    trust(image, certificate);
    allowSlowStops(image);
    const beforeBoot: BeforeBoot = async (bench, { endpoint }, state) => {
      await secrets.setUp({ parameters, instances: appliedRoles(state), s3: { endpoint } });
      await connect(secrets, bench, certificate.file);
    };
    const members = { ensemble: VOTERS, masters: VOTERS, agents: Object.fromEntries(AGENTS.map((name) => [name, {}])) };
    const running = await RunningCluster.start({ stack, settings, members, vendor, image, isClosed: true, beforeBoot });
    return { running, secrets, parameters };
  } catch (error) {
    await secrets.stop();
    throw error;
  }
}

/** The base image kills services after 10 seconds, but Traefik serves for 15. Debian allows 90. */
function allowSlowStops(image: string): void {
  const file = join(image, "etc/systemd/system.conf.d/stop.conf");
  mkdirSync(dirname(file), { recursive: true });
  writeFileSync(file, "[Manager]\nDefaultTimeoutStopSec=40\n");
}
