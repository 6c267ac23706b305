import { existsSync } from "node:fs";
import { Construct, IConstruct } from "constructs";
import { MirrorLocal, ObjectsLocal } from "../../contracts/manifests/locals";
import { DEFAULT_LOCK_FILE, Lock, objectUrl, readLock, requirementsOf } from "../../contracts/software/lock-file";
import { attach } from "../../core/attach";
import { checkLater } from "../../core/check-later";
import { COMMAND } from "../../core/command";
import { ConfigurationError, ErrorDetails } from "../../core/errors";
import { App, Lazy, TerraformLocal, TerraformStack } from "../../core/terraform";
import { hasToken } from "../../core/tokens";
import { WarningDetails } from "../../core/warning-ids";
import { checkProperties } from "../../properties/check-properties";
import { checkValue } from "../../settings/check-value";
import { renderTemplate } from "../../terraform/template";
import type { INodes } from "../nodes";
import { nodesIn } from "../nodes-in";
import { LOCK_FILE_PATH, saveRejectedStacks } from "./locking";

/** Properties of a software mirror. */
export interface SoftwareMirrorProps {
  /**
   * Path of the lock file, absolute or relative to the working directory. `mesos-constructs mirror` writes it there. Stacks with different
   * buckets need different files.
   *
   * It has each file's origin, version, and SHA-256. If stacks have different files, pass the stack's name to `mirror`.
   *
   * @default "mesos-constructs.lock.json"
   */
  readonly lockFile?: string;
}

/** A new stack lacks dozens of entries. */
const TITLES_SHOWN = 5;

const STATE = Symbol("StackMirror");

/** The `SoftwareMirror` of a stack, wherever it is in the stack's tree. */
class StackMirror {
  public static of(scope: IConstruct): StackMirror {
    return attach(TerraformStack.of(scope), STATE, () => new StackMirror());
  }

  /** Undefined if the stack has no mirror. */
  public path?: string;

  public lock?: Lock;
}

/** The lock of a stack's mirror, if it has one. */
export function lockOf(scope: IConstruct): Lock | undefined {
  return StackMirror.of(scope).lock;
}

/**
 * Makes all instances of the stack install from the bucket that `mesos-constructs mirror` has filled, so that they contact no vendor.
 *
 * Their roles get permission to read it. Packages of the distribution still come from the distribution.
 *
 * Software that the lock file lacks is an error at synthesis. Adding the mirror to a running cluster installs and restarts nothing, but
 * replaces the machines of autoscaling pools.
 *
 * The roles can read everything under the prefix, and so can tasks that use these roles. If the bucket is in a different account or uses your
 * KMS key, the policy of the bucket or the key must allow the roles.
 *
 * `check` then tries the bucket instead of the vendors. If an object has changed, delete it, and run `mirror`. If new machines need other
 * dependencies, run `mirror --update`. Running machines install a newer package only if you set a new `version`.
 *
 * @example
 * new SoftwareMirror(stack, "Mirror");
 */
export class SoftwareMirror extends Construct {
  public constructor(scope: Construct, id: string, props: SoftwareMirrorProps = {}) {
    super(scope, id);
    const { lockFile = DEFAULT_LOCK_FILE } = checkProperties(this, "SoftwareMirrorProps", props);
    const { path } = this.node;
    checkValue(path, { lockFile }, LOCK_FILE_PATH);
    const stack = TerraformStack.of(this);
    const mirror = StackMirror.of(stack);
    if (mirror.path !== undefined) {
      throw new ConfigurationError(path, { what: `the stack already has the mirror ${mirror.path}`, fix: "remove one of them" });
    }
    const lock = readLock(path, lockFile);
    mirror.path = path;
    mirror.lock = lock;
    // Later nodes find the lock themselves.
    nodesIn(stack).forEach(({ _machines }) => _machines.useMirror(lock));
    const local: MirrorLocal = { mesosConstructsMirror: { lockFile: renderTemplate(lockFile) } };
    new TerraformLocal(this, "lock file", local);
    new TerraformLocal(this, "objects", Lazy.anyValue({ produce: () => objectsIn(stack, lock) }));
    checkLater(this, () => {
      const all = nodesIn(stack);
      const errors = missingEntries(
        all.filter(({ _machines }) => _machines.isInAws),
        lockFile,
        lock,
      );
      if (errors.length > 0) {
        saveRejectedStacks(App.of(this));
      }
      return { errors, warnings: all.filter(({ _machines }) => !_machines.isInAws).map(unmirroredHosts) };
    });
  }
}

function objectsIn(stack: TerraformStack, lock: Lock | undefined): ObjectsLocal {
  const needs = nodesIn(stack).flatMap(({ _machines }) => (_machines.isInAws ? requirementsOf(_machines.software) : []));
  const urls = needs.flatMap(({ key }) => lock?.entries[key]?.map((file) => objectUrl(lock.location, file)) ?? []);
  return { mesosConstructsObjects: { location: lock?.location, urls: [...new Set(urls)] } };
}

function missingEntries(nodes: readonly INodes[], lockFile: string, lock: Lock | undefined): ErrorDetails[] {
  const requirements = nodes.flatMap(({ _machines }) => requirementsOf(_machines.software));
  const unresolved = requirements.filter((each) => hasToken(JSON.stringify(each)));
  const missing = requirements.filter((each) => !unresolved.includes(each) && lock?.entries[each.key] === undefined);
  const titles = [...new Set(missing.map(({ title }) => title))];
  const more = titles.length > TITLES_SHOWN ? `, and ${titles.length - TITLES_SHOWN} more` : "";
  const lacking = {
    what: `the lock file ${lockFile} ${!existsSync(lockFile) ? "does not exist" : `lacks ${titles.slice(0, TITLES_SHOWN).join(", ")}${more}`}`,
    fix: `run \`${COMMAND} mirror ${lock?.location ?? "s3://BUCKET/PREFIX"}\` now, and synthesize again`,
  };
  return [
    ...[...new Set(unresolved.map(({ title }) => title))].map((title) => ({
      what: `cannot mirror ${title}, because its address or its checksum is known only after apply`,
      fix: "use literal values, or an s3 URL",
    })),
    ...(titles.length === 0 ? [] : [lacking]),
  ];
}

function unmirroredHosts({ node, _machines }: INodes): WarningDetails | undefined {
  return requirementsOf(_machines.software).length === 0
    ? undefined
    : {
        id: "hosts-without-mirror",
        what: `the existing hosts ${node.path} get no role to read the bucket, so they still install from the original addresses`,
        fix: "set `repository` and the URLs of their software to your own server",
      };
}
