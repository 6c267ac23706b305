import { createHash } from "crypto";
import { readFileSync } from "fs";
import { JenkinsPackages } from "../../../../lib";
import { HEALTH_REPORT } from "../../../../lib/jenkins/controller/paths";
import { DCOS_INSTALLER } from "../../../../lib/packages/dcos-installer";
import { publishJenkins, serveFakeVendors } from "../../../fakes/vendors/default-addresses";
import { daemonScript, FakeDownloads } from "../../../fakes/vendors/fake-downloads";
import { fakeInstaller } from "../../../fakes/vendors/fake-installer";
import { VendorKey } from "../../../fakes/vendors/vendor-key";
import { VendorServers } from "../../../fakes/vendors/vendor-servers";
import { realTraefikRelease } from "../../../support/services/real-traefik";

/**
 * Serves software that passes its health checks at the library's default addresses. Traefik 2 is real, and Jenkins only answers. MESOS_DEBS and
 * DCOS_INSTALLER select the real Mesos, Marathon, and Metronome.
 */
export function serveWorkingSoftware(servers: VendorServers, key: VendorKey, fakes: FakeDownloads): void {
  serveFakeVendors(servers, key, fakes);
  const jenkins = daemonScript("answering-jenkins").replace("HEALTH_REPORT", HEALTH_REPORT);
  publishJenkins(servers, key, fakes, JenkinsPackages.stable().version, jenkins);
  realTraefikRelease().forEach((content, url) => servers.files.set(url, content));
  const installer = readFileSync(process.env.DCOS_INSTALLER ?? simulatedInstaller(fakes));
  jest.replaceProperty(DCOS_INSTALLER, "sha1", createHash("sha1").update(installer).digest("hex"));
  servers.files.set(DCOS_INSTALLER.url, installer);
}

function simulatedInstaller({ folder }: FakeDownloads): string {
  const modules = ["applications.py", "election.py", "logback.py", "scheduler.py", "state.py"];
  const marathon = {
    "marathon/bin/marathon": '#!/bin/sh\nkeep_state=yes elect_leader=yes exec "$(dirname "$0")/simulated"\n',
    "marathon/bin/simulated": daemonScript("simulated-marathon/marathon"),
    ...Object.fromEntries(modules.map((name) => [`marathon/bin/${name}`, daemonScript(`simulated-marathon/${name}`)])),
  };
  const metronome = { "bin/metronome": daemonScript("simulated-metronome"), "conf/application.conf": "" };
  return fakeInstaller(folder, { marathon, metronome }).file;
}
