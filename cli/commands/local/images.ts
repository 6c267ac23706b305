import { createHash } from "node:crypto";
import { cpSync, existsSync, readdirSync, readFileSync, statSync, writeFileSync } from "node:fs";
import { join } from "node:path";
import { PROGRAMS } from "../../../lib/bundler/program";
import { Failure } from "../../failure";
import { readSavedText } from "../../saved-file";
import { tryProcess, withFolder } from "../../subprocess/subprocess";
import { withReminders } from "../../terminal/progress";
import { Engine, lastLines } from "./engine";

/** The programs that run in the container, and those that lead Terraform to it. */
export const EMULATOR = join(PROGRAMS, "../emulator");

/** The repository of all images that the command builds. */
export const IMAGES = "localhost/mesos-constructs";

export const REGISTRY_VARIABLE = "MESOS_CONSTRUCTS_REGISTRY";

export const DEBIAN = "debian:12";

/** The names of the variables with the user's proxy. Their values can have a password, so they must not become arguments. */
export const PROXY_VARIABLES = Object.keys(process.env).filter((name) => /^(https?|no)_proxy$/i.test(name));

export function digestOf(...parts: ReadonlyArray<string | Buffer>): string {
  const hash = parts.reduce((all, part) => all.update(part).update("\0"), createHash("sha256"));
  return hash.digest("hex").slice(0, 12);
}

/** The arguments of the engine that start a container for machines. It ends with the command. */
export async function emulatorArguments(
  engine: Engine,
  options: readonly string[],
  command: readonly string[],
): Promise<string[]> {
  const image = await emulatorImage(engine);
  // This is the highest limit of Linux. Docker ignores -1, and all machines would share systemd's limit for one service.
  const isolation = ["--privileged", "--init=false", "--cgroupns=private", "--pids-limit=4194304", ...engine.limits];
  return ["run", ...isolation, ...options, image, "bash", "/emulator/machines/start.sh", ...command];
}

/** The image of the container that runs the machines and the emulated AWS. */
export function emulatorImage(engine: Engine): Promise<string> {
  const files = readdirSync(EMULATOR, { recursive: true, encoding: "utf8" })
    .filter((path) => !/^bin|__pycache__/.test(path) && statSync(join(EMULATOR, path)).isFile())
    .sort();
  return build(engine, "emulator", DEBIAN, files);
}

/**
 * An image with the root file system of machines.
 *
 * @param base such as `ubuntu:24.04`
 * @param packages what it has before the first boot
 */
export function machineImage(engine: Engine, base: string, packages: readonly string[] = []): Promise<string> {
  const files = ["images/machine.Dockerfile", "images/prepare-machine.sh"];
  return build(engine, "machine", base, files, ["--build-arg", `PACKAGES=${packages.join(" ")}`]);
}

/** The tag has a digest of the sources, so only a change builds an image again. */
async function build(engine: Engine, kind: string, base: string, files: string[], options: string[] = []): Promise<string> {
  const extra = new Set([process.env.SSL_CERT_FILE, process.env.NODE_EXTRA_CA_CERTS]);
  const authorities = [...extra].map((file) => (file && existsSync(file) ? `${readSavedText(file)}\n` : "")).join("");
  const sources = files.map((path) => readFileSync(join(EMULATOR, path)));
  const image = `${IMAGES}:${kind}-${digestOf(base, authorities, ...options, ...sources)}`;
  if (!(await exists(engine, image))) {
    await withReminders(`building the ${kind} image from ${base}, which takes a few minutes once`, () =>
      withFolder(async (folder) => {
        const from = [
          "--build-arg",
          `BASE=${await baseImage(engine, base)}`,
          ...PROXY_VARIABLES.map((name) => `--build-arg=${name}`),
        ];
        files.forEach((path) => cpSync(join(EMULATOR, path), join(folder, path)));
        writeFileSync(join(folder, "authorities.pem"), authorities);
        const recipe = join(folder, `images/${kind}.Dockerfile`);
        await engine.run("build", "--force-rm", ...engine.limits, ...from, ...options, "--tag", image, "--file", recipe, folder);
      }),
    );
  }
  return image;
}

/** Pulls an image unless the engine has it. Without a registry, mmdebstrap can create Debian from its packages. */
export async function baseImage(engine: Engine, base: string): Promise<string> {
  const image = base.includes("/") ? base : `${process.env[REGISTRY_VARIABLE] ?? "docker.io/library"}/${base}`;
  const bootstrapped = `${IMAGES}:debian-12`;
  for (const name of [image, base, ...(base === DEBIAN ? [bootstrapped] : [])]) {
    if (await exists(engine, name)) {
      return name;
    }
  }
  const { status, stderr } = await engine.try("pull", image);
  if (status === 0) {
    return image;
  }
  return withFolder(async (folder) => {
    const archive = join(folder, "debian.tar");
    const words = ["--variant=minbase", "--dpkgopt=force-unsafe-io", "bookworm", archive];
    const created = base === DEBIAN ? await tryProcess("mmdebstrap", () => words).catch(() => undefined) : undefined;
    if (created?.status !== 0) {
      throw new Failure(
        `cannot pull the image ${image} (${lastLines(stderr, 1)})`,
        `set ${REGISTRY_VARIABLE} to a registry with a copy, or ${base === DEBIAN ? "install mmdebstrap" : "name a different one with --image"}`,
      );
    }
    await engine.run("import", archive, bootstrapped);
    return bootstrapped;
  });
}

async function exists(engine: Engine, image: string): Promise<boolean> {
  return (await engine.try("image", "inspect", image)).status === 0;
}
