/**
 * Builds the file system that the tests' machines boot from, and the image of their container.
 * Otherwise, the first suites would all wait for the file system, and each of them would build the image.
 */
import { emulatorImage } from "../../cli/commands/local/images";
import { buildPackagesLayer } from "../../test/support/machine/base";
import { engine } from "../../test/support/machine/container";

async function buildImages(): Promise<void> {
  await buildPackagesLayer();
  await emulatorImage(await engine());
}

void buildImages();
