import { checkGenerated } from "../../../cli/commands/check/account-checks";
import type { GeneratedSecret } from "../../../lib/contracts/secrets/secret-list";

const SECRETS = new Map<string, GeneratedSecret>([
  ["/authority", { kind: "authority" }],
  ["/password", { kind: "password" }],
  ["/a/certificate", { kind: "certificate", authority: "/authority", names: ["a"] }],
]);
const CREATE = "deploy to create those of new parts, and run `mesos-constructs create-secrets` for deleted ones";
const RESTORE = "restore /authority-key to sign new certificates";
const ALL = ["/authority", "/authority-key", "/password", "/a/certificate", "/a/private-key"];

test.each([
  [[], { result: "ok", detail: "all 5 exist" }],
  [ALL, { result: "ok", detail: "the first deployment creates them" }],
  [["/authority-key"], { result: "ok", detail: "all exist, except /authority-key, which only new certificates need" }],
  [["/authority", "/authority-key"], { result: "warning", fix: CREATE }],
  [["/authority-key", "/password"], { result: "warning", detail: "1 of 5 do not exist: /password", fix: CREATE }],
  [["/authority-key", "/a/certificate"], { result: "failed", fix: RESTORE }],
  [["/authority-key", "/a/private-key"], { result: "failed", fix: RESTORE }],
])("check judges the missing parameters %j", async (missing: string[], verdict) => {
  expect(await checkGenerated({ missing: async () => missing }, SECRETS)).toMatchObject(verdict);
});
