import { Construct } from "constructs";
import { canGoBack, stagesIn } from "../contracts/voters/stages";
import { lastingPath } from "../core/lasting-path";
import { Secret } from "../machine/secrets/secret";
import { isUnresolved } from "../machine/unresolved";
import { lossName } from "../record/consent";
import { StackRecord } from "../record/stack-record";
import { INodes } from "./nodes";

/** A secret that a rolling update cannot change, because the updated machines would not agree with the others. */
export interface SharedSecret {
  /** Such as `CA of Mesos`. Deployed records contain these words. */
  readonly kind: string;
  /** Such as `the CA`. */
  readonly what: string;
  readonly nodes: INodes;
  /** Tells apart the services of one kind on the same machines. */
  readonly port?: number;
  /** If undefined, plans refuse to remove a deployed secret. To allow its removal, declare nothing. */
  readonly secret?: Secret;
  /** The user, if the secret is valid only for that name. */
  readonly username?: string;
}

const ID = "shared-secrets";

/** Keeps a plan from giving a running service a different secret. Plans see only its location, so a copy needs a consent. */
export function protectSecret(service: Construct, { kind, what, nodes, port, secret, username }: SharedSecret): void {
  // A move takes the secrets from files into AWS.
  if (canGoBack(stagesIn(service)?.move)) {
    return;
  }
  // The service's own name in a consent would also accept the loss of its data.
  const owner = service.node.tryFindChild(ID) ?? new Construct(service, ID);
  const value = secret && locationOf(secret) + (username === undefined ? "" : ` for ${username}`);
  const subject = `${what} of ${lastingPath(service)}`;
  const effect = "which cuts off machines unless the new secret is a copy";
  const [first = ""] = [...nodes.fqdns].sort().filter((fqdn) => !isUnresolved(fqdn));

  if (nodes._machines.isInAws && !isUnresolved(value)) {
    const loss = `replace ${subject} (${value}), ${effect}`;
    const parts = value === undefined ? [] : [value];
    StackRecord.of(nodes).protect(() => [{ rule: "startsAnew", kind, owner, hint: first, loss, value, parts }]);
  } else if (value !== undefined) {
    StackRecord.of(nodes).pin(service, {
      key: `${kind} on ${first}:${isUnresolved(port) ? "" : (port ?? "")}`,
      value,
      loss: `replace ${subject}, ${effect}`,
      property: "that secret",
      consent: lossName(owner),
      after: () => nodes._machines.lastSteps,
    });
  }
}

/** A different KMS key leaves the value as it is. Refusals print the result, so it has nothing of a plain text. */
function locationOf({ _reference: reference }: Secret): string {
  switch (reference.kind) {
    case "parameter":
      return reference.name;
    case "secretsManager":
      return [reference.secretArn, reference.jsonField ?? []].flat().join(":");
    case "file":
      return `the file ${reference.path}`;
    case "plainText":
      return "a plain text";
  }
}
