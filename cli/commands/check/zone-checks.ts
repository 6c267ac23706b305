import { AwsCli } from "../../aws/aws-cli";
import { Failure } from "../../failure";
import { AWS } from "../../launcher";
import { machinesProvider, metadataOf, resourcesOf } from "../../stacks/resources";
import { literal, Stack } from "../../stacks/stacks";
import { mapConcurrently } from "../../subprocess/subprocess";
import { fault, notTried, ok, Row, Verdict, warning } from "./findings";
import { canonical, checkDelegation } from "./name-servers";

interface Domain {
  readonly name: string;
  readonly zoneId: string;
  /** Whether ACM must find a record of the zone in public DNS. */
  readonly needsValidation: boolean;
  readonly isAlias: boolean;
}

interface HostedZone {
  readonly HostedZone: { readonly Name: string; readonly Config?: { readonly PrivateZone?: boolean } };
  readonly DelegationSet?: { readonly NameServers: readonly string[] };
}

const FIX = `set hostedZoneId to the ID of the domain's public zone, which \`${AWS} route53 list-hosted-zones\` shows`;

/**
 * Checks the user's Route 53 zones for the HTTPS addresses of Traefik and Jenkins.
 *
 * @param location the account and the region. Undefined if they are unknown
 */
export function checkZones(stack: Stack, aws: AwsCli, location: string | undefined): Promise<Row[]> {
  return mapConcurrently(domainsOf(stack), async (domain): Promise<Row> => {
    const verdict =
      location === undefined
        ? notTried("it needs the account")
        : await checkZone(domain, aws).catch((error) => unread(domain, error));
    return { kind: "zone", name: domain.name, ...verdict };
  });
}

/** An `HttpsEntrance` has its records beside its load balancer, and those of each alias one level deeper. */
function domainsOf(stack: Stack): Domain[] {
  const records = resourcesOf(stack, "aws_route53_record", machinesProvider(stack));
  const paths = [...records, ...resourcesOf(stack, "aws_lb")].map((each) => metadataOf(each).path);
  return records.flatMap((record) => {
    const [, scope, entrance] = /^((.*?)(?:\/Alias [^/]+)?)\/Domain$/.exec(metadataOf(record).path ?? "") ?? [];
    const needsValidation = paths.includes(`${scope}/ValidationRecord`);
    return paths.some((path) => path?.startsWith(`${entrance}/LoadBalancer/`))
      ? { name: String(record.name), zoneId: String(record.zone_id), needsValidation, isAlias: scope !== entrance }
      : [];
  });
}

async function checkZone({ name, zoneId, needsValidation, isAlias }: Domain, aws: AwsCli): Promise<Verdict> {
  if (literal(zoneId) === undefined) {
    return notTried("its hostedZoneId is known only after apply");
  }
  const answer = await aws.json<HostedZone>(["route53", "get-hosted-zone", "--id", zoneId]);
  const zone = canonical(answer.HostedZone.Name);
  if (literal(name) !== undefined && !`.${canonical(name)}`.endsWith(`.${zone}`)) {
    return (needsValidation ? fault : warning)(`${zoneId} is the zone of ${zone}, which does not contain this domain`, FIX);
  }
  if (answer.HostedZone.Config?.PrivateZone === true) {
    return needsValidation
      ? fault(
          `${zoneId} is a private zone, in which ACM cannot validate the certificate`,
          isAlias ? FIX : `${FIX}, or set certificateArn`,
        )
      : ok(`${zoneId} is a private zone`);
  }
  return checkDelegation(zone, answer.DelegationSet?.NameServers ?? []);
}

function unread({ zoneId }: Domain, error: Error): Verdict {
  const { what, fix } = error instanceof Failure ? error : { what: error.message, fix: "try again" };
  return what.includes("(NoSuchHostedZone)")
    ? fault(`the zone ${zoneId} does not exist`, FIX)
    : { ...warning(`not checked: ${what}`, fix), isUnread: true };
}
