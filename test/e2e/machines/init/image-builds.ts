import { cpSync, mkdirSync, readdirSync, readFileSync, writeFileSync } from "fs";
import { join } from "path";
import { Engine } from "../../../../cli/commands/local/engine";
import { baseImage, DEBIAN, IMAGES } from "../../../../cli/commands/local/images";
import { withFolder } from "../../../../cli/subprocess/subprocess";

const SOURCES = join(__dirname, "images");

type Edit = readonly [before: string, after: string];

/** The mistake in the tag `broken` of each image. */
const MISTAKES: Record<string, Edit> = {
  express: ['require("express")', 'require("expres")'],
  gunicorn: ['route("/")', 'route("/index")'],
  slow: ["time.sleep(180)", 'catalog = b"x" * 2**30'],
  worker: ["time.sleep(15)", 'time.sleep(15)\n    raise ConnectionError("cannot reach the queue")'],
};

/** Fills a folder with `registry.py`, and with the tags `1`, `2`, and `broken` of each image. Only Podman can write this layout. */
export async function buildImages(layout: string): Promise<void> {
  const podman = await Engine.find("podman");
  const build = (tag: string, ...args: string[]) => podman.run("build", ...podman.limits, "--tag", `${IMAGES}:${tag}`, ...args);
  await build("runtimes", `--build-arg=BASE=${await baseImage(podman, DEBIAN)}`, "-f", join(SOURCES, "base.Dockerfile"), SOURCES);

  mkdirSync(layout, { recursive: true });
  for (const [name, mistake] of Object.entries(MISTAKES)) {
    const edits: Record<string, Edit> = { 1: ["", ""], 2: ["release 1", "release 2"], broken: mistake };
    for (const [tag, edit] of Object.entries(edits)) {
      await withFolder(async (folder) => {
        for (const file of readdirSync(join(SOURCES, name))) {
          writeFileSync(join(folder, file), readFileSync(join(SOURCES, name, file), "utf8").replace(...edit));
        }
        await build(`${name}-${tag}`, "--layers=false", folder);
      });
      await podman.run("push", `${IMAGES}:${name}-${tag}`, `oci:${layout}:${name}-${tag}`);
    }
  }

  writeFileSync(join(layout, "latest"), "1");
  cpSync(join(SOURCES, "registry.py"), join(layout, "registry.py"));
}
