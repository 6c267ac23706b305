import { ConfigurationError, ErrorDetails } from "../core/errors";
import { LABEL } from "../marathon/applications/route-model";
import { checkValue } from "../settings/check-value";
import { integer, literal, text, wholeSeconds } from "../settings/value-types";
import { isWithin } from "./traefik-domain";
import { TraefikPublicHttps } from "./traefik-props";

/** The public side of Traefik, with all values checked. */
export interface PublicModel extends Omit<TraefikPublicHttps, "idleTimeout"> {
  readonly idleSeconds?: number;
  /** Port for the load balancer's requests. */
  readonly port: number;
  readonly healthPort: number;
  /** IPv4 blocks that contain the addresses of the load balancer. */
  readonly balancerBlocks: readonly string[];
}

/** Names of applications add up to 64 of the 253 characters of a name. */
const DOMAIN = literal(
  text(new RegExp(`^(?=.{1,189}$)${LABEL}(\\.${LABEL})+$`), "a lowercase public domain, without a wildcard", "apps.example.com"),
);
const ZONE_ID = text(/^Z[A-Z0-9]{1,31}$/, "the ID of a public Route 53 zone", "Z0123456789ABCDEFGHIJ");
const CERTIFICATE = text(
  /^arn:[\w-]+:acm:[\w-]+:\d{12}:certificate\/[\w-]+$/,
  "the ARN of a certificate in ACM",
  "arn:aws:acm:eu-west-1:123456789012:certificate/<ID>",
);

/** The limit of a certificate's common name. */
const MAX_CERTIFIED_LENGTH = 64;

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
  checkValue(path, { "publicHttps.domainName": domainName }, DOMAIN);
  checkValue(path, { "publicHttps.hostedZoneId": hostedZoneId }, ZONE_ID);
  checkValue(path, { "publicHttps.certificateArn": certificateArn }, CERTIFICATE);
  checkValue(path, { "apiPort with publicHttps": apiPort }, literal(integer({ min: 1, max: 65_533, example: 8088 })));
  const idleSeconds = wholeSeconds(path, "publicHttps.idleTimeout", given.idleTimeout);
  checkValue(path, { "publicHttps.idleTimeout in seconds": idleSeconds }, integer({ min: 1, max: 4000 }));
  if (hostedZoneId === undefined && certificateArn === undefined) {
    throw new ConfigurationError(path, {
      what: "publicHttps requires hostedZoneId or certificateArn",
      fix: `set hostedZoneId to the public Route 53 zone of ${domainName}, or certificateArn if your DNS is elsewhere`,
    });
  }
  if (certificateArn === undefined && domainName.length > MAX_CERTIFIED_LENGTH) {
    throw new ConfigurationError(path, {
      what: `publicHttps.domainName must have at most ${MAX_CERTIFIED_LENGTH} characters for a new certificate`,
      got: domainName,
      fix: "use a shorter domain, or set certificateArn",
    });
  }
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
