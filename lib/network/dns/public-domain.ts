import { Construct } from "constructs";
import { NOT_FINISHED } from "../../contracts/stack/step-markers";
import { AcmCertificate, AcmCertificateValidation, Route53Record } from "../../core/aws";
import { terraformFor } from "../../core/command";
import { Lazy, TerraformResource } from "../../core/terraform";
import { FormerValidationRecord } from "../../migrations/validation-records";
import { terraformAddress } from "../../terraform/dependencies";
import { checkNameFirst } from "../../terraform/early-check";
import { keepName } from "../../terraform/kept-names";
import { restrictedTags } from "../../terraform/tags";
import { lazyValue } from "../../terraform/template";
import { escapeTemplate } from "../../terraform/template-text";
import { writeValidationRecord } from "./record-steps";
import { AliasTarget } from "./wildcard-zone";

/** A domain in a public Route 53 zone of the user. */
export interface PublicDomain {
  readonly domainName: string;
  readonly hostedZoneId: string;
  /** Whether the names under the domain belong to it. */
  readonly hasWildcard: boolean;
}

export interface CertificateOptions {
  /** The resources that must exist before the wait for ACM begins. Called during synthesis. */
  readonly earlier: () => readonly TerraformResource[];
  /** The variables that give the AWS CLI the account of a resource. */
  readonly accountOf: (resource: AcmCertificate) => Record<string, string>;
  readonly tags?: Record<string, string>;
}

export interface Certificate {
  /** Resources that use it wait until ACM has issued the certificate. */
  readonly arn: string;
  readonly validationRecord: TerraformResource;
}

/** Creates a certificate for the domain and its wildcard. */
export function createCertificate(
  scope: Construct,
  domain: PublicDomain,
  { earlier, accountOf, tags }: CertificateOptions,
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
  refuseFailed(certificate);

  // A domain and its wildcard have the same record.
  const { resourceRecordName: name, resourceRecordValue } = certificate.domainValidationOptions.get(0);
  const record = writeValidationRecord(
    scope,
    { zoneId: hostedZoneId, name, account: accountOf(certificate) },
    resourceRecordValue,
    terraformAddress(certificate),
  );
  new FormerValidationRecord(record);

  const validation = new AcmCertificateValidation(scope, "Validation", { certificateArn: certificate.arn });
  const ownStack = () => [record, ...earlier()].filter(({ cdktfStack }) => cdktfStack === validation.cdktfStack);
  validation.addOverride(
    "depends_on",
    lazyValue(() => ownStack().map(terraformAddress)),
  );
  return { arn: validation.certificateArn, validationRecord: record };
}

/** ACM never tries a failed request again, and the provider keeps it. With the words of an unfinished step, `npm run deploy` replaces it. */
function refuseFailed(certificate: AcmCertificate): void {
  const advice = () =>
    [
      `[${certificate.node.path}] The request for this certificate ${NOT_FINISHED}, because ACM has refused it, for example for a CAA record. ` +
        "Correct the cause, which ACM's console shows. In a project from init, npm run deploy then requests a new one. " +
        "Otherwise, run this in the stack's folder:",
      `  ${terraformFor(certificate.cdktfStack.node.id)} apply -replace='${terraformAddress(certificate)}'`,
    ].join("\n\n");
  certificate.addOverride("lifecycle.postcondition", [
    { condition: '${self.status != "FAILED"}', error_message: Lazy.stringValue({ produce: () => escapeTemplate(advice()) }) },
  ]);
}

/**
 * Points the domain and its wildcard to a load balancer.
 *
 * @param allowOverwrite whether a step has created these records already
 */
export function createAliasRecords(
  scope: Construct,
  { domainName, hostedZoneId: zoneId, hasWildcard }: PublicDomain,
  target: AliasTarget,
  allowOverwrite?: boolean,
): Route53Record[] {
  const alias = { name: target.dnsName, zoneId: target.zoneId, evaluateTargetHealth: false };
  const create = (id: string, name: string) =>
    keepName(new Route53Record(scope, id, { zoneId, name, type: "A", alias, allowOverwrite }));
  const records = [create("Domain", domainName), ...(hasWildcard ? [create("Wildcard", `*.${domainName}`)] : [])];
  checkNameFirst(records[0]);
  return records;
}
