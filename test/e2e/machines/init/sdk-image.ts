import { execFileSync } from "child_process";
import { cpSync, mkdirSync } from "fs";
import { join } from "path";
import { Engine } from "../../../../cli/commands/local/engine";
import { baseImage, DEBIAN, IMAGES } from "../../../../cli/commands/local/images";
import { withFolder } from "../../../../cli/subprocess/subprocess";

const IMAGE = `${IMAGES}:sdks`;

const NPM_PACKAGES = ["@aws-sdk/client-s3@3.1203.0", "@aws-sdk/client-sts@3.1203.0"];

/** Writes one image with both SDKs and the compiled `ask-credentials` into an OCI layout, as `sdks:python` and `sdks:node`. */
export async function buildSdkImage(layout: string): Promise<void> {
  const podman = await Engine.find("podman");
  const options = [`--build-arg=BASE=${await baseImage(podman, DEBIAN)}`, "-f", join(__dirname, "images/sdks.Dockerfile")];

  await withFolder(async (folder) => {
    // The computer's own clients know its registries and proxies.
    execFileSync("npm", ["install", "--no-audit", "--prefix", folder, ...NPM_PACKAGES]);
    execFileSync("pip3", [
      "install",
      "--quiet",
      "--no-compile",
      "--no-warn-conflicts",
      "--target",
      join(folder, "python"),
      "boto3",
    ]);
    // Debian's Node.js is too old for the SDK.
    cpSync(process.execPath, join(folder, "bin/node"));
    execFileSync("cc", ["-static", "-o", join(folder, "bin/ask-credentials"), join(__dirname, "images/ask-credentials.c")]);
    await podman.run("build", ...podman.limits, "--tag", IMAGE, ...options, folder);
  });

  mkdirSync(layout, { recursive: true });
  for (const tag of ["python", "node"]) {
    await podman.run("push", IMAGE, `oci:${layout}:sdks:${tag}`);
  }
}
