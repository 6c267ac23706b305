import { spawnSync } from "child_process";
import {
  chmodSync,
  cpSync,
  existsSync,
  mkdirSync,
  readdirSync,
  readFileSync,
  realpathSync,
  rmSync,
  symlinkSync,
  writeFileSync,
} from "fs";
import { join } from "path";
import { PROJECT } from "../../scripts/embedded-aws/folders";
import { providerOf } from "../../scripts/embedded-aws/providers";
import { savedDirectory } from "../support/inputs/user-files";
import { pathOf } from "../support/tools";

const PACKAGE = "registry.terraform.io/hashicorp/null/3.2.4/linux_amd64";

const terraform = (version: string, init: string) => `#!/bin/sh
if [ "$1" = version ]; then printf 'Terraform v${version}\\non linux_amd64\\n'; exit; fi
echo registry >> "$CALLS"
${init}
`;
const WITH_REGISTRY = terraform("1.9.0", `mkdir -p "$TF_PLUGIN_CACHE_DIR/${PACKAGE}"`);
const WITHOUT_REGISTRY = terraform("1.9.0", "echo 'Error: Failed to query available provider packages' >&2; exit 1");

/** Like the real program, it writes to the home folder, and refuses a missing configuration file. */
const MICROMAMBA = `#!/bin/sh
[ "$1" = create ] || exit 0
[ -e "\${MAMBARC:-/}" ] || exit 1
while [ $# -gt 1 ]; do
  if [ "$1" = --prefix ]; then prefix=$2; fi
  shift
done
echo "conda-forge $1" >> "$CALLS"
mkdir -p "$prefix/bin" "$prefix/plugins/${PACKAGE}" "$HOME/.conda"
cp "\${0%/*}/conda-terraform" "$prefix/bin/terraform"
`;

/** A clone on a computer that has only these programs, and these files in its home folder. */
function computer(programs: Record<string, string>, homeFiles: Record<string, string> = {}) {
  const [bin, home, clone] = [{ ...programs, "conda-terraform": WITHOUT_REGISTRY }, homeFiles, { calls: "" }].map(savedDirectory);
  readdirSync(bin).forEach((name) => chmodSync(join(bin, name), 0o755));
  ["mkdir", "cp"].forEach((name) => symlinkSync(pathOf(name), join(bin, name)));
  cpSync(join(PROJECT, "scripts/embedded-aws"), join(clone, "scripts/embedded-aws"), { recursive: true });
  symlinkSync(join(PROJECT, "node_modules"), join(clone, "node_modules"));
  const script = `try {
      const { terraformEnvironment } = require("./scripts/embedded-aws/terraform-environment");
      console.log(JSON.stringify(terraformEnvironment([{ type: "null", version: "3.2.4" }])));
    } catch (error) { console.log(JSON.stringify({ error: error.message })); }`;
  const calls = join(clone, "calls");
  const evaluate = (code: string) => {
    const env = { PATH: bin, HOME: home, PROVIDER_MIRRORS: home, CALLS: calls };
    return spawnSync(process.execPath, ["--require", "tsx/cjs", "--eval", code], { cwd: clone, env, encoding: "utf8" }).stdout;
  };
  const setUp = () => {
    const { error, TERRAFORM_BINARY_NAME: command, TF_CLI_CONFIG_FILE: file } = JSON.parse(evaluate(script));
    const mirror = file && /path += "(.*)"/.exec(readFileSync(file, "utf8"))?.[1];
    return { error, command, mirror, calls: readFileSync(calls, "utf8").split("\n").filter(Boolean) };
  };
  return { setUp, evaluate, home, work: join(realpathSync(clone), ".work") };
}

test.each([
  `${PACKAGE}/terraform-provider-null`,
  "registry.terraform.io/hashicorp/null/terraform-provider-null_3.2.4_linux_amd64.zip",
])("prefers the computer's Terraform, and its mirror with %s", (file) => {
  const { setUp, home } = computer({ terraform: WITH_REGISTRY, micromamba: MICROMAMBA }, { [`a/plugins/${file}`]: "" });
  expect(setUp()).toEqual({ command: "terraform", mirror: join(home, "a/plugins"), calls: [] });
});

