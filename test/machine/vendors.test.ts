import { readFileSync } from "fs";
import { join } from "path";
import { CENTOS_VAULT, DOWNLOADS, VENDORS } from "../../lib/machine/software/vendors";
import { filesIn } from "../support/manual";

const ROOT = join(__dirname, "../..");
const LIST = "lib/machine/software/vendors.ts";

test("no other file has an address that machines install from", () => {
  const hosts = [
    ...Object.values(VENDORS).flatMap(({ packages, key }) => [packages, key]),
    ...Object.values(DOWNLOADS),
    CENTOS_VAULT,
  ].map((url) => new URL(url).origin);
  const files = [...filesIn("lib"), ...filesIn("cli")].filter((file) => file.endsWith(".ts"));
  const named = files
    .filter((file) => file !== LIST)
    .flatMap((file) => readFileSync(join(ROOT, file), "utf8").split("\n"))
    .filter((line) => !/^\s*(\/?\*|\/\/)/.test(line) && hosts.some((host) => line.includes(host)));
  expect(named).toEqual([]);
});
