import { rmSync, writeFileSync } from "fs";
import { join } from "path";
import { runInNewContext } from "vm";
import { MachineDefaults, MachineDefaultsProps, MesosPackages, OperatingSystem } from "../../../lib";
import { VENDORS } from "../../../lib/machine/software/vendors";
import { deb, missingForVendors, publishApt } from "../../fakes/vendors/repositories";
import { VendorKey } from "../../fakes/vendors/vendor-key";
import { VendorServers } from "../../fakes/vendors/vendor-servers";
import { describeUnless } from "../../support/describe-unless";
import { newCertificate } from "../../support/keys/certificate";
import { Project } from "../../support/projects/project";
import { addMachine } from "../software/vendor-stack";

const { clusterd } = VENDORS;
const MOVED = new URL("/2029.asc", clusterd.key).href;

describeUnless(missingForVendors(), "after a vendor has replaced its key", () => {
  let project: Project;
  let servers: VendorServers;
  let old: VendorKey;
  let current: VendorKey;

  beforeAll(async () => {
    [project, old, current] = [new Project(), new VendorKey(), new VendorKey({ signsWithSubkey: true })];
    servers = new VendorServers(newCertificate([clusterd.key, clusterd.packages].map((url) => new URL(url).host)));
    Object.assign(project.environment, await servers.start(project.folder));
    writeFileSync(join(project.folder, "aws"), `#!/bin/sh\ncase "$*" in *get-caller-identity*) echo '{"Account": "1"}';; esac\n`);
    jest.replaceProperty(clusterd, "fingerprint", old.fingerprint);
    const layout = { uri: `${clusterd.packages}/Ubuntu/noble`, suite: "noble" };
    publishApt(servers, layout, current, [deb("aventer-mesos", "1.11.0-0.9.0")]);
  });
  afterAll(() => {
    jest.restoreAllMocks();
    servers.stop();
    [project, old, current].forEach((each) => each.remove());
  });

  const check = async () => (await project.check()).filter((line) => /^failed (key|index|package)/.test(line)).join("\n");

  async function mirror(): Promise<string> {
    rmSync(project.lockFile, { force: true });
    const { status, stdout, stderr } = await project.run("mirror", "s3://software/mesos");
    return status === 0 ? "" : stdout + stderr;
  }

  /** @param printed output whose advice the program follows */
  function synthesize(printed = ""): void {
    const code = /then set (vendorKeys: .*) in MachineDefaults/.exec(printed)?.[1] ?? "";
    project.synthesize((stack) => {
      new MachineDefaults(stack, "Defaults", JSON.parse(runInNewContext(`JSON.stringify({ ${code} })`)) as MachineDefaultsProps);
      addMachine(stack, MesosPackages.clusterd()._installOn("Role", OperatingSystem.UBUNTU_24_04));
    });
  }

  describe.each([
    ["check", check],
    ["mirror", mirror],
  ])("%s", (_, problems) => {
    test.each<[string, () => string]>([
      ["only the new key", () => current.valid],
      ["both keys", () => old.valid + current.valid],
      ["the revoked key and the new one", () => old.valid + old.revocation + current.valid],
    ])("prints the property that repairs the stack if the file has %s", async (_, file) => {
      servers.files.set(clusterd.key, file());
      synthesize();
      const printed = await problems();
      expect(printed).toContain(
        `verify it with its owner, then set vendorKeys: { clusterd: { fingerprints: ["${current.fingerprint}"] } } in MachineDefaults`,
      );
      synthesize(printed);
      expect(await problems()).toBe("");
    });

    test("asks for the address if the file lacks the new key, and keeps that address in later advice", async () => {
      servers.files.set(clusterd.key, old.valid).set(MOVED, current.valid);
      synthesize();
      const printed = await problems();
      expect(printed).toContain('vendorKeys: { clusterd: { url: "ADDRESS", fingerprints: ["FINGERPRINT"] } }');
      synthesize(printed.replace("ADDRESS", MOVED).replace("FINGERPRINT", old.fingerprint));
      synthesize(await problems());
      expect(await problems()).toBe("");
    });

    test("accepts the new key after its end, once it is pinned", async () => {
      servers.files.set(clusterd.key, current.expired);
      synthesize();
      synthesize(await problems());
      expect(await problems()).toBe("");
    });
  });
});
