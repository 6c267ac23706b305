import { LibraryPackage, scaffold } from "../../scaffold/scaffold";
import { Choices } from "./choices";

const TEST = `import { SynthesizedCluster } from "mesos-constructs";
import { stack } from "./main";

const cluster = SynthesizedCluster.fromStack(stack);

// After a change, read the difference, and accept it with: npm test -- --updateSnapshot
test("the applications and jobs", () => {
  expect(cluster.settings).toMatchSnapshot();
});

test("the warnings", () => {
  expect(cluster.warnings).toEqual([]);
});
`;

/** The texts of a team's new project, by file name. */
export function teamFiles(team: string, choices: Choices, library: LibraryPackage): Record<string, string> {
  const options = { imports: ["@cdktf/provider-aws", "cdktf"], hasMachines: false };
  return { "main.ts": mainText(team, choices), ...scaffold(team, library, options), "main.test.ts": TEST };
}

function mainText(team: string, { name, region }: Choices): string {
  return `import { AwsProvider } from "@cdktf/provider-aws/lib/provider";
import { App, TerraformStack } from "cdktf";
import { MesosCluster } from "mesos-constructs";

const app = new App();
export const stack = new TerraformStack(app, "${team}");
new AwsProvider(stack, "aws", { region: "${region}" });

// Keep these two names until you have removed the last application. Otherwise, it keeps running without a stack.
const cluster = MesosCluster.fromClusterAttributes(stack, "Cluster", {
  clusterName: "${name}",
  teamName: "${team}",
});

// Its ID is /${team}/web. Replace the image and the port with yours.
cluster.addApplication("Web", { image: "nginx:1.27", port: 80, healthCheckPath: "/" });

app.synth();
`;
}
