import { getOrCreate } from "../../../../cli/collections";
import { MachineDescription } from "../../../../lib/contracts/stack/machine-description";
import { DescriptionLocal } from "../../../../lib/nodes/description-local";
import { sharedSecretsOf } from "./shared-secrets";
import { Stores, storesOf } from "./stores";
import { addressesIn, Body, conditionsOf, digestOf, LeanStack } from "./synthesis";

/** Lookups and locals count as a part of the arguments that read them. */
const VALUE = /^(local|data)\./;

/** What steps put on machines counts through their stores, secrets, and platforms. The other types hold no data, address, or name of a machine. */
const WITHOUT_DATA = /^(null_resource|terraform_data|aws_iam_\w+|aws_(s3|cloudwatch)_\w+|aws_security_group)\./;

/** AWS changes these while the machine runs. */
const IN_PLACE = ["tags", "depends_on", "security_groups", "iam_instance_profile", "metadata_options", "monitoring"];

const factsOfDeployed = new Map<LeanStack, Map<string, string>>();

/**
 * The changes that could do harm, or make a plan fail. Without any, an edit needs no plan, and edits with the same ones need only one. A new
 * block takes nothing away, and an unlisted type or argument counts.
 */
export function riskyDifference(deployed: LeanStack, edited: LeanStack): string[] {
  const [before, after] = [getOrCreate(factsOfDeployed, deployed, () => factsOf(deployed)), factsOf(edited)];
  const isDeployed = (key: string) => !key.includes(" = ") || deployed.blocks.has(key.split(" = ")[0]);
  return [...new Set([...before.keys(), ...after.keys()])]
    .filter((key) => isDeployed(key) && before.get(key) !== after.get(key))
    .map((key) => `${key}: ${after.get(key)}`);
}

export function storesIn(stack: LeanStack): Stores {
  return storesOf(descriptionsIn(stack));
}

export function descriptionsIn({ blocks }: LeanStack): MachineDescription[] {
  return [...blocks.values()].flatMap(
    ({ value }) => (value as Partial<DescriptionLocal> | undefined)?.mesosConstructsMachine?.description ?? [],
  );
}

function factsOf(stack: LeanStack): Map<string, string> {
  const digests = new Map<string, string>();
  const ofValue = (address: string) =>
    getOrCreate(digests, address, () => deepDigest({ ...stack.blocks.get(address), lifecycle: undefined }));
  const deepDigest = (value: unknown): string =>
    digestOf([
      value,
      addressesIn(value)
        .filter((address) => VALUE.test(address))
        .map(ofValue),
    ]);

  const ofBlocks = [...stack.blocks].flatMap(([address, body]) =>
    argumentsOf(address, body).map(([name, value]) => [`${address} = ${name}`, deepDigest(value)] as const),
  );
  const machines = descriptionsIn(stack);
  const stores = [...storesOf(machines)].map(([name, places]) => [name, places.join()] as const);
  const platforms = [...stack.platforms].map(([address, platform]) => [`${address} = platform`, platform] as const);
  return new Map([...ofBlocks, ...stores, ...platforms, ...sharedSecretsOf(machines)]);
}

function argumentsOf(address: string, body: Body): Array<[string, unknown]> {
  const conditions = conditionsOf(body).map(({ condition }) => condition);
  const ofConditions: Array<[string, unknown]> = conditions.length > 0 ? [["conditions", conditions]] : [];
  if (VALUE.test(address) || WITHOUT_DATA.test(address)) {
    return ofConditions;
  }

  const { lifecycle = {}, ...own } = body;
  const { precondition: _pre, postcondition: _post, ...rules } = lifecycle as Body;
  const ignored = [...IN_PLACE, rules.ignore_changes].flat();
  return [...ofConditions, ["lifecycle", rules], ...Object.entries(own).filter(([name]) => !ignored.includes(name))];
}
