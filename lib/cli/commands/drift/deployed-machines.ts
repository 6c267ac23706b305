import { createHash } from "node:crypto";
import { contentIn, pathsIn, SHOWN_PLACEHOLDER } from "../../../machine/file-triggers";
import { ANY_VERSION } from "../../../machine/machine-contents";
import { volumeIdPlaceholder } from "../../../machine/placeholders";
import { DeployedStack } from "../../cluster/cluster";
import { ClusterMachine } from "../../cluster/cluster-machine";
import { PoolMember } from "../../cluster/scaling-pool";
import { Attributes, historyOf } from "../../cluster/state";
import { unfinished } from "./findings";

/** The result of `rolloutTriggers()`, as the state has it. */
type Triggers = Readonly<Record<string, string>>;

export interface DeployedFile {
  readonly path: string;
  readonly mode: string;
  readonly owner?: string;
  /** The state has only the digest of a large binary file. */
  readonly content?: Buffer;
  /** Undefined if the state has neither. */
  readonly sha256?: string;
  /** A second right digest, if the state does not tell base64 text from a binary file. */
  readonly decodedSha256?: string;
}

/** What the last deployment put on a machine. */
export interface DeployedMachine {
  readonly files: readonly DeployedFile[];
  /** Patterns of versions, by name. */
  readonly packages: ReadonlyMap<string, string>;
  readonly started: readonly string[];
  readonly masked: readonly string[];
  /** Paths of downloads and signing keys. */
  readonly places: readonly string[];
  /** Directories in which a daemon reads every file. */
  readonly exclusive: readonly string[];
  /** Whether a file can have a value that Terraform does not print. */
  readonly isSensitive: boolean;
}

/** The machines in the state of one stack. */
export class DeployedMachines {
  /** The finished steps of rolling updates, by instance ID, or by the name of an existing host. */
  private readonly steps = new Map<string, Triggers>();
  /** What pools get, by the digest that their steps have. */
  private readonly configurations = new Map<string, Triggers>();
  private readonly sensitive = new Set<Triggers>();

  public constructor(private readonly stack: DeployedStack) {
    for (const [address, attributes] of stack.state) {
      const triggers = (attributes.triggers ?? {}) as Triggers;
      const key = triggers.instance ?? triggers.fqdn;
      // Older versions kept the contents of a pool in `input`.
      const contents = (valueOf(attributes.triggers_replace).machine ?? valueOf(attributes.input)) as Triggers;
      if (historyOf(attributes).isSensitive) {
        this.sensitive.add(triggers).add(contents);
      }
      if (address.startsWith("terraform_data.") && hasContents(contents)) {
        this.configurations.set(terraformDigest(contents), contents);
      } else if (
        key !== undefined &&
        !historyOf(attributes).isTainted &&
        (hasContents(triggers) || "configuration" in triggers)
      ) {
        this.steps.set(key, triggers);
      }
    }
  }

  /** The IDs or names of the deployed machines that are not among these. */
  public otherThan(machines: readonly ClusterMachine[]): string[] {
    const known = new Set(machines.flatMap(({ instanceId, fqdn }) => [instanceId, fqdn]));
    const instances = new Set(
      [...this.stack.state].flatMap(([address, { id }]) => (address.startsWith("aws_instance.") ? id : [])),
    );
    return [...this.steps].flatMap(([key, step]) => (!known.has(key) && (instances.has(key) || key === step.fqdn) ? key : []));
  }

