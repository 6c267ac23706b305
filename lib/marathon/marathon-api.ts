import { program } from "../core/program";
import { frameworkApi, FrameworkApi } from "../frameworks/framework-api";
import { secretsFile } from "../frameworks/framework-role";
import { certificateFile } from "../frameworks/java-keystore";
import { MarathonCapabilities } from "./applications/application-model";
import { ApplicationRegistry } from "./applications/application-registry";
import { HTTP_CREDENTIALS, MarathonModel } from "./marathon-model";
import { MarathonServiceProps } from "./marathon-props";
import type { MarathonService } from "./marathon-service";
import { numberIn } from "./options/option-rules";

/** Access to the API of a Marathon, and what its applications must know. */
export interface MarathonApi extends FrameworkApi, MarathonCapabilities {
  /** The first and the last port that Marathon assigns to services. */
  readonly servicePorts: readonly [number, number];
  /** Applications and groups that this app deploys. */
  readonly contents: ApplicationRegistry;
}

export function marathonApi(
  service: MarathonService,
  { http, serviceName, packages: { version } }: MarathonModel,
  { httpCredentials, options = {} }: MarathonServiceProps,
): MarathonApi | undefined {
  const client = {
    endpoints: service.endpoints,
    ...(http ? {} : { certificate: certificateFile(serviceName) }),
    ...(httpCredentials === undefined ? {} : { credentials: { file: secretsFile(serviceName), variable: HTTP_CREDENTIALS } }),
  };
  const api = frameworkApi(service, service.nodes, client, REMOVAL_PROGRAM);
  return (
    api && {
      ...api,
      version,
      features: options.enableFeatures ?? [],
      servicePorts: [numberIn(options, "localPortMin"), numberIn(options, "localPortMax")],
      contents: new ApplicationRegistry(),
    }
  );
}

export const DEPLOY_PROGRAM = program(
  "api-client.py",
  "marathon-client.py",
  "comparison.py",
  "deployment-status.py",
  "deploy.py",
);

export const REMOVAL_PROGRAM = program("api-client.py", "marathon-client.py", "remove-application.py");
