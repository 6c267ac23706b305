import { rmSync, writeFileSync } from "fs";
import { join } from "path";
import { withLoginOf } from "../../../cli/commands/mirror/copier";
import { NodeGroup, OperatingSystem, PackageRepository, RepositoryKey, SoftwareMirror } from "../../../lib";
import { deb, missingForVendors, publishApt } from "../../fakes/vendors/repositories";
import { VendorKey } from "../../fakes/vendors/vendor-key";
import { VendorServers } from "../../fakes/vendors/vendor-servers";
import { describeUnless } from "../../support/describe-unless";
import { newCertificate } from "../../support/keys/certificate";
import { plannedVpc } from "../../support/plan/planned-vpc";
import { Project } from "../../support/projects/project";
import { addMachine, APT, fromApt, HOST, KEY_URL, sha256 } from "./vendor-stack";

test.each(["$basearch", "$(ARCH)"])("a restored file gets the login of a repository with %s", (variable) => {
  const repository = `https://me:$&@${HOST}/${variable}`;
  expect(withLoginOf(repository, `https://${HOST}/amd64/a`)).toBe(`https://me:$&@${HOST}/amd64/a`);
  expect(withLoginOf(repository, `https://${HOST}.test/a`)).toBe(`https://${HOST}.test/a`);
});

describeUnless(missingForVendors(), "mirror with an empty bucket", () => {
  const RELEASE = `${APT.uri}/dists/noble/InRelease`;
  let project: Project;
  let servers: VendorServers;
  let key: VendorKey;

  beforeAll(async () => {
    [project, key, servers] = [new Project(), new VendorKey(), new VendorServers(newCertificate([HOST]))];
    Object.assign(project.environment, await servers.start(project.folder));
    writeFileSync(join(project.folder, "aws"), `#!/bin/sh\ncase "$*" in *get-caller-identity*) echo '{"Account": "1"}';; esac\n`);
  });
  afterAll(() => {
    servers.stop();
    [project, key].forEach((each) => each.remove());
  });
  beforeEach(() => {
    rmSync(project.lockFile, { force: true });
    servers.files.set(KEY_URL, key.valid);
    publishApt(servers, APT, key, [deb("mesos", "1.9", { Recommends: "extra" }), deb("extra", "1")]);
  });

  const mesos = (version?: string) => fromApt(key.fingerprint, { name: "mesos", version });
  const sign = (text: string) => servers.files.set(RELEASE, key.gpg(["--clearsign"], text));
  const versions = () => Object.values(project.lock.entries).map((files) => files?.map(({ file }) => file).join());

  async function mirror(...options: string[]): Promise<string> {
    const { status, stdout, stderr } = await project.run("mirror", "s3://software/mesos", ...options);
    return `exit ${status}\n${stdout}${stderr}`;
  }

  test("warns about an unpinned key, and refuses it after its end", async () => {
    const repository = PackageRepository.apt({ ...APT, key: RepositoryKey.fromUrl(KEY_URL) });
    project.synthesize((stack) =>
      addMachine(stack, repository._installOn("Role", OperatingSystem.UBUNTU_24_04, [{ name: "mesos" }])),
    );
    expect(await mirror()).toMatch(/^exit 0[^]*warning: \w{40} is not pinned; verify it/);
    servers.files.set(KEY_URL, key.expired);
    expect(await mirror("--update")).toMatch(/^exit 1[^]*is not pinned, and expired on/);
  });

  test("locks the dependencies of every group, and each group gets only those that it accepts", async () => {
    const groups = (hasMirror: boolean) =>
      project.synthesize((stack) => {
        const { network } = addMachine(stack, mesos());
        const configure = () => ({ ...mesos(), unwantedPackages: ["extra"] });
        new NodeGroup(stack, "Other", { network, size: 1 })._machines.add({ role: { name: "Role", configure } });
        return hasMirror && new SoftwareMirror(stack, "Mirror", { lockFile: project.lockFile });
      });
    groups(false);
    expect(await mirror()).toMatch(/^exit 0/);
    expect(versions()).toEqual(["mesos_1.9.deb,extra_1.deb"]);
    const { machines } = plannedVpc(groups(true));
    expect(machines.map(({ userData }) => userData.includes("extra_1.deb")).sort()).toEqual([false, true]);
  });

  test("accepts an outdated index only with the option", async () => {
    sign(`Valid-Until: Fri, 01 Jan 2021 00:00:00 UTC\n${key.gpg(["--decrypt"], String(servers.files.get(RELEASE)))}`);
    project.synthesize((stack) => addMachine(stack, mesos()));
    expect(await mirror()).toMatch(/^exit 1[^]*valid only until .* --allow-expired-indexes/);
    expect(await mirror("--allow-expired-indexes")).toMatch(/^exit 0/);
  });

  test.each(["gz", "xz"])("completes the run after a corrupt Packages.%s", async (suffix) => {
    const list = "main/binary-amd64/Packages";
    sign(`SHA256:\n ${sha256("")} 0 ${list}\n ${sha256("corrupt")} 7 ${list}.${suffix}\n`);
    servers.files.set(`${APT.uri}/dists/noble/${list}.${suffix}`, "corrupt");
    project.synthesize((stack) => addMachine(stack, mesos()));
    expect(await mirror()).toMatch(/^exit 1[^]*Copied 0 files[^]*1 of 1 failed:\n {2}mesos: cannot decompress/);
  });

  test("reuses the newest locked version that matches", async () => {
    publishApt(servers, APT, key, [deb("mesos", "1.1"), deb("mesos", "1.2")]);
    for (const version of ["1.1", "1.2", "1.*"]) {
      project.synthesize((stack) => addMachine(stack, mesos(version)));
      await mirror();
    }
    expect(versions()).toEqual(["mesos_1.2.deb", "mesos_1.1.deb", "mesos_1.2.deb"]);
  });
});
