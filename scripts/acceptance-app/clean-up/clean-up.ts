import { mapConcurrently } from "../../../cli/subprocess/subprocess";
import { Account } from "../account";
import { explanationOf, Shell } from "../shell";
import { EC2_KINDS } from "./ec2-kinds";
import { FEATURE_KINDS } from "./feature-kinds";
import { Kind } from "./kind";
import { CREATING_KINDS, OTHER_KINDS } from "./other-kinds";

/** A resource of a run, or a whole kind that could not be listed. */
export interface Resource {
  readonly kind: Kind;
  readonly id: string;
  /** Why it could not be listed or removed. */
  readonly error?: string;
}

const KINDS = [...CREATING_KINDS, ...FEATURE_KINDS, ...EC2_KINDS, ...OTHER_KINDS];

/** The ID for a kind that could not be listed. */
const UNKNOWN = "(unknown)";

/** Instances and NAT gateways take minutes to disappear, and hold their network until then. */
const PATIENCE_MINUTES = 10;

const inOneLine = (error: unknown): string => explanationOf(error).replace(/\s+/g, " ");

/** What AWS has of a run, in the order of removal. It needs no state of Terraform, which a killed run can lack. */
export async function findResources(account: Account): Promise<Resource[]> {
  const lists = await mapConcurrently(KINDS, async (kind): Promise<Resource[]> => {
    try {
      return (await kind.find(account)).map((id) => ({ kind, id }));
    } catch (error) {
      return [{ kind, id: UNKNOWN, error: inOneLine(error) }];
    }
  });
  return lists.flat();
}

/** Removes a run's resources in rounds, until none is left, or their number has stopped falling. Returns what is left. */
export async function cleanUp(account: Account, shell: Shell, patienceMinutes = PATIENCE_MINUTES): Promise<Resource[]> {
  const errors = new Map<string, string>();
  const keyOf = ({ kind, id }: Resource) => `${kind.name} ${id}`;
  let fewest = Infinity;
  let deadline = Infinity;
  let wasEmpty = false;
  for (;;) {
    const found = await findResources(account);
    // AWS can take a moment to list what a killed Terraform has created last, so one empty listing is not enough.
    if (found.length === 0 && wasEmpty) {
      return [];
    }
    if (found.length < fewest || wasEmpty) {
      fewest = found.length;
      deadline = Date.now() + patienceMinutes * 60_000;
    } else if (Date.now() >= deadline || shell.signal.aborted) {
      return found.map((resource) => ({ error: errors.get(keyOf(resource)), ...resource }));
    }
    wasEmpty = found.length === 0;
    for (const kind of KINDS) {
      const removable = found.filter((resource) => resource.kind === kind && resource.id !== UNKNOWN);
      await mapConcurrently(removable, (resource) =>
        kind.remove(account, resource.id).catch((error) => errors.set(keyOf(resource), inOneLine(error))),
      );
    }
    // After the time limit, the next listing reports every kind as unknown.
    await shell.pause().catch(() => undefined);
  }
}
