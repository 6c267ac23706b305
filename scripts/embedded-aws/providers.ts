import { spawnSync } from "child_process";
import { existsSync, mkdirSync, readdirSync, readFileSync, rmSync, symlinkSync, writeFileSync } from "fs";
import { homedir } from "os";
import { dirname, join, resolve } from "path";
import { announce } from "./activity";
import { condaPackage } from "./conda";
import { makeOnce, PROJECT, WORK } from "./folders";
import { missingFor, SetupError } from "./setup-error";
import { terraformProgram, UNATTENDED } from "./terraform";

/** One version of a Terraform provider. */
export interface Provider {
  /** Such as `aws`. */
  readonly type: string;
  readonly version: string;
}

/** The provider that an npm package of bindings requires. It takes the name of the package, or its folder. */
export function providerOf(bindings: string): Provider {
  const manifest = readFileSync(resolve(PROJECT, "node_modules", bindings, "package.json"), "utf8");
  const { name, version } = (JSON.parse(manifest) as { cdktf: { provider: { name: string; version: string } } }).cdktf.provider;
  return { type: name.replace(/.*\//, ""), version };
}

/** Such as `registry.terraform.io/hashicorp/aws`. */
export function sourceOf({ type }: Provider): string {
  return `${terraformProgram().registry}/hashicorp/${type}`;
}

/** A mirror with the provider, and then this computer's mirrors with other versions, which stacks of older releases require. */
export function mirrorsOf(provider: Provider): string[] {
  const others = localMirrors().filter((mirror) => existsSync(join(mirror, sourceOf(provider))));
  return [...new Set([mirrorWith(provider), ...others])];
}

/** The failed downloads by their folders. A second attempt would wait for the same timeouts. */
const failures = new Map<string, SetupError>();

/** A filesystem mirror with the provider: one on this computer, otherwise a download from the registry or from conda-forge. */
export function mirrorWith(provider: Provider): string {
  const downloaded = join(WORK, "providers", terraformProgram().registry, `${provider.type}-${provider.version}`);
  const existing = [downloaded, ...localMirrors()].find((mirror) => contains(mirror, provider));
  if (existing !== undefined) {
    return existing;
  }
  if (failures.has(downloaded)) {
    throw failures.get(downloaded);
  }
  if (existsSync(downloaded) && !contains(downloaded, provider)) {
    // It links to a folder that has been deleted.
    rmSync(downloaded, { recursive: true, force: true });
  }
  makeOnce(downloaded, (draft) => {
    const [fromRegistry] = missingFor(() => init(provider, draft));
    const [fromConda] = fromRegistry === undefined ? [] : missingFor(() => linkFromConda(provider, draft));
    if (fromConda !== undefined) {
      const failure = new SetupError(
        `the provider hashicorp/${provider.type} ${provider.version} is in no local mirror, ${fromRegistry}, and ${fromConda}; ` +
          "put it into ~/.terraform.d/plugins, or make the registry or conda-forge available",
      );
      failures.set(downloaded, failure);
      throw failure;
    }
  });
  return downloaded;
}

function contains(mirror: string, provider: Provider): boolean {
  const { platform } = terraformProgram();
  const { type, version } = provider;
  const layouts = [join(version, platform), `terraform-provider-${type}_${version}_${platform}.zip`];
  return layouts.some((path) => existsSync(join(mirror, sourceOf(provider), path)));
}

/** Lets Terraform download the provider, from the registry or from the sources in the user's CLI configuration. */
function init(provider: Provider, mirror: string): void {
  const folder = join(mirror, "init");
  mkdirSync(folder, { recursive: true });
  const requirement = { [provider.type]: { source: sourceOf(provider), version: provider.version } };
  writeFileSync(join(folder, "main.tf.json"), JSON.stringify({ terraform: { required_providers: requirement } }));
  announce(`Downloading the provider hashicorp/${provider.type} ${provider.version}`);
  // A plugin cache has the layout of a mirror. The variable also overrides the user's cache, which is outside the clone.
  const env = { ...process.env, ...UNATTENDED, TF_DATA_DIR: undefined, TF_PLUGIN_CACHE_DIR: mirror };
  const { status, stderr } = spawnSync(terraformProgram().command, ["init", "-no-color"], { cwd: folder, env, encoding: "utf8" });
  rmSync(folder, { recursive: true });
  if (status !== 0) {
    throw new SetupError(`terraform init cannot download it (${/^Error: (.*)/m.exec(stderr)?.[1] ?? `exit status ${status}`})`);
  }
}

function linkFromConda(provider: Provider, mirror: string): void {
  const { type, version } = provider;
  const { platform } = terraformProgram();
  const prefix = condaPackage(`terraform-provider-${type}`, version);
  const link = join(mirror, sourceOf(provider), version, platform);
  mkdirSync(dirname(link), { recursive: true });
  symlinkSync(join(prefix, "plugins/registry.terraform.io/hashicorp", type, version, platform), link);
}

let mirrors: string[] | undefined;

/** Finds mirrors and plugin caches in the places where users and machine images usually keep them. */
function localMirrors(): string[] {
  const { TF_PLUGIN_CACHE_DIR: cache, PROVIDER_MIRRORS: chosen } = process.env;
  const usual = ["/opt", "/usr/share", "/usr/local/share", join(homedir(), ".terraform.d"), join(homedir(), ".cache")];
  const places = chosen?.split(":") ?? [...(cache === undefined ? [] : [cache]), ...usual];
  return (mirrors ??= places.flatMap((place) => findMirrors(place, 3)));
}

function findMirrors(folder: string, depth: number): string[] {
  const names = namesIn(folder);
  if (names.includes(terraformProgram().registry)) {
    return [folder];
  }
  return depth === 1 ? [] : names.flatMap((name) => findMirrors(join(folder, name), depth - 1));
}

/** Empty for a file, and for a folder without read permission. */
function namesIn(folder: string): string[] {
  try {
    return readdirSync(folder);
  } catch {
    return [];
  }
}
