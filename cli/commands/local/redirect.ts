import { join } from "node:path";
import type { ManifestLocal } from "../../../lib/contracts/manifests/nodes";
import { isKeptLogGroup } from "../../../lib/contracts/stack/task-logs";
import { LOCAL_CONTEXT } from "../../../lib/core/command";
import { escapeRegExp } from "../../../lib/core/regular-expressions";
import { Failure } from "../../failure";
import { CROSS_STACK, StackJson } from "../../stacks/stacks";

export type Block = Record<string, unknown>;

/** A synthesized stack that can be edited. */
export interface Configuration extends Omit<StackJson, "data" | "resource" | "provider"> {
  "//"?: Block;
  terraform?: { readonly required_providers?: Block };
  import?: Block | Block[];
  provider?: Record<string, Block[]>;
  data?: Record<string, Record<string, Block>>;
  resource?: Record<string, Record<string, Block>>;
}

export interface Destination {
  /** `emulator/bin/terraform` looks for it at the start of a stack. */
  readonly name: string;
  /** For the states. */
  readonly directory: string;
  readonly port: number;
  readonly token: string;
  readonly sshKey: string;
}

/** AWS, and providers that manage nothing outside of Terraform's state. */
export const PROVIDERS = ["aws", "null", "archive", "cloudinit", "random", "time", "tls", "terraform"];

/** All other settings of the AWS provider choose or check a real account. */
const AWS_SETTINGS = ["alias", "region", "default_tags", "ignore_tags"];

/** All other settings of a connection lead to a real machine, or need its keys. */
const SSH_SETTINGS = ["host", "user", "timeout", "script_path"];

export const IF_LOCAL = `if node.tryGetContext("${LOCAL_CONTEXT}") is true`;

const only = (block: Block, names: readonly string[]) =>
  Object.fromEntries(Object.entries(block).filter(([name]) => names.includes(name)));

/** Returns a stack that reaches only the emulated AWS, and has a separate state. Its machines are unchanged. */
export function redirected(stack: string, original: Configuration, to: Destination): Configuration {
  const { "//": comment, ...json } = structuredClone(original);
  const stateOf = (name: string) => ({ path: join(to.directory, `terraform.${name}.tfstate`) });
  const outside = takeForeignBlocks(json);
  const states = json.data?.terraform_remote_state ?? {};
  Object.keys(states).forEach((name) => (states[name] = { backend: "local", config: stateOf(name.slice(CROSS_STACK.length)) }));
  json.provider = only(
    { ...json.provider, aws: json.provider?.aws?.map((each) => only(each, AWS_SETTINGS)) },
    PROVIDERS,
  ) as Configuration["provider"];
  for (const resource of Object.values(json.resource ?? {}).flatMap(Object.values<Block>)) {
    const provisioners = [resource.provisioner ?? []].flat().flatMap((each) => Object.values(each as Block).flat() as Block[]);
    for (const block of [resource, ...provisioners].filter(({ connection }) => connection !== undefined)) {
      block.connection = connectionThrough(to, [block.connection].flat()[0] as Block);
    }
  }
  for (const local of Object.values(json.locals ?? {}) as Array<Partial<ManifestLocal> | null>) {
    // Commands would otherwise ask the user to put the keys of local machines into the stack.
    Object.assign(local?.mesosConstructsNodes?.operations.access?.ssh ?? {}, {
      hostKeys: undefined,
      privateKeyPath: to.sshKey,
      bastion: undefined,
    });
  }
  const terraform = {
    ...only(json.terraform ?? {}, ["required_version"]),
    required_providers: only(json.terraform?.required_providers ?? {}, PROVIDERS),
    backend: { local: stateOf(stack) },
  };
  // The resources of an import do not exist here, so Terraform creates them. Kept log groups are imported only if they exist.
  const imports = [json.import ?? []].flat().filter((block) => isKeptLogGroup(String(block.to)));
  const result = {
    "//": { emulator: to.name, ...comment },
    ...json,
    terraform,
    import: imports.length > 0 ? imports : undefined,
  };
  const needed = outside.find((address) => refersTo(result, address));
  if (needed !== undefined) {
    throw new Failure(`${stack} needs ${needed}, which is outside the emulated AWS`, `use a literal value ${IF_LOCAL}`);
  }
  return result;
}

/** Removes the blocks of other providers, and the states of other apps. Returns their addresses. */
function takeForeignBlocks(json: Configuration): string[] {
  const isForeign = (type: string, name: string) =>
    !PROVIDERS.includes(type.split("_")[0]) || (type === "terraform_remote_state" && !name.startsWith(CROSS_STACK));
  return [...removeBlocks(json, "resource", isForeign), ...removeBlocks(json, "data", isForeign)];
}

/** Returns the addresses of the removed blocks. Terraform rejects a type or a section without blocks. */
export function removeBlocks(
  json: Configuration,
  mode: "resource" | "data",
  isRemoved: (type: string, name: string) => boolean,
): string[] {
  const removed: string[] = [];
  let kept: Configuration["data"];
  for (const [type, blocks] of Object.entries(json[mode] ?? {})) {
    for (const [name, block] of Object.entries(blocks)) {
      if (isRemoved(type, name)) {
        removed.push(`${mode === "data" ? "data." : ""}${type}.${name}`);
      } else {
        ((kept ??= {})[type] ??= {})[name] = block;
      }
    }
  }
  json[mode] = kept;
  return removed;
}

export function refersTo(json: object, address: string): boolean {
  return referencePattern(address).test(JSON.stringify(json));
}

export function referencePattern(expression: string): RegExp {
  return new RegExp(`(?<![\\w.-])${escapeRegExp(expression)}(?![\\w-])`, "g");
}

function connectionThrough({ port, token, sshKey }: Destination, connection: Block): Block {
  return {
    ...only(connection, SSH_SETTINGS),
    ...{ type: "ssh", agent: false, private_key: `\${file(${JSON.stringify(sshKey)})}` },
    ...{
      proxy_scheme: "socks5",
      proxy_host: "127.0.0.1",
      proxy_port: port,
      proxy_user_name: "local",
      proxy_user_password: token,
    },
  };
}
