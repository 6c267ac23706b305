import { writeFileSync } from "node:fs";
import { join } from "node:path";
import { App } from "cdktf";
import { RECORD_NAME } from "../../../../lib/contracts/stack/record-name";
import { VERSION } from "../../../../lib/contracts/stack/version";
import { versionArguments } from "../../../../lib/record/deployed-version";
import { Synthesized } from "../../../support/cluster";
import { describeWithTerraform } from "../../../support/embedded-aws";
import { savedDirectory } from "../../../support/inputs/user-files";
import { emptyStack, newHosts } from "../../../support/stacks/hosts";
import { accepting } from "../../../support/steps/consent";
import { Terraform } from "../../../support/terraform/terraform";
import { openTofuIn } from "../versions/opentofu-folder";

const NAME = `${RECORD_NAME}_version`;

type Run = (...args: string[]) => Promise<string>;

const TOOLS: Array<[string, (folder: string) => Run]> = [
  [
    "Terraform",
    (folder) => {
      const terraform = new Terraform(folder, { environment: (base = process.env) => base });
      return (command, ...args) => terraform.run(command, ...args);
    },
  ],
  ["OpenTofu", (folder) => openTofuIn(folder)],
];

test("a stack of existing hosts stores the package's version", () => {
  const stack = emptyStack("test", new App({ outdir: savedDirectory({}) }));
  newHosts(stack, [1]);
  expect(Synthesized.of(stack).json.resource.terraform_data[NAME]).toMatchObject(versionArguments(stack, VERSION));
});

describeWithTerraform("the version in the record", () => {
  describe.each(TOOLS)("with %s", (_, toolIn) => {
    function newState() {
      const folder = savedDirectory({});
      const run = toolIn(folder);
      return (version: string, consent: string[] = []) => {
        const resource = { terraform_data: { [NAME]: accepting(consent, () => versionArguments(emptyStack(), version)) } };
        writeFileSync(join(folder, "cdk.tf.json"), JSON.stringify({ resource }));
        return run("apply", "-auto-approve");
      };
    }

    test("allows upgrades, and refuses each kind of downgrade", async () => {
      const deploy = newState();
      for (const version of ["0.7.0", "0.7.1", "0.10.0", "1.2.3"]) {
        await deploy(version);
      }
      expect(await deploy("1.2.3")).toContain("No changes");
      for (const version of ["1.2.2", "1.1.9", "0.10.0"]) {
        await expect(deploy(version)).rejects.toThrow(
          new RegExp(`downgrade the stack from mesos-constructs\\s+1.2.3\\s+to\\s+${version}`),
        );
      }
    });

    test("forgets the later version after a consent", async () => {
      const deploy = newState();
      await deploy("0.8.0");
      await deploy("0.7.0", ["test/downgrade"]);
      expect(await deploy("0.7.0")).toContain("No changes");
    });
  });
});
