import { Construct } from "constructs";
import { LbListenerCertificate, Route53Record } from "../../core/aws";
import { checkLater } from "../../core/check-later";
import { WarningDetails } from "../../core/warning-ids";
import { createAliasRecords } from "../../network/dns/public-domain";
import { HttpsEntrance } from "../../nodes/https-entrance";
import { addDependency } from "../../terraform/dependencies";
import { TraefikAlias } from "../traefik-props";
import { isInMainCertificate, isUnderWildcard, PublicModel } from "./public-model";
import { isWithin } from "./traefik-domain";

/** The default quota of a load balancer, which does not count the main certificate. */
const MAX_CERTIFICATES = 25;

/** Gives each alias separate resources, so that adding or removing it changes nothing that other hosts use. */
export function addAliases(entrance: HttpsEntrance, model: PublicModel): void {
  const records = new Map(model.aliases.map((alias) => [alias.domainName, addAlias(entrance, model, alias)]));

  // A record hides the names above it from the wildcard, so these need their records first.
  for (const [name, record] of records) {
    const above = [...records].filter(([other]) => name !== other && isWithin(name, other) && isUnderWildcard(model, other));
    above.forEach(([, earlier]) => addDependency(record, [earlier]));
  }

  checkLater(entrance, () => ({
    errors: model.aliases.map((alias) => entrance.takenRecord("each domainName in publicHttps.aliases", alias)),
    warnings: [quotaWarning(model)],
  }));
}

function addAlias(entrance: HttpsEntrance, model: PublicModel, alias: TraefikAlias): Route53Record {
  const { balancer } = entrance;
  const scope = new Construct(entrance, `Alias ${alias.domainName}`);
  const domain = { ...alias, hasWildcard: false };
  const [record] = createAliasRecords(scope, domain, balancer);
  if (isInMainCertificate(model, alias.domainName)) {
    return record;
  }

  const { arn, validationRecord } = entrance.certify(scope, domain);
  const served = new LbListenerCertificate(scope, "Listener", { listenerArn: balancer.httpsListenerArn, certificateArn: arn });
  if (isUnderWildcard(model, alias.domainName)) {
    // The name already has clients, and the validation record below it would hide it from the wildcard.
    addDependency(validationRecord, [record]);
  } else {
    // Otherwise, clients would get the wrong certificate.
    addDependency(record, [served]);
  }
  return record;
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
