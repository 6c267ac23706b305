import { Construct } from "constructs";
import { AcmCertificate, AcmCertificateValidation, Route53Record } from "../../core/aws";
import { TerraformResource } from "../../core/terraform";
import { terraformAddress } from "../../terraform/dependencies";
import { restrictedTags } from "../../terraform/tags";
import { lazyValue } from "../../terraform/template";
import { AliasTarget } from "./wildcard-zone";

/** A domain in a public Route 53 zone of the user. */
export interface PublicDomain {
  readonly domainName: string;
  readonly hostedZoneId: string;
  /** Whether the names under the domain belong to it. */
  readonly hasWildcard: boolean;
}

export interface Certificate {
  /** Resources that use it wait until ACM has issued the certificate. */
  readonly arn: string;
  readonly validationRecord: Route53Record;
}

/**
 * Creates a certificate for the domain and its wildcard.
 *
 * @param earlier the resources that must exist before that wait begins. Called during synthesis
 */
export function createCertificate(
  scope: Construct,
  domain: PublicDomain,
  earlier: () => readonly TerraformResource[],
  tags?: Record<string, string>,
): Certificate {
  const { domainName, hostedZoneId, hasWildcard } = domain;
  const certificate = new AcmCertificate(scope, "Certificate", {
    domainName,
    subjectAlternativeNames: hasWildcard ? [`*.${domainName}`] : undefined,
    validationMethod: "DNS",
    // AWS cannot delete a certificate that a listener uses.
    lifecycle: { createBeforeDestroy: true },
    tags: { ...restrictedTags(scope, "the certificate", tags), Name: domainName },
  });
  // A domain and its wildcard have the same record.
  const option = certificate.domainValidationOptions.get(0);
  const record = new Route53Record(scope, "ValidationRecord", {
    zoneId: hostedZoneId,
    name: option.resourceRecordName,
    type: "CNAME",
    records: [option.resourceRecordValue],
    ttl: 300,
  });
  const validation = new AcmCertificateValidation(scope, "Validation", { certificateArn: certificate.arn });
  const ownStack = () => [record, ...earlier()].filter(({ cdktfStack }) => cdktfStack === validation.cdktfStack);
  validation.addOverride(
    "depends_on",
    lazyValue(() => ownStack().map(terraformAddress)),
  );
  return { arn: validation.certificateArn, validationRecord: record };
}

/** Points the domain and its wildcard to a load balancer. */
export function createAliasRecords(
  scope: Construct,
  { domainName, hostedZoneId: zoneId, hasWildcard }: PublicDomain,
  target: AliasTarget,
): Route53Record[] {
  const alias = { name: target.dnsName, zoneId: target.zoneId, evaluateTargetHealth: false };
  const create = (id: string, name: string) => new Route53Record(scope, id, { zoneId, name, type: "A", alias });
  return [create("Domain", domainName), ...(hasWildcard ? [create("Wildcard", `*.${domainName}`)] : [])];
}