  public of(machine: ClusterMachine): DeployedMachine {
    const triggers = this.triggersOf(machine);
    if (triggers === undefined) {
      throw unfinished("update", this.stack.name);
    }
    const named = (prefix: string) =>
      Object.entries(triggers).flatMap(([key, value]) =>
        key.startsWith(`${prefix} `) ? { name: key.slice(prefix.length + 1), value } : [],
      );
    const namesOf = (prefix: string, pattern = /^/) =>
      named(prefix).flatMap(({ name, value }) => (pattern.test(value) ? name : []));
    return {
      files: pathsIn(triggers).map((path) => fileOf(machine, triggers, path)),
      packages: new Map(named("package").map(({ name, value }) => [name, value === ANY_VERSION ? "*" : value])),
      started: namesOf("service", /^started$/),
      masked: namesOf("service", /^masked$/),
      places: [...namesOf("download"), ...namesOf("key")],
      exclusive: namesOf("directory", / exclusive$/),
      isSensitive: this.sensitive.has(triggers),
    };
  }

  private triggersOf(machine: ClusterMachine): Triggers | undefined {
    if (machine instanceof PoolMember) {
      const configuration = this.stack.state.get(machine.pool.manifest.configuration);
      return valueOf(configuration?.triggers_replace).machine as Triggers | undefined;
    }
    const step = this.steps.get(machine.instanceId ?? machine.fqdn);
    return step?.configuration === undefined ? step : this.configurations.get(step.configuration);
  }
}

/** The state has the type beside the value of a dynamic attribute. */
export function valueOf(attribute: unknown): Attributes {
  return (attribute as { value?: Attributes } | null | undefined)?.value ?? {};
}

function hasContents(triggers: Attributes): boolean {
  return Object.keys(triggers).some((name) => /^(\/|package |service )/.test(name));
}

/** The result of `sha256(jsonencode(value))`. Terraform sorts the keys by their bytes, and escapes HTML. */
function terraformDigest(value: Attributes): string {
  const keys = Object.keys(value).sort((a, b) => Buffer.compare(Buffer.from(a), Buffer.from(b)));
  const escape = (character: string) => `\\u${character.charCodeAt(0).toString(16).padStart(4, "0")}`;
  return digestOf(JSON.stringify(value, keys).replace(/[<>&\u2028\u2029]/g, escape));
}

function digestOf(content: string | Buffer): string {
  return createHash("sha256").update(content).digest("hex");
}

function fileOf(machine: ClusterMachine, triggers: Triggers, path: string): DeployedFile {
  const file = { path, mode: triggers[`mode of ${path}`] ?? "0644", owner: triggers[`owner of ${path}`] };
  const text = contentIn(triggers, path);
  const [, sha256] = /^SHA-256 ([\da-f]{64})$/.exec(text ?? "") ?? [];
  if (text === undefined || sha256 !== undefined) {
    return { ...file, sha256 };
  }
  const { binary = [], literals = {} } = machine.nodes.fileForms ?? {};
  const isBinary = binary.includes(path) && /^[\w+/=\n]*$/.test(text);
  // Only the synthesized stack lists the binary files, and the code can have dropped this one since the deployment.
  if (!isBinary && text.length >= 32 && Buffer.from(text, "base64").toString("base64") === text) {
    return { ...file, sha256: digestOf(text), decodedSha256: digestOf(Buffer.from(text, "base64")) };
  }
  const content = isBinary ? Buffer.from(text, "base64") : Buffer.from(withOwnValues(machine, text, literals[path]));
  return { ...file, content, sha256: digestOf(content) };
}

/** All machines of a pool share one text. */
function withOwnValues(machine: ClusterMachine, text: string, literals: readonly number[] = []): string {
  if (machine.nodes.kind !== "pool" && machine.nodes.kind !== "scaling") {
    return text;
  }
  const valueFor = (name: string) =>
    ({
      hostname: machine.hostname,
      private_ip: machine.address,
      zone: machine instanceof PoolMember ? machine.zone : (machine.instance?.availability_zone as string | undefined),
    })[name] ?? machine.volumes.find((volume) => volumeIdPlaceholder(volume.name) === name)?.id?.replace("-", "");
  let index = 0;
  return text.replace(SHOWN_PLACEHOLDER, (match, name: string) =>
    literals.includes(index++) ? match : (valueFor(name) ?? match),
  );
}
