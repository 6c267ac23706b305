import { ConfigurationError, ErrorDetails } from "../../core/errors";
import { checkHttpsAddress } from "../../network/load-balancers/https-address";
import { checkValue } from "../../settings/check-value";
import { integer, literal, wholeSeconds } from "../../settings/value-types";
import { TraefikPublicHttps } from "../traefik-props";
import { isWithin } from "./traefik-domain";

/** The public side of Traefik, with all values checked. */
export interface PublicModel extends Omit<TraefikPublicHttps, "idleTimeout"> {
  readonly idleSeconds?: number;
  /** Port for the load balancer's requests. */
  readonly port: number;
  readonly healthPort: number;
  /** IPv4 blocks that contain the addresses of the load balancer. */
  readonly balancerBlocks: readonly string[];
}

export function resolvePublicHttps(
  path: string,
  given: TraefikPublicHttps,
  {
    privateDomains,
    apiPort,
    balancerBlocks,
  }: Pick<PublicModel, "balancerBlocks"> & { readonly privateDomains: readonly string[]; readonly apiPort: number },
): PublicModel {
  const { domainName, hostedZoneId, certificateArn } = given;
  checkHttpsAddress(path, "publicHttps", given, "apps.example.com");
  checkValue(path, { "apiPort with publicHttps": apiPort }, literal(integer({ min: 1, max: 65_533, example: 8088 })));
  const idleSeconds = wholeSeconds(path, "publicHttps.idleTimeout", given.idleTimeout);
  checkValue(path, { "publicHttps.idleTimeout in seconds": idleSeconds }, integer({ min: 1, max: 4000 }));
  const domain = privateDomains.find((each) => isWithin(domainName, each));
  if (domain !== undefined) {
    throw new ConfigurationError(path, {
      what: `publicHttps.domainName must not be in the private domain ${domain}, which would hide it from the cluster`,
      got: domainName,
      fix: "use a separate private name, such as marathon for `domain`, or mesos.example.internal for the network",
    });
  }
  return { domainName, hostedZoneId, certificateArn, idleSeconds, port: apiPort + 1, healthPort: apiPort + 2, balancerBlocks };
}

/** A given certificate can have further names, and users can add records for them in other zones. */
export function checkPublicHost(
  { domainName, certificateArn }: PublicModel,
  host: string,
  subject: string,
): ErrorDetails | undefined {
  return certificateArn !== undefined || host === domainName || host.slice(host.indexOf(".") + 1) === domainName
    ? undefined
    : {
        what: `${subject} must be ${domainName} or one label below it, because the certificate covers only these names`,
        got: host,
        fix: `use a name such as ${host.split(".")[0]}.${domainName}, or set publicHttps.certificateArn`,
      };
}
