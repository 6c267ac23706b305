import { cpSync, existsSync } from "fs";
import { join } from "path";
import { secretsFile } from "../../../../lib/frameworks/framework-role";
import { certificateFile } from "../../../../lib/frameworks/java-keystore";
import { shellQuote } from "../../../../lib/machine/files/formats";
import { HTTP_CREDENTIALS } from "../../../../lib/marathon/marathon-model";
import { NewProject } from "../init/new-project";
import { buildSdkImage } from "../init/sdk-image";

export const REPOSITORY = "123456789012.dkr.ecr.eu-west-1.amazonaws.com/sdks";

/** A team tries this machine first. */
export const FIRST_MASTER = "teams-master-1";
export const LAST_MASTER = "teams-master-3";

export const AGENT = "teams-agents-0001";

/** @param more further code, which can use `cluster` */
const platformProgram = (more: string) => `import { EcrRepository } from "@cdktf/provider-aws/lib/ecr-repository";
import { AwsProvider } from "@cdktf/provider-aws/lib/provider";
import { App, TerraformStack } from "cdktf";
import { ContainerLogger, MesosCluster } from "mesos-constructs";

const app = new App();
export const stack = new TerraformStack(app, "teams");
new AwsProvider(stack, "aws", { region: "eu-west-1" });
new EcrRepository(stack, "Images", { name: "sdks" });
const agents = { containerLogger: ContainerLogger.logrotate() };
const cluster = new MesosCluster(stack, "Cluster", { name: "teams", trial: true, taskLogs: {}, metronome: {}, agents });
cluster.addTeam("Shop", { ecrRepositories: ["${REPOSITORY}"] }).addTaskRole("web");
${more}
app.synth();
`;

/** A command for `LAST_MASTER` that runs a script with the function `marathon PATH [OPTION...]`. */
export function withMarathon(script: string): string {
  const lines = [
    "set -e",
    `. ${secretsFile("marathon")}`,
    "marathon() {",
    `  url=https://${LAST_MASTER}.teams.mesos.internal:8443$1 && shift`,
    `  curl -fsS --cacert ${certificateFile("marathon")} -u "$${HTTP_CREDENTIALS}" -H 'Content-Type: application/json' "$@" "$url"`,
    "}",
    script,
  ];
  return `sudo sh -c ${shellQuote(lines.join("\n"))}`;
}

/** Three masters, one agent, and one Traefik, with the team `shop`. */
export class Platform extends NewProject {
  public override async boot(more = ""): Promise<void> {
    const layout = join(this.packages, "ecr");
    if (!existsSync(join(layout, "index.json"))) {
      await buildSdkImage(layout);
    }
    cpSync(String(process.env.DOCKER_DEBS), this.packages, { recursive: true });
    this.write("main.ts", platformProgram(more));
    await super.boot();
  }

  /** As Marathon has them. */
  public async applications(): Promise<Array<Record<string, unknown>>> {
    return JSON.parse(await this.onMachine(LAST_MASTER, withMarathon("marathon /v2/apps"))).apps;
  }
}
