import { randomBytes } from "crypto";
import { MarathonGroup, MarathonGroupProps, MarathonHealthCheckProtocol } from "../../../lib";
import { Ran, removalsOf, runScript, scriptOf } from "../../support/steps/run-step";
import { ENDPOINT, marathonWithAccess } from "./applications";

/** Properties of a group without its Marathon service. */
export type GroupOptions = Omit<MarathonGroupProps, "marathon">;

/** A shop of three applications, one of them in an inner group. */
export const SHOP: GroupOptions = {
  id: "/shop",
  applications: [
    { id: "/shop/web", cmd: "run-web", instances: 2, dependencies: ["/shop/backend"] },
    { id: "/shop/queue", cmd: "run-queue", healthChecks: [{ protocol: MarathonHealthCheckProtocol.TCP }] },
  ],
  groups: [
    { id: "/shop/backend", applications: [{ id: "/shop/backend/db", cmd: "run-db" }], dependencies: ["/shop/queue", "/infra"] },
  ],
};

/** A group of 80 applications with 2 KB each that cannot be compressed. */
export function largeGroup(): GroupOptions {
  const env = () => ({ CERTIFICATE: randomBytes(1536).toString("base64") });
  return {
    id: "/large",
    applications: Array.from({ length: 80 }, (_, index) => ({ id: `/large/app-${index}`, cmd: "run", env: env() })),
  };
}

/** A group of a Marathon service with this version. */
export function group(options: GroupOptions = SHOP, version?: string) {
  const cluster = marathonWithAccess(version);
  return { ...cluster, group: new MarathonGroup(cluster.stack, "Group", { marathon: cluster.marathon, ...options }) };
}

/** Deploys a group to a test server. */
export function deployGroup(address: string, options: GroupOptions = SHOP, version?: string, python = "python3"): Promise<Ran> {
  return runScript(scriptOf(group(options, version).stack, "Group/Deployment/values/Resource"), python, { [ENDPOINT]: address });
}

/** Runs the step that removes a group from Marathon. */
export function removeGroup(address: string, options: GroupOptions = SHOP): Promise<Ran> {
  const [script] = Object.values(removalsOf(group(options).stack, "Marathon/Told/Resource"));
  return runScript(script, "python3", { [ENDPOINT]: address });
}
