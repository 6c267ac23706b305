import { IConstruct } from "constructs";
import { AUTHORITY_KIND } from "../contracts/secrets/authority";
import { RECORD_NAME } from "../contracts/stack/record-name";
import { local } from "../record/comparison";
import { lossName } from "../record/consent";
import { guardOldDefault, isPartOfMesosCluster } from "./old-defaults";

/** 0.6.0 added this resource, which keeps the time of its first plan. */
const IS_FROM_0_6 = `terraform_data.${RECORD_NAME}_upgrade.input != plantimestamp()`;

/** Stacks had no record before 0.4.0. While this is true, the plan does not know any expression that reads the entries. */
const HAS_NO_RECORD = `terraform_data.${RECORD_NAME}.input == plantimestamp()`;

/**
 * Until 0.6.0, only a `MesosCluster` hardened its masters without being asked.
 *
 * @param masters masters whose program does not name `security`
 * @param names Terraform expression of the list of the masters' recorded names
 */
export function guardOpenCluster(masters: IConstruct, names: string): void {
  const isDeployed = `length(${names}) > 0 || length(${local("entries")}) == 0`;
  guardOldDefault(masters, () => [
    !isPartOfMesosCluster(masters) && {
      effect: "harden its running cluster at once, which cuts off agents and frameworks",
      property: "security: ClusterSecurity.open()",
      when: `(${HAS_NO_RECORD} ? true : (${isDeployed}) && !${hasGeneratedCa(names)})`,
    },
  ]);
}

/**
 * Until 0.6.0, records had no entry for the step of hardening, but each step added a secret. Returns a Terraform expression of the step.
 * It is `unknown` for an older record without a CA, because those of 0.4.0 have no secrets even if the cluster is hardened.
 *
 * @param names Terraform expression of the list of the masters' recorded names, which is not empty
 * @param ensemble undefined if this record does not have its secrets. The two steps look the same then, and both must be able to continue
 */
export function stepInOldRecord(names: string, ensemble: IConstruct | undefined): string {
  const protectsZnode = hasSecret("ZooKeeper password of Mesos", names);
  const authenticates = ensemble === undefined ? "true" : hasSecret("quorum password", `["${lossName(ensemble)}"]`);

  const step = `${protectsZnode} ? "hardened" : (${authenticates} ? "AUTHENTICATE" : "ACCEPT")`;
  return `${hasGeneratedCa(names)} ? (${step}) : (${IS_FROM_0_6} ? "open" : "unknown")`;
}

/** The user's own `tls` has such an entry too, with a name of the user's choice. */
function hasGeneratedCa(names: string): string {
  return hasSecret(AUTHORITY_KIND, names, 'endswith(old.value, "/tls/authority")');
}

function hasSecret(kind: string, owners: string, test = "true"): string {
  const isOwn = `contains(${owners}, trimsuffix(old.name, "/shared-secrets"))`;
  return `anytrue([for old in ${local("entries")} : ${test} if old.kind == "${kind}" && ${isOwn}])`;
}
