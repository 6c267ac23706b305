import { Construct } from "constructs";
import { MarathonApplication, Secret } from "../../../lib";
import { TerraformStack } from "../../../lib/core/terraform";
import { MarathonFileOptions } from "../../../lib/marathon/applications/marathon-deployment";
import { FileJson } from "../../../lib/workloads/definitions/definition-file";
import { savedFile } from "../../support/inputs/user-files";
import { scriptOf } from "../../support/steps/run-step";
import { marathonWithAccess } from "../applications/applications";

const AUTHENTICATION = { principal: "marathon", secret: Secret.fromParameter("/marathon") };

/** Everything that the public samples need. */
export const CAPABLE = {
  authentication: AUTHENTICATION,
  options: { mesosRole: "slave_public", enableFeatures: ["secrets", "external_volumes", "gpu_resources"] },
};

export type Reader = (scope: Construct, id: string, file: string, options: MarathonFileOptions) => unknown;

/** The input of the program that deploys a construct. */
export function deployed(stack: TerraformStack, path = "App"): FileJson {
  return JSON.parse(scriptOf(stack, `${path}/Deployment/values/Resource`).trimEnd().split("\n").at(-2) ?? "");
}

/** Loads a file, or JSON, into a new stack. */
export function load(source: string | object, read: Reader = MarathonApplication.fromFile, version?: string, props?: object) {
  const cluster = marathonWithAccess(version, props);
  const file = typeof source === "string" ? source : savedFile("app.json", JSON.stringify(source));
  read(cluster.stack, "App", file, { marathon: cluster.marathon });
  return cluster;
}
