import { readdirSync, readFileSync } from "fs";
import { join } from "path";
import { OperatingSystem, PackageRepository, RepositoryKey, TelegrafPackages } from "../../lib";
import { renderCloudConfig } from "../../lib/cloud-init/render";
import { renderScript } from "../../lib/in-place-update/render-script";
import { MachineFragment } from "../../lib/machine/machine-fragment";
import { missingForSandbox, Sandbox } from "../fakes/sandbox";
import { FakeDownloads } from "../fakes/vendors/fake-downloads";
import { packFakeTelegraf } from "../fakes/vendors/fake-telegraf";
import { VendorKey } from "../fakes/vendors/vendor-key";
import { describeUnless } from "../support/describe-unless";
import { machineOf } from "../support/stacks/one-machine";
import { missingTools, output, temporaryFolder } from "../support/tools";

const OS = OperatingSystem.DEBIAN_12;
const KEYRING = "influxdata-archive-keyring";
const LIST = "/etc/apt/sources.list.d/influxdata.list";

describeUnless(
  [...missingForSandbox, ...missingTools("gpg", "gpgv", "apt-ftparchive")],
  "Telegraf, with real apt and dpkg",
  () => {
    const folder = temporaryFolder();
    let fakes: FakeDownloads;
    let key: VendorKey;
    let count = 0;

    beforeAll(() => {
      [fakes, key] = [new FakeDownloads(), new VendorKey()];
      packFakeTelegraf(fakes, {}, "file:/srv ./");
      fakes.package("other", "1", {});
      fakes.file("Packages", output("apt-ftparchive", ["packages", "."], { cwd: fakes.folder }));
      fakes.file("InRelease", key.gpg(["--clearsign"], output("apt-ftparchive", ["release", "."], { cwd: fakes.folder })));
    });
    afterAll(() => [fakes, key].forEach((each) => each.remove()));

    function newMachine(): Sandbox {
      const sandbox = new Sandbox(`${folder}/${count++}`);
      sandbox.run("mkdir", "-p", "/var/lib/apt/lists/partial", "/var/cache/apt/archives/partial", "/var/log/apt");
      sandbox.write("/var/lib/dpkg/status", "");
      sandbox.write("/etc/apt/apt.conf.d/root", 'APT::Sandbox::User "root";\n');
      ["real-keys", "real-packages"].forEach((name) => sandbox.write(`/fake/${name}`, ""));
      readdirSync(fakes.folder).forEach((name) => sandbox.write(`/srv/${name}`, readFileSync(join(fakes.folder, name))));
      return sandbox;
    }

    function machine(changes: MachineFragment = {}, ...more: MachineFragment[]) {
      const repository = PackageRepository.apt({ uri: "file:/srv", suite: "./", key: RepositoryKey.fromText(key.valid) });
      const { program: _, ...telegraf } = TelegrafPackages.repository({ repository })._installOn("Metrics", OS, "amd64");
      return machineOf(OS, { ...telegraf, ...changes, services: [{ name: "telegraf", state: "started" }] }, ...more);
    }

    /** The machine as earlier versions of the library set it up. */
    const released = () => machine({ unwantedPackages: [] });
    const installed = (sandbox: Sandbox) => sandbox.run("dpkg-query", "-W", "-f=${Package} ").stdout.trim().split(" ");
    const aptErrors = (sandbox: Sandbox) => sandbox.run("apt-get", "update").stderr.match(/^E: .*/gm) ?? [];
    const succeeded = { status: 0 };

    test("a new instance leaves out the recommended keyring", () => {
      const sandbox = newMachine();
      expect(sandbox.boot(renderCloudConfig(machine()), "apt-get")).toMatchObject(succeeded);
      expect([installed(sandbox), aptErrors(sandbox)]).toEqual([["telegraf"], []]);
    });

    test("an update repairs an instance before it installs a package, and restarts nothing", () => {
      const sandbox = newMachine();
      expect(sandbox.boot(renderCloudConfig(released()), "apt-get")).toMatchObject(succeeded);
      expect(aptErrors(sandbox)[0]).toContain("Conflicting values set for option Signed-By");
      sandbox.takeLog();
      const script = renderScript(machine({}, { packages: [{ name: "other" }] }));
      expect(sandbox.apply(script)).toMatchObject({ status: 0, stdout: expect.stringContaining(`removed ${KEYRING}`) });
      expect([installed(sandbox), aptErrors(sandbox)]).toEqual([["other", "telegraf"], []]);
      expect(sandbox.takeLog().filter((line) => /^(re)?start /.test(line))).toEqual([]);
      expect(sandbox.apply(script).stdout).toMatch(/^.*nothing to change\n$/);
    });

    test("an existing host keeps the package, and loses only a list that conflicts with the stack's", () => {
      const sandbox = newMachine();
      expect(sandbox.apply(renderScript(released()))).toMatchObject(succeeded);
      const list = sandbox.files.text(LIST);
      expect(sandbox.apply(renderScript(machine()))).toMatchObject({
        status: 0,
        stdout: expect.stringContaining(`renamed ${LIST}`),
      });
      expect([installed(sandbox), aptErrors(sandbox)]).toEqual([[KEYRING, "telegraf"], []]);
      expect(sandbox.files.text(`${LIST}.disabled`)).toBe(list);

      const ofOtherRepository = list.replace("file:/srv", "file:/opt");
      sandbox.write(LIST, ofOtherRepository);
      expect(sandbox.apply(renderScript(machine()))).toMatchObject(succeeded);
      expect(sandbox.files.text(LIST)).toBe(ofOtherRepository);
    });

    test("the first setup of a host disables a conflicting list in apt's newer format", () => {
      const sandbox = newMachine();
      sandbox.write(
        LIST.replace(/list$/, "sources"),
        "Types: deb\nURIs: file:/srv\nSuites: ./\nSigned-By: /etc/influxdata.gpg\n",
      );
      expect(sandbox.apply(renderScript(machine(), { isFirstSetup: true }))).toMatchObject(succeeded);
      expect([installed(sandbox), aptErrors(sandbox)]).toEqual([["telegraf"], []]);
    });
  },
);
