import { LAUNCHER } from "../../launcher";
import { MACHINES_OUTPUT } from "../../scaffold/scaffold";
import { columns } from "../../terminal/output";
import { Choices, MONTHLY_DOLLARS } from "./choices";

/** The project has the manual only inside the library's package. */
const PACKAGE = "node_modules/mesos-constructs";

const INSTALLED_CDK = "The scripts use cdktn, the command of CDK Terrain, which is installed in the project.";

const COMMANDS = [
  ["npm test", "compare the cluster with its snapshot"],
  ["npm run synth", "write the Terraform stack into cdktf.out"],
  ["npm run machines", `write each machine's cloud-config and files into ${MACHINES_OUTPUT}`],
  ["npm run cost", "estimate the monthly cost"],
  [`${LAUNCHER} local up`, "boot the cluster on this computer, without AWS"],
  [`${LAUNCHER} check`, "check the synthesized stack's software, and your account"],
  ["npm run diff", "show the plan, and change nothing"],
  ["npm run deploy", "show the plan, ask, and deploy"],
  [`${LAUNCHER} status`, "show the deployed cluster's health"],
  ["npm run output", "show the deployed cluster's addresses"],
  ["npm run destroy", "delete a trial, or a cluster with deletionProtection: false"],
];

/** The last output of the command. */
export function nextSteps(choices: Choices): string {
  return choices.team === undefined ? clusterSteps(choices) : teamSteps(choices.team, choices);
}

function teamSteps(team: string, { name, region }: Choices): string {
  const commands = columns([
    ["npm test", "compare the applications and jobs with their snapshot"],
    ["npm run synth", "write the Terraform stack into cdktf.out"],
    ["npm run diff", "show the plan, and change nothing"],
    ["npm run deploy", "show the plan, ask, and release"],
    ["npm run output", "show the applications' addresses"],
    [`${LAUNCHER} logs /${team}/web`, "print the application's output"],
    ["npm run destroy", "remove the applications and jobs"],
  ]);

  return `
The project of the team ${team} for ${name} in ${region} is ready. Commit it, including the .tgz file.

${commands.map((line) => `  ${line}`).join("\n")}

${INSTALLED_CDK}

To deploy, you need Terraform, the AWS CLI, and credentials with the team's policy, which the platform creates.

Terraform's state will be the file terraform.${team}.tfstate, which git ignores.
If several people or a pipeline deploy, add a backend such as S3Backend first.`;
}

function clusterSteps({ name, region, trial }: Choices): string {
  const commands = columns(COMMANDS).map((line) => `  ${line}`);
  const cost = trial
    ? `On AWS, this trial size costs about ${MONTHLY_DOLLARS.trial} US dollars a month, plus traffic and monitoring.\n` +
      "For production, set trial to false in main.ts before you deploy.\n" +
      `To grow a trial that is already deployed, see ${PACKAGE}/docs/production.md#grow-a-trial.`
    : `On AWS, this production size costs about ${MONTHLY_DOLLARS.production} US dollars a month, plus traffic and monitoring.\n` +
      `To start with about ${MONTHLY_DOLLARS.trial}, set trial to true in main.ts before you deploy.`;

  return `
The project for ${name} in ${region} is ready. Commit it, including the .tgz file.

${commands.join("\n")}

${INSTALLED_CDK}

Terraform's state will be the file terraform.${name}.tfstate, which git ignores.
Keep it safe, or add a backend such as S3Backend before you deploy. A team needs a backend.

${cost}`;
}
