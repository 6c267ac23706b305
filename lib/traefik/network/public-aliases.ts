import { Construct } from "constructs";
import { LbListenerCertificate, Route53Record } from "../../core/aws";
import { checkLater } from "../../core/check-later";
import { ErrorDetails } from "../../core/errors";
import { TerraformResource, TerraformStack } from "../../core/terraform";
import { WarningDetails } from "../../core/warning-ids";
import { createAliasRecords, PublicDomain } from "../../network/dns/public-domain";
import { usersRecordsIn } from "../../network/dns/public-names";
import { replaceAddressRecords } from "../../network/dns/record-steps";
import { HttpsEntrance } from "../../nodes/https-entrance";
import { beforeSynthesis } from "../../terraform/before-synthesis";
import { addDependency } from "../../terraform/dependencies";
import { TraefikAlias } from "../traefik-props";
import { guardHiddenNames } from "./hidden-name-guard";
import { branchOf, isInMainCertificate, isUnderWildcard, PublicModel } from "./public-model";
import { isWithin } from "./traefik-domain";

/** The default quota of a load balancer, which does not count the main certificate. */
const MAX_CERTIFICATES = 25;

/**
 * Gives each alias separate resources, so that adding or removing it changes nothing that other hosts use.
 *
 * @param releasesOf the steps that deploy the applications with a public route for a host
 */
export function addAliases(entrance: HttpsEntrance, model: PublicModel, releasesOf: (host: string) => TerraformResource[]): void {
  const records = new Map<string, Route53Record>();
  const replacements = new Map<string, TerraformResource>();
  for (const alias of model.aliases) {
    const { record, replacement } = addAlias(entrance, model, alias);
    records.set(alias.domainName, record);
    if (replacement !== undefined) {
      replacements.set(alias.domainName, replacement);
    }
  }
  const ownReleases = (host: string) => releasesOf(host).filter(({ cdktfStack }) => cdktfStack === TerraformStack.of(entrance));

  // Applications, and the user's records, can be created later.
  beforeSynthesis(entrance, () => {
    for (const domain of hiddenDomains(entrance, model)) {
      records.set(domain.domainName, createAliasRecords(scopeOf(entrance, domain), domain, entrance.balancer)[0]);
    }
    // A record hides the names above it from the wildcard, so these need their records first.
    for (const [name, record] of records) {
      const above = [...records].filter(([other]) => name !== other && isWithin(name, other) && isUnderWildcard(model, other));
      above.forEach(([, earlier]) => addDependency(record, [earlier]));
    }
    replacements.forEach((step, host) => addDependency(step, [...entrance.prerequisites, ...ownReleases(host)]));
  })();

  guardHiddenNames(entrance, model, () => [...records.keys(), ...addressedNames(entrance, model)]);
  checkLater(entrance, () => ({
    errors: [
      ...model.aliases.map((alias) => entrance.checkName("each domainName in publicHttps.aliases", alias)),
      ...[...replacements.keys()].filter((host) => ownReleases(host).length === 0).map(unserved),
    ],
    warnings: [quotaWarning(model)],
  }));
}

function scopeOf(entrance: HttpsEntrance, { domainName }: PublicDomain): Construct {
  return new Construct(entrance, `Alias ${domainName}`);
}

function addAlias(
  entrance: HttpsEntrance,
  model: PublicModel,
  alias: TraefikAlias,
): { record: Route53Record; replacement?: TerraformResource } {
  const { balancer } = entrance;
  const { domainName: name, hostedZoneId: zoneId, deleteExisting = false } = alias;
  const domain = { ...alias, hasWildcard: false };
  const scope = scopeOf(entrance, domain);
  const [record] = createAliasRecords(scope, domain, balancer, deleteExisting || undefined);
  const replacement = deleteExisting
    ? replaceAddressRecords(scope, { zoneId, name, account: entrance.accountOf(record) }, balancer)
    : undefined;
  if (replacement !== undefined) {
    addDependency(record, [replacement]);
  }
  if (isInMainCertificate(model, name)) {
    return { record, replacement };
  }

  const { arn, validationRecord } = entrance.certify(scope, domain);
  const served = new LbListenerCertificate(scope, "Listener", { listenerArn: balancer.httpsListenerArn, certificateArn: arn });
  if (isUnderWildcard(model, name) && !deleteExisting) {
    // The name already has clients, and the validation record below it would hide it from the wildcard.
    addDependency(validationRecord, [record]);
  } else {
    // Otherwise, clients would get the wrong certificate.
    addDependency(replacement ?? record, [served]);
  }
  return { record, replacement };
}

/**
 * The names of applications that would lose their address, because a wildcard does not answer for a name that has any record at or below it.
 * Teams and other apps can use such a name, so it gets a record even without a known route.
 */
function hiddenDomains(entrance: HttpsEntrance, model: PublicModel): PublicDomain[] {
  const { hostedZoneId } = model;
  if (hostedZoneId === undefined) {
    return [];
  }
  const records = usersRecordsIn(entrance, hostedZoneId, model.domainName);
  const aliases = model.aliases.map(({ domainName }) => domainName);
  const addressed = addressedNames(entrance, model);
  const hiding = [...aliases, ...records.map(({ name }) => name)].filter((name) => isUnderWildcard(model, name));
  return [...new Set(hiding.map((name) => branchOf(model, name)))]
    .filter((name) => /^[a-z\d]/.test(name) && !addressed.includes(name))
    .map((domainName) => ({ domainName, hostedZoneId, hasWildcard: false }));
}

/** The names that have an address because the program asks for it. */
function addressedNames(entrance: HttpsEntrance, { hostedZoneId, domainName, aliases }: PublicModel): string[] {
  if (hostedZoneId === undefined) {
    return [];
  }
  return [
    ...entrance.namesInZone(hostedZoneId),
    ...aliases.map((alias) => alias.domainName),
    ...usersRecordsIn(entrance, hostedZoneId, domainName).flatMap(({ name, isAddress }) => (isAddress ? name : [])),
  ];
}

function unserved(host: string): ErrorDetails {
  return {
    what: "deleteExisting in publicHttps.aliases requires an application of this stack with a public route for that name, or clients would get errors",
    got: host,
    fix: `add { host: "${host}", internetFacing: true } to its routes. For a team or a different stack, use certificateArn and your own record`,
  };
}

function quotaWarning(model: PublicModel): WarningDetails | undefined {
  const count = model.aliases.filter(({ domainName }) => !isInMainCertificate(model, domainName)).length;
  return count <= MAX_CERTIFICATES
    ? undefined
    : {
        id: "certificate-quota",
        what: `publicHttps.aliases need more than ${MAX_CERTIFICATES} certificates, the default quota of AWS`,
        got: count,
        fix: 'before you apply, increase the quota "Certificates per Application Load Balancer"',
      };
}
