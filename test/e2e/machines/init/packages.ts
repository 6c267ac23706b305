import { cpSync } from "fs";
import { basename, join } from "path";
import { condaPackage } from "../../../../scripts/embedded-aws/conda";
import { FakeDownloads } from "../../../fakes/vendors/fake-downloads";
import { packFakeTelegraf } from "../../../fakes/vendors/fake-telegraf";
import { mesosDebs } from "../../../support/machine/mesos-debs";
import { realTraefikRelease } from "../../../support/real-traefik";

/** Fills a folder for `local up --packages` with the software of a `MesosCluster`. Only Telegraf is a fake, because local alarms never fire. */
export function copyPackages(folder: string): void {
  const downloads = new FakeDownloads();
  packFakeTelegraf(downloads, { "usr/bin/telegraf": "#!/bin/sh\nexec sleep infinity\n" });
  packJava8(downloads);
  realTraefikRelease().forEach((content, url) => downloads.file(basename(url), content));

  const options = { recursive: true, dereference: true };
  cpSync(downloads.folder, folder, options);
  cpSync(mesosDebs(), folder, options);
  cpSync(String(process.env.DCOS_INSTALLER), join(folder, "dcos_generate_config.sh"), options);
  downloads.remove();
}

/** Marathon uses this package of Ubuntu, which Debian lacks. */
function packJava8(downloads: FakeDownloads): void {
  const folder = join(condaPackage("openjdk", "8"), "jre");
  // Debian's ca-certificates-java refuses versions before 8u382.
  downloads.package("openjdk-8-jre-headless", "8u472", { "usr/lib/jvm/java-8-openjdk-amd64": { folder } });
}
