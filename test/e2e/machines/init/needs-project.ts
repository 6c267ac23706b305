import { readFileSync } from "fs";
import { basename, join } from "path";
import { shellQuote } from "../../../../lib/machine/files/formats";
import { parseReport, Report, SERVERS } from "../../../../scripts/acceptance-app/shop-reports";
import { PROJECT } from "../../../../scripts/embedded-aws/folders";
import { eventually } from "../../../support/eventually";
import { request } from "./client";
import { Parts } from "./needs-stack";
import { NewProject } from "./new-project";

/** The life of a role's credentials in the emulated STS. */
export const SESSION_SECONDS = 90;

const SOURCES = [
  join(__dirname, "needs-stack.ts"),
  ...["shop.ts", "shop.py", "billing.js"].map((file) => join(PROJECT, "scripts/acceptance-app/platform", file)),
];

const SET_CONDITIONS = `curl -fsS --noproxy '*' -H "X-Amz-Security-Token: $EMULATOR_TOKEN" -d "$0" "$AWS_ENDPOINT_URL/_local/conditions"`;

const mainText = (parts: Parts): string => `import { App } from "cdktf";
import { needsStack } from "./needs-stack";

const app = new App();
export const stack = needsStack(app, ${JSON.stringify(parts)});
app.synth();
`;

/** A project from `init` with the program of needs-stack.ts. */
export class NeedsProject extends NewProject {
  public declare(parts: Parts): void {
    for (const source of SOURCES) {
      const text = readFileSync(source, "utf8")
        .replace(/"[./]+\/lib"/, '"mesos-constructs"')
        .replace(/"\S+\/platform\/shop"/, '"./shop"');
      this.write(basename(source), text);
    }
    this.write("main.ts", mainText(parts));
  }

  /** Shortens the sessions of roles, and replaces the outages. See emulator/cloud/conditions.py. */
  public async setConditions(down: Record<string, string> = {}): Promise<void> {
    await this.local("run", "--", "sh", "-c", SET_CONDITIONS, JSON.stringify({ seconds: SESSION_SECONDS, down }));
  }

  public asRoot(hostname: string, script: string): Promise<string> {
    return this.onMachine(hostname, `sudo bash -c ${shellQuote(script)}`);
  }

  /** Waits until each server reaches all that it needs, with its own role. */
  public async reports(seconds = 120): Promise<Report[]> {
    const reports: Report[] = [];
    for (const server of SERVERS) {
      const url = new URL("/report", await eventually(seconds, () => this.urlOf(server))).href;
      reports.push(await eventually(seconds, async () => parseReport(server, (await request(url)).text)));
    }
    return reports;
  }

  public async hostnameOf(instanceId: string): Promise<string> {
    return String(new RegExp(`^\\S+(?= +${instanceId} )`, "m").exec(await this.local("list")));
  }

  /** The lines of a task of /shop in CloudWatch Logs. */
  public async keptOutput(task: string): Promise<string[]> {
    const stream = ["--log-group-name=/mesos/needs/applications/shop", `--log-stream-name=${task}`];
    const format = ["--region=eu-west-1", "--query=events[].message", "--output=json"];
    return JSON.parse(await this.local("run", "--", "aws", "logs", "get-log-events", ...stream, ...format));
  }
}
