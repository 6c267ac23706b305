import { MachineFragment } from "../../lib/machine/machine-fragment";
import { PackageRepository, RepositoryKey } from "../../lib/packages";
import { missingForSandbox, Run, Sandbox } from "../fakes/sandbox";
import { OS, scriptOf, service } from "../fakes/sandbox/changed";
import { describeUnless } from "../support/describe-unless";
import { KEY } from "../support/keys/signing-key";
import { inFolder } from "../support/tools";

const URL = "https://mirror.example.com/key.asc";
const PATH = "/etc/apt/keyrings/mirror-example-com.asc";
const EXPIRED = `W: GPG error: https://mirror.example.com noble InRelease: The following signatures were invalid: EXPKEYSIG 63F8CEE149ACA59E Vendor
`;

describeUnless(missingForSandbox, "the signing key of a running machine", () => {
  const withVersion = (version: string): MachineFragment => {
    const repository = PackageRepository.apt({ uri: "https://mirror.example.com", key: RepositoryKey.fromUrl(URL) });
    return { ...repository._installOn("Stack", OS, [{ name: "mesos", version }]), services: [service("mesos-master")] };
  };

  /** Applies a version to a machine that has 1.10.0 and the vendor's old key. */
  function applied(
    version: string,
    fakes: Record<string, string>,
  ): { readonly run: Run; readonly key: string; readonly log: string[] } {
    return inFolder((folder) => {
      const machine = new Sandbox(`${folder}/machine`);
      expect(machine.apply(scriptOf(withVersion("1.10.0-*")))).toMatchObject({ status: 0, stderr: "" });
      machine.takeLog();
      Object.entries(fakes).forEach(([name, content]) => machine.write(`/fake/${name}`, content));
      const run = machine.apply(scriptOf(withVersion(version)));
      return { run, key: machine.files.text(PATH), log: machine.takeLog() };
    });
  }

  test("is downloaded again if packages change", () => {
    const { run, key } = applied("1.11.0-*", { key: KEY });
    expect([run.status, run.stderr, key]).toEqual([0, "", KEY]);
  });

  test("stays if no package changes", () => {
    const { key, log } = applied("1.10.0-*", { key: KEY });
    expect(key).toBe("key\n");
    expect(log.filter((line) => line.startsWith("apt-helper"))).toEqual([]);
  });

  test.each([
    ["nothing answers", ""],
    ["the server answers with a page", "<html></html>\n"],
  ])("stays if %s", (_, answer) => {
    const { run, key } = applied("1.11.0-*", { key: answer });
    expect([run.status, key]).toEqual([0, "key\n"]);
    expect(run.stdout).toContain(`the signing key at ${URL} cannot be fetched; using the copy in ${PATH}`);
  });

  test("is named in the error if it expired and a package cannot be installed", () => {
    const { run } = applied("1.11.0-*", { update: EXPIRED, install: "E: Version '1.11.0-*' for 'mesos' was not found\n" });
    expect(run.status).toBe(1);
    expect(run.stderr).toMatch(
      /EXPKEYSIG 63F8CEE149ACA59E[^]*A signing key has expired; pin its fingerprint, .* check prints\n$/,
    );
  });

  test("is not the reason if the repository lacks a version, and the error lists the available ones", () => {
    const { run } = applied("1.11.0-*", { install: "E: Version '1.11.0-*' for 'mesos' was not found\n" });
    expect(run.stderr).toContain("mesos 1.11.0-* is not installed; available: 1.12.0-2 1.12.0-1 \n");
    expect(run.stderr).not.toContain("expired");
  });
});
