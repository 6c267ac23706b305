import { readdirSync, readFileSync } from "fs";
import { join } from "path";
import { withoutMachines } from "../../../../scripts/embedded-aws/embedded-aws";
import { PROJECT } from "../../../../scripts/embedded-aws/folders";
import { mirrorWith, Provider, providerOf } from "../../../../scripts/embedded-aws/providers";
import { missingFor } from "../../../../scripts/embedded-aws/setup-error";
import { deniedCalls } from "../../../iam/deploy-policy";
import { describeWithAws, putParameter } from "../../../support/embedded-aws";
import { savedDirectory } from "../../../support/inputs/user-files";
import { built } from "../../../support/package/build";
import { run } from "../../../support/package/installed-package";
import { platformWithTerrain } from "../../../support/projects/terrain-app";
import { Terraform } from "../../../support/terraform/terraform";
import { printFigure } from "../../machines/figures";
import { PLATFORM_SECRETS } from "../applied-example";
import { destroyUnprotected } from "../unprotected-destroy";

/** conda-forge lags behind the bindings. Without Terraform's registry, its newest provider takes the place of theirs. */
const FROM_CONDA: Provider = { type: "aws", version: "6.46.0" };

describeWithAws("the example platform with CDK Terrain's libraries", (aws) => {
  let project: string;
  let terraform: Terraform;

  beforeAll(async () => {
    const folder = savedDirectory({});
    built("build/index.js");
    await run(PROJECT, "npm", "pack", "--pack-destination", folder);
    project = join(folder, "project");
    const stack = JSON.parse(await platformWithTerrain(project, join(folder, readdirSync(folder)[0])));

    const [wanted, ...others] = ["aws", "null"].map((type) => providerOf(join(project, `node_modules/@cdktf/provider-${type}`)));
    const provider = missingFor(() => mirrorWith(wanted)).length === 0 ? wanted : FROM_CONDA;
    printFigure(`CDK Terrain's bindings require the AWS provider ${wanted.version}, and the test runs ${provider.version}`);
    stack.terraform.required_providers.aws.version = provider.version;

    for (const name of PLATFORM_SECRETS) {
      await putParameter(aws(), name, "secret");
    }
    const environment = (base?: NodeJS.ProcessEnv) => withoutMachines(aws().environment(base));
    terraform = new Terraform(folder, { environment }, undefined, [provider, ...others]);
    terraform.writeJson(stack);
    await terraform.apply();
  }, 2_400_000);

  test("has no package of cdktf under the old names", () => {
    const nameOf = (alias: string) => JSON.parse(readFileSync(join(project, "node_modules", alias, "package.json"), "utf8")).name;
    expect(["cdktf", "@cdktf/provider-aws"].map(nameOf)).toEqual(["cdktn", "@cdktn/provider-aws"]);
  });

  test("creates its machines, and then has an empty plan", async () => {
    // Three voters, six agents, Jenkins, and two for Traefik.
    expect(aws().machines()).toHaveLength(12);
    expect(await terraform.plannedChanges()).toEqual([]);
  });

  test("leaves nothing after a destroy", async () => {
    await destroyUnprotected(terraform, "-refresh=false");
    expect([await terraform.resources(), aws().machines()]).toEqual([[], []]);
  });

  test("has made only calls that the manual's policy allows", async () => {
    expect(await deniedCalls(aws())).toEqual([]);
  });
});
