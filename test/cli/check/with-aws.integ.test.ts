import { existsSync, readFileSync, renameSync, rmSync, writeFileSync } from "fs";
import { join } from "path";
import { AwsProvider } from "@cdktf/provider-aws/lib/provider";
import { SsmParameter } from "@cdktf/provider-aws/lib/ssm-parameter";
import { TerraformStack } from "cdktf";
import { ClusterSecurity, MesosAgentPool, MesosMasters, Secret, SoftwareMirror, ZooKeeperEnsemble } from "../../../lib";
import { MachineFragment } from "../../../lib/machine/machine-fragment";
import { DCOS_INSTALLER, DcosInstaller } from "../../../lib/packages/dcos-installer";
import { EmbeddedAws } from "../../../scripts/embedded-aws/embedded-aws";
import { fakeInstaller } from "../../fakes/vendors/fake-installer";
import { deb, missingForVendors, publishApt, publishYum, rpm } from "../../fakes/vendors/repositories";
import { VendorKey } from "../../fakes/vendors/vendor-key";
import { VendorServers } from "../../fakes/vendors/vendor-servers";
import { newNetwork } from "../../support/cluster";
import { describeUnless } from "../../support/describe-unless";
import { putParameter } from "../../support/embedded-aws";
import { newCertificate } from "../../support/keys/certificate";
import { Project } from "../../support/projects/project";
import {
  addMachine,
  addScalingMachines,
  APT,
  download,
  fromApt,
  fromYum,
  HOST,
  KEY_URL,
  sha256,
  YUM,
} from "../software/vendor-stack";

const TOOL = `https://${HOST}/v1.2.3/tool`;

/** Keeps the bucket in a folder, and has one parameter in one region. The real AWS CLI takes a second to start, so only the tests of AWS's answers use it. */
const FAKE_AWS = String.raw`#!/bin/sh
for word; do case $word in --prefix=*) prefix=${"$"}{word#*=} ;; esac; from=$to; to=$word; done
mkdir -p "$HOME/bucket" && cd "$HOME" || exit
case "$*" in
  s3api*) echo "[$(cd bucket/software 2> /dev/null && find "$prefix" -type f 2> /dev/null | sed 's/.*/"&"/' | paste -sd,)]" ;;
  *--exclude*) for word; do case $word in s3://*) folder=$word ;; /*) target=$word ;; esac; done; cp -R "bucket/${"$"}{folder#s3://}." "$target" ;;
  "s3 cp"*) [ ! -e "$HOME/offline" ] && mkdir -p "bucket/${"$"}{to#s3://}" && cp -R "$from/." "bucket/${"$"}{to#s3://}" ;;
  ssm*eu-west-1*) echo '{"Parameters": [{"Name": "/c/tls/authority"}]}' ;;
  ssm*) echo '{"Parameters": []}' ;;
  *) exec "$HOME/empty-account" "$@" ;;
esac
`;

