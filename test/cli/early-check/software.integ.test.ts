import { deb, missingForVendors, publishApt } from "../../fakes/vendors/repositories";
import { describeUnless } from "../../support/describe-unless";
import { APT, KEY_URL } from "../software/vendor-stack";
import {
  TOOL,
  aws,
  error,
  revoke,
  key,
  machine,
  mesos,
  pathWith,
  proxy,
  quota,
  refusing,
  servers,
  setUpVendors,
  step,
  stranger,
  tool,
} from "./step";

describeUnless(missingForVendors(), "the early check", () => {
  setUpVendors();

  test("passes with one line, and asks only for the first byte of each package and download", async () => {
    machine(mesos(), tool());
    expect(await step()).toBe("continues\nmesos-constructs: the early check of mesos found no fault in its 6 checks\n");
    expect(servers.requests.filter((each) => /\.deb|tool/.test(each)).sort()).toEqual([
      `${APT.uri}/pool/helper_2.deb bytes=0-0`,
      `${APT.uri}/pool/mesos_1.11.0.deb bytes=0-0`,
      `${TOOL} bytes=0-0`,
    ]);
  });

  test("passes although a pinned key has expired", async () => {
    machine(mesos());
    servers.files.set(KEY_URL, key.expired);
    expect(await step()).toBe("continues\nmesos-constructs: the early check of mesos found no fault in its 5 checks\n");
  });

  test("stops for a key that is expired and revoked, with the fix and both switches", async () => {
    machine(mesos());
    revoke();
    expect((await step()).split("\n")).toEqual([
      "stops",
      "",
      "Not checked:",
      `  - index ${APT.uri} noble main amd64: it needs the key`,
      "  - package mesos: it needs the index",
      "",
      "mesos-constructs: the early check of mesos found 1 fault:",
      `  - key ${KEY_URL}: the key ${key.fingerprint} is revoked`,
      "    Fix: ask the repository's owner for its current key, then set " +
        '"ADDRESS" and { fingerprints: ["FINGERPRINT"] } in RepositoryKey.fromUrl()',
      "",
      "The deployment has stopped before it created a machine, a volume, or a gateway. Apply each fix, and deploy again.",
      "  To see all checks, run `npx --no-install mesos-constructs check`.",
      "  To deploy without the early check, set MESOS_CONSTRUCTS_EARLY_CHECK=off for one run,",
      '  or add "mesos-constructs:earlyCheck": false to the context in cdktf.json.',
      "",
    ]);
  });

  test.each<[string, () => unknown, RegExp]>([
    ["a replaced key", () => servers.files.set(KEY_URL, stranger.valid), /- key .*: the fingerprint of .* must be/],
    ["a revoked key", () => servers.files.set(KEY_URL, key.valid + key.revocation), /- key .* is revoked/],
    ["a missing key", () => servers.files.delete(KEY_URL), /- key .* HTTP 404/],
    [
      "an index of a different signer",
      () => publishApt(servers, APT, stranger, [deb("mesos", "1")]),
      /- index .* must be signed by/,
    ],
    [
      "a missing index",
      () => servers.files.delete(`${APT.uri}/dists/noble/InRelease`),
      /- index .*InRelease answers with HTTP 404/,
    ],
    ["a missing version", () => machine(mesos({ version: "1.9*" })), /lacks version 1.9\*, and has 1.11.0\n +Fix: set `version`/],
    ["a missing package", () => machine(mesos({ name: "other" })), /has no package other/],
    ["a missing dependency", () => servers.files.delete(`${APT.uri}/pool/helper_2.deb`), /helper_2.deb answers with HTTP 404/],
    ["a missing download", () => servers.files.delete(TOOL), /- download tool-1.2: .* HTTP 404\n +Fix: correct the address/],
    ["a missing download with a token", () => machine(tool(`${TOOL}?token=a`)), /tool-1.2 answers with HTTP 404/],
    [
      "a low quota of vCPUs",
      () => aws(`*L-0263D0A3*) echo '{"Quota": {"Value": 5}}'`, quota(1)),
      /need 2, and the quota is 1\n +Fix: .* --desired-value 2 /,
    ],
    ["a missing object", () => machine(tool("s3://own/tool")), /s3:\/\/own\/tool does not exist\n +Fix: upload it/],
  ])("stops for %s", async (_, prepare, expected) => {
    machine(mesos(), tool());
    prepare();
    const text = await step();
    expect(text).toMatch(/^stops\n[^]*found 1 fault:/);
    expect(text.replace(/^[^]*found 1 fault:/, "")).toMatch(expected);
  });

  test.each<[string, () => unknown, RegExp]>([
    ["a server's error", () => servers.statuses.set(TOOL, 501), /HTTP 501/],
    ["a refused download", () => servers.statuses.set(TOOL, 403), /HTTP 403/],
    ["a login page in place of the key", () => servers.files.set(KEY_URL, "<html>"), /is not an OpenPGP key/],
    ["a login page in place of the index", () => servers.files.set(`${APT.uri}/dists/noble/InRelease`, "<html>"), /no signature/],
    [
      "a refused alternative of a missing index",
      () => servers.statuses.set(`${APT.uri}/dists/noble/InRelease`, 404).set(`${APT.uri}/dists/noble/Release`, 403),
      /- index /,
    ],
    ["a proxy that refuses", () => proxy(403), /cannot download/],
    ["a proxy that wants a login", () => proxy(407), /cannot download/],
    ["a proxy that knows no such host", () => proxy(404), /cannot download/],
    ["a refused connection", () => proxy(403).finally(() => refusing?.close()), /cannot download/],
    ["an unknown certificate", async () => ({ CURL_CA_BUNDLE: undefined }), /certificate/],
    ["a computer without gpg", async () => ({ PATH: pathWith("node", "aws", "curl") }), /gpg is not in the PATH/],
    ["a computer without curl", async () => ({ PATH: pathWith("node", "aws", "gpg") }), /curl is not in the PATH/],
    ["expired credentials", () => aws(error("get-caller-identity", "ExpiredToken")), /- account mesos: .*ExpiredToken/],
    ["a denied quota", () => aws(error("service-quotas", "AccessDeniedException")), /quota .*AccessDenied/],
    [
      "a low default in place of the account's quota",
      () => aws(error("get-service-quota", "NoSuchResourceException"), `*default-service-quota*) echo '{"Quota": {"Value": 1}}'`),
      /the quota is 1/,
    ],
    ["a denied bucket", () => [aws(error("list-objects", "AccessDenied")), machine(tool("s3://own/tool"))], /AccessDenied/],
  ])("continues after %s, and says what it has not checked", async (_, prepare, expected) => {
    machine(mesos(), tool());
    const result = prepare();
    const text = await step({}, result instanceof Promise ? await result : {});
    expect(text).toMatch(
      /^continues\nNot checked:\n[^]*could not run \d of its \d checks, and the deployment continues without them\n$/,
    );
    expect(text).toMatch(expected);
  });

  test("gives up on silent servers within 30 seconds, and still stops for what it has found", async () => {
    machine(mesos(), tool());
    aws(quota(1));
    const start = Date.now();
    expect(await step({}, await proxy())).toMatch(/^stops\n\nNot checked:\n[^]*no answer within 24 seconds[^]*the quota is 1/);
    expect(Date.now() - start).toBeLessThan(30_000);
  });

  test.each<[string, () => NodeJS.ProcessEnv, string | undefined, string]>([
    ["it is off", () => ({ MESOS_CONSTRUCTS_EARLY_CHECK: "off" }), undefined, "MESOS_CONSTRUCTS_EARLY_CHECK is off"],
    ["Node.js is missing", () => ({ PATH: pathWith() }), undefined, "Node.js is not in the PATH"],
    ["its program is missing", () => ({ CHECK_FILE: "gone" }), undefined, "the stack's folder lacks gone"],
    ["its program throws", () => ({}), "throw 1", "its program exited with 1"],
    ["its program is killed", () => ({}), "process.kill(process.pid, 9)", "its program exited with 137"],
    ["its input is damaged", () => ({ EARLY_CHECK_INPUT: "{" }), undefined, "its program exited with 1"],
  ])("continues if %s", async (_, variables, script, reason) => {
    machine(mesos());
    revoke();
    const text = await step({}, variables(), script);
    expect(text).toMatch(/^continues\n/);
    expect(text).toContain(`has not checked the software, the secrets, or the quota, because ${reason}`);
  });
});