test.each([PACKAGE.replace("3.2.4", "3.2.40"), PACKAGE.replace("linux", "darwin")])(
  "downloads a provider from the registry once if the mirror has only %s",
  (other) => {
    const { setUp, work } = computer({ terraform: WITH_REGISTRY, micromamba: MICROMAMBA }, { [`${other}/provider`]: "" });
    const expected = { command: "terraform", mirror: expect.stringContaining(work), calls: ["registry"] };
    expect([setUp(), setUp()]).toEqual([expected, expected]);
  },
);

test("installs from conda-forge below the clone if Terraform is too old and the registry fails", () => {
  const { setUp, home, work } = computer({ terraform: terraform("1.4.6", ""), micromamba: MICROMAMBA });
  const { command, mirror, calls } = setUp();
  expect(calls).toEqual([
    expect.stringMatching(/^conda-forge terraform=/),
    "registry",
    "conda-forge terraform-provider-null=3.2.4",
  ]);
  expect([command, realpathSync(join(mirror, PACKAGE))]).toEqual([expect.stringContaining(work), expect.stringContaining(work)]);
  expect(readdirSync(home)).toEqual([]);

  rmSync(join(work, "conda"), { recursive: true });
  expect(existsSync(join(setUp().mirror, PACKAGE))).toBe(true);
});

test.each<[Record<string, string>, RegExp]>([
  [{}, /^Terraform 1\.7\.0 or later is not installed, and micromamba is not installed; .*$/],
  [
    { terraform: WITHOUT_REGISTRY },
    /^the provider hashicorp\/null 3\.2\.4 is in no local mirror, .*Failed to query.*micromamba is not.*$/,
  ],
  [
    {
      terraform: WITHOUT_REGISTRY,
      micromamba:
        '#!/bin/sh\n[ "$1" != create ] || { printf "error    libmamba no network\\ninfo     libmamba end\\n" >&2; exit 1; }',
    },
    /^the provider .* micromamba failed \(no network\); .*$/,
  ],
])("says in one line why nothing is available (%#)", (programs, reason) => {
  expect(computer(programs).setUp().error).toMatch(reason);
});

describe("the version of the AWS provider", () => {
  const [FIVE, SIX] = ["5.100.0", providerOf("@cdktf/provider-aws").version];
  const withVersions = (versions: string[]) => {
    const files = versions.map((version) => [
      `${version}/registry.terraform.io/hashicorp/aws/${version}/linux_amd64/provider`,
      "",
    ]);
    return computer({ terraform: WITHOUT_REGISTRY }, Object.fromEntries(files));
  };

  test.each([
    [[FIVE, SIX], SIX],
    [[FIVE], FIVE],
    [[], SIX],
  ])("on a computer with %j is %s, also in the bindings of an app", (versions, expected) => {
    const { evaluate, work } = withVersions(versions);
    mkdirSync(join(work, "provider-aws-20"), { recursive: true });
    writeFileSync(join(work, "provider-aws-20/package.json"), JSON.stringify({ cdktf: { provider: { version: FIVE } } }));
    const printed = evaluate(`const { awsProvider, fallBackToProvider5 } = require("./scripts/embedded-aws/provider-5");
      fallBackToProvider5();
      const app = 'require("@cdktf/provider-aws/package.json").cdktf.provider.version';
      console.log(awsProvider().version, String(require("child_process").execFileSync(process.execPath, ["--print", app])));`);
    const notice = expected === FIVE ? [`Using the provider hashicorp/aws ${FIVE}, because ${SIX} cannot be installed`] : [];
    expect(printed.trim().split("\n")).toEqual([...notice, `${expected} ${expected}`]);
  });

  test("of an older stack comes from its own mirror", () => {
    const { evaluate, home } = withVersions([FIVE, SIX]);
    const file = evaluate(`const { terraformEnvironment } = require("./scripts/embedded-aws/terraform-environment");
      console.log(terraformEnvironment([{ type: "aws", version: "${SIX}" }]).TF_CLI_CONFIG_FILE);`);
    expect(readFileSync(file.trim(), "utf8").match(/(?<=path += ").*(?=")/g)).toEqual([join(home, SIX), join(home, FIVE)]);
  });
});