describeUnless(missingForVendors(), "with a bucket", () => {
  let aws: EmbeddedAws;
  let project: Project;
  let servers: VendorServers;
  let key: VendorKey;
  let count = 0;
  let location: string;

  beforeAll(async () => {
    [aws, project, key] = [await EmbeddedAws.start(), new Project(), new VendorKey()];
    servers = new VendorServers(newCertificate([HOST]));
    Object.assign(project.environment, await servers.start(project.folder));
    renameSync(join(project.folder, "aws"), join(project.folder, "empty-account"));
    project.useAws(aws);
    project.aws("s3", "mb", "s3://software");
  });
  afterAll(async () => {
    servers.stop();
    [project, key].forEach((each) => each.remove());
    await aws.stop();
  });
  beforeEach(() => {
    writeFileSync(join(project.folder, "aws"), FAKE_AWS);
    location = `s3://software/${++count}/mesos`;
    [project.lockFile, join(project.folder, "cdktf.out")].forEach((path) => rmSync(path, { recursive: true, force: true }));
    servers.files.clear();
    servers.files.set(KEY_URL, key.valid).set(TOOL, "a tool");
    publishApt(servers, APT, key, [deb("mesos", "1.9.0")]);
  });
  afterEach(() => jest.restoreAllMocks());

  const machine = (...fragments: MachineFragment[]) => project.synthesize((stack) => addMachine(stack, ...fragments));
  const mirrored = (...fragments: MachineFragment[]) =>
    project.synthesize((stack) => [
      new SoftwareMirror(stack, "Mirror", { lockFile: project.lockFile }),
      addMachine(stack, ...fragments),
    ]);
  const mesos = () => fromApt(key.fingerprint, { name: "mesos" });
  const tool = { downloads: [download(TOOL, "a tool")] };
  const locked = () => Object.values(project.lock.entries).flatMap((files = []) => files);
  const versions = () => locked().map(({ name, version }) => `${name} ${version}`);

  async function mirror(...options: string[]): Promise<string> {
    servers.requests.length = 0;
    const { status, stdout, stderr } = await project.run("mirror", location, ...options);
    return `exit ${status}\n${stdout}${stderr}`;
  }

  test("mirror and check cover the software of a pool with scaling", async () => {
    project.synthesize((stack) => addScalingMachines(stack, tool));
    expect(await mirror()).toMatch(/^exit 0\n[^]*tool: added tool 1.2.3/);
    project.synthesize((stack) => [
      new SoftwareMirror(stack, "Mirror", { lockFile: project.lockFile }),
      addScalingMachines(stack, tool),
    ]);
    expect((await project.check()).filter((line) => / (mirror tool|launch)/.test(line))).toEqual([
      "ok mirror tool: tool",
      expect.stringMatching(/^not tried launch mesos\/Workers: every launch needs /),
    ]);
  });

  test("mirror copies packages with their dependencies, and changes them only with --update", async () => {
    const fields = { Depends: "libc6, missing | helper (<< 3), virtual", Recommends: "extra, zookeeper", Suggests: "other" };
    const others = [deb("helper", "2"), deb("helper", "3"), deb("real", "1", { Provides: "virtual", Depends: "deep" })];
    const simple = ["deep", "extra", "zookeeper", "other"].map((name) => deb(name, "1"));
    publishApt(servers, APT, key, [deb("mesos", "1:1.9.0+b~1", fields), ...others, ...simple]);
    machine(mesos(), tool, { unwantedPackages: ["zookeeper"] });
    expect(await mirror()).toMatch(
      /^exit 0\nUsing account 123456789012.\n\[1\/2\] mesos: added .*\n\[2\/2\] tool: added tool 1.2.3\nCopied 6 files[^]*SoftwareMirror/,
    );
    expect(versions()).toEqual(["tool 1.2.3", "mesos 1:1.9.0+b~1", "helper 2", "real 1", "extra 1", "deep 1"]);
    const file = { sha256: sha256(servers.files.get(`${APT.uri}/pool/helper_2.deb`)), file: "helper_2.deb" };
    expect(locked()[2]).toEqual({
      ...file,
      name: "helper",
      version: "2",
      origin: `${APT.uri}/pool/helper_2.deb`,
      signedBy: key.fingerprint,
    });

    publishApt(servers, APT, key, [deb("mesos", "1:1.10.0", { Depends: "helper" }), deb("helper", "2")]);
    const before = readFileSync(project.lockFile, "utf8");
    expect(await mirror()).toContain("Copied 0 files");
    expect([readFileSync(project.lockFile, "utf8"), servers.requests]).toEqual([before, []]);

    expect(await mirror("--update")).toMatch(
      /mesos: changed mesos from 1:1.9.0\+b~1 to 1:1.10.0, removed real 1, [^]*Copied 1 file /,
    );
    expect(versions()).toEqual(["tool 1.2.3", "mesos 1:1.10.0", "helper 2"]);
    expect(servers.requests.filter((url) => /deb$|tool$/.test(url))).toEqual([`${APT.uri}/pool/mesos_1.10.0.deb`]);
    expect(existsSync(join(project.folder, "cdktf.out/mesos-constructs/mirror"))).toBe(false);

    machine(fromApt(key.fingerprint, { name: "mesos", version: "1:1.10*" }));
    expect([await mirror(), servers.requests]).toEqual([expect.stringContaining("mesos 1:1.10*: unchanged"), []]);
  });

  test("mirror accepts an expired key, but never a revoked one, or a wrong signature or file", async () => {
    const stranger = new VendorKey();
    machine(mesos(), { downloads: [download(TOOL, "the original")] });
    servers.files.set(KEY_URL, key.revoked(key.expired));
    expect(await mirror()).toMatch(/^exit 1[^]*is revoked; .*\n.*tool has changed/);

    servers.files.set(KEY_URL, key.expired + stranger.valid);
    publishApt(servers, APT, stranger, [deb("mesos", "1.9.0")]);
    stranger.remove();
    expect(await mirror()).toMatch(/^exit 1[^]*Copied 0 files[^]*must be signed by an unrevoked key/);
    expect(versions()).toEqual([]);

    publishApt(servers, APT, key, [deb("mesos", "1.9.0")]);
    expect(await mirror()).toMatch(/^exit 1[^]*Copied 1 file [^]*1 of 2 failed[^]* has everything else/);
    expect(versions()).toEqual(["mesos 1.9.0"]);
  });

  test("both commands reject a vendor's package without a repository, and warn about a former key", async () => {
    publishApt(servers, APT, key, [deb("mesos", "1"), deb("plugin", "1")]);
    machine(mesos(), { packages: [{ name: "plugin" }, { name: "jq" }] });
    expect(await mirror()).toMatch(/^exit 1[^]* has plugin, which .*; set `repository`/);
    mirrored(fromApt("A".repeat(40), { name: "mesos" }), { packages: [{ name: "plugin" }] });
    const former = `signed by ${key.fingerprint}, which is not among the pinned keys; .* --update`;
    expect(await mirror()).toMatch(new RegExp(`^exit 0[^]*${former}\nwarning: cannot look for plugin`));
    expect(await project.problems()).toEqual([
      expect.stringMatching(`^warning mirror mesos: .*${former}`),
      expect.stringMatching(/^warning package .*: plugin could come from a vendor/),
    ]);
  });

  test("mirror writes no lock file if the upload fails, and says so", async () => {
    machine(tool);
    writeFileSync(join(project.folder, "offline"), "");
    const output = await mirror().finally(() => rmSync(join(project.folder, "offline")));
    expect(output).toMatch(/^exit 1[^]*aws s3 cp exited with 1.*\n.* is unchanged, so machines install the same software/);
    expect([output.includes("Copied"), existsSync(project.lockFile)]).toEqual([false, false]);
  });

  test("mirror rejects a different account", async () => {
    machine(tool);
    expect(await mirror("--account", "111111111111")).toMatch(/^exit 1[^]*uses the account 123456789012, but .* 111111111111/);
  });

  test("mirror verifies each .rpm package", async () => {
    machine(fromYum(key.fingerprint, { name: "mesos" }, "helper"));
    const own = rpm("mesos", "1.1.0", { key, requires: "helper, hidden" });
    publishYum(servers, YUM, [own, rpm("helper", "2")]);
    expect(await mirror()).toMatch(/^exit 1[^]*helper 2-1 has no signature/);
    publishYum(servers, YUM, [own, rpm("helper", "2", { key }), rpm("hidden", "1")]);
    expect(await mirror()).toMatch(/^exit 0/);
    expect(versions()).toEqual(["mesos 1.1.0-1", "helper 2-1"]);
  });

  test("mirror resumes the installer, and takes only the needed packages out of it", async () => {
    const [installer, url] = [fakeInstaller(project.folder), `https://${HOST}/installer.sh`];
    const bytes = readFileSync(installer.file);
    jest.replaceProperty(DCOS_INSTALLER, "sha1", installer.sha1);
    const source = new DcosInstaller("Marathon", url);
    machine(source.marathon("/opt/marathon"), source.metronome("/opt/metronome"), tool);
    servers.files.set(url, bytes);
    servers.interrupted.add(url);
    expect(await mirror()).toMatch(/^exit 1[^]*Copied 1 file [^]*cannot download/);
    servers.interrupted.clear();
    expect(await mirror()).toMatch(/^exit 0[^]*Copied 2 files/);
    expect(servers.requests).toEqual([`${url} bytes=${Math.floor(bytes.length / 2)}-`]);
    expect(locked().map(({ file }) => file.replace(/--\w{40}/, ""))).toEqual(["tool", "marathon.tar.xz", "metronome.tar.xz"]);
  });

  test("mirror adds what a failed synthesis lacks, and check then tries only the bucket", async () => {
    project.useAws(aws);
    expect(() => mirrored(mesos())).toThrow("does not exist; run `npx --no-install mesos-constructs mirror s3://BUCKET/PREFIX`");
    expect(await mirror()).toMatch(/^exit 0/);
    mirrored(mesos());
    expect(() => mirrored(mesos(), tool)).toThrow(`lacks tool; run \`npx --no-install mesos-constructs mirror ${location}\``);
    expect(await mirror()).toContain("Copied 1 file ");
    mirrored(mesos(), tool);

    const [toolUrl, mesosUrl] = locked().map((file) => `${location}/${file.sha256}/${file.file}`);
    project.aws("s3", "cp", project.lockFile, toolUrl);
    project.aws("s3", "rm", mesosUrl);
    servers.requests.length = 0;
    expect(await project.problems()).toEqual([
      expect.stringContaining(`failed mirror mesos: ${mesosUrl} does not exist; run`),
      expect.stringContaining(`failed mirror tool: ${toolUrl} has changed;`),
    ]);
    expect(servers.requests).toEqual([]);
    expect(await mirror()).toContain("mesos: restored");

    // The stacks of the failed synthesis are older now.
    machine(mesos());
    expect(await mirror()).toContain("[1/1] mesos: unchanged");
  });

  test("mirror names the fix for a wrong location", async () => {
    project.useAws(aws);
    machine(tool);
    const error = async (target: string) => (await project.run("mirror", target)).stderr;
    expect(await error("s3://software/*")).toContain("the location must be an s3 URL");
    expect(await error("s3://no-bucket/mesos/")).toContain("create the bucket with `aws s3 mb`");
    writeFileSync(project.lockFile, JSON.stringify({ version: 1, location, entries: {} }));
    expect(await error("s3://software/new")).toContain(`aws s3 sync ${location} s3://software/new`);
  });

  test("check names the account, missing secrets, and the user's objects in S3", async () => {
    project.useAws(aws);
    await putParameter(aws, "/present", "hunter2");
    writeFileSync(join(project.folder, "own"), "own");
    project.aws("s3", "cp", "own", "s3://software/own");
    const arn = "arn:aws:secretsmanager:us-east-1:123456789012:secret:gone-abcdef";
    const secrets = [
      ...["/present", "/missing", "/in-stack"].map((name) => Secret.fromParameter(name)),
      Secret.fromSecretsManager(arn),
    ];
    project.synthesize((stack: TerraformStack) => {
      const content = secrets.map(({ _reference: secret }) => ({ secret }));
      addMachine(stack, {
        secretFiles: [{ path: "/etc/secret", mode: "0400", owner: "root", content, before: [] }],
        downloads: [download("s3://software/own", "own")],
      });
      new SsmParameter(stack, "Parameter", { name: "/in-stack", type: "String", value: "x" });
    });
    expect((await project.check()).filter((line) => !/Ubuntu|^ok (tool|quota) /.test(line))).toEqual([
      "ok account mesos: account 123456789012, eu-west-1",
      "ok secret /present: exists",
      expect.stringMatching(/^ok download own: .* not with the machines' role/),
      "not tried secret /in-stack: the stack creates it",
      "failed secret /missing: does not exist; create it with `aws ssm put-parameter --type SecureString`",
      expect.stringMatching(`^failed secret ${arn}: .*; create it, or correct its name`),
    ]);
  });

  test("check looks for the parameters of each hardened cluster with its own provider", async () => {
    project.synthesize((stack) => {
      const virginia = new AwsProvider(stack, "Virginia", { alias: "virginia", region: "us-east-1" });
      for (const [id, props] of Object.entries({ Eu: {}, Us: { provider: virginia, availabilityZones: ["us-east-1a"] } })) {
        const zooKeeper = new ZooKeeperEnsemble(stack, `${id}Zk`, { network: newNetwork(stack, props, id), size: 1 });
        const security = ClusterSecurity.closed({ parameters: "/c" });
        const masters = new MesosMasters(stack, `${id}Masters`, { zooKeeper, size: 1, security });
        new MesosAgentPool(stack, `${id}Agents`, { masters, size: 1 });
      }
    });
    expect((await project.check()).filter((line) => /^\w+ (secret|account) /.test(line))).toEqual([
      "ok account mesos: account 123456789012, eu-west-1",
      "ok account mesos (virginia): account 123456789012, us-east-1",
      "ok secret generated parameters of mesos (virginia): the first deployment creates them",
      expect.stringMatching(
        /^failed secret generated parameters of mesos: 13 of 15 do not exist: .*; restore \/c\/tls\/authority-key to sign/,
      ),
    ]);
  });
});
