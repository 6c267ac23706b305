import { ModuleKind } from "typescript";
import { read } from "../manual";
import { ConsumerApp } from "../package/installed-package";

/** Synthesizes the example `platform` in a new folder, with CDK Terrain's libraries as docs/upgrading.md installs them. Returns its JSON. */
export async function platformWithTerrain(folder: string, tarball: string): Promise<string> {
  const [, manifest] = /```json\n([^`]*"dependencies"[^`]*)/.exec(read("docs/upgrading.md")) ?? [];
  const source = read("examples/platform/stack.ts").replace("../../lib", "mesos-constructs");
  const main = 'const app = new (require("cdktf").App)(); new Platform(app, "platform"); app.synth();';
  const app = new ConsumerApp(folder, `${source}${main}`, manifest);
  await app.install(tarball);
  await app.synthesize(ModuleKind.CommonJS);
  return app.stack;
}
