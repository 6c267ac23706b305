import { execFile } from "child_process";
import { delimiter } from "path";
import { pythonProgram } from "../../../lib/bundler/program";
import { PublishedTeam, teamParameterName } from "../../../lib/contracts/teams/published";
import { EmbeddedAws } from "../../../scripts/embedded-aws/embedded-aws";
import { newCluster } from "../../cluster/clusters";
import { FAKE_CLOCK } from "../../fakes/fake-clock";
import { FakeProgram, installFake } from "../../fakes/fake-programs";
import { FakeMarathon } from "../../fakes/marathon/fake-marathon";
import { FakeMetronome } from "../../fakes/metronome/fake-metronome";
import { putParameter } from "../../support/embedded-aws";
import { savedDirectory } from "../../support/inputs/user-files";
import { documentOf, filledScript, shareIn, withProgram } from "../../support/stacks/team-machine";
import { Terraform } from "../../support/terraform/terraform";

export const PUBLISHED: PublishedTeam = {
  format: 1,
  marathon: "eni-down eni-up",
  metronome: "eni-up",
  domain: "prod.apps.internal",
  scheme: "http",
  portSuffix: "",
  publicDomain: "",
  logGroup: "",
  version: "1.0.0",
  additions: "first",
  allowed: {},
};

/** The script of today's document for the team `shop`, whose program runs on this computer with a fake clock. */
export function currentDocument(): string {
  const { stack, cluster } = newCluster();
  cluster.addTeam("Shop", { jobs: true });
  const program = FAKE_CLOCK + pythonProgram("team.release").replace(/^SIGN_OF_SETUP = .*/m, 'SIGN_OF_SETUP = "/"');
  return withProgram(documentOf(stack, "Cluster/Shop").script, program);
}

/** A platform as the team `shop` sees it: its parameter, an AWS CLI that runs its document on this computer, and simulated frameworks. */
export class TeamPlatform {
  public readonly marathon = new FakeMarathon("1.11.24");
  public readonly metronome = new FakeMetronome("0.6.70");

  /** Applies the team's stack. */
  public terraform!: Terraform;

  private endpoints!: Record<"marathon" | "metronome", string>;
  private stopAwsCli!: () => void;
  private document = "";
  private published = "";

  public constructor(private readonly aws: () => EmbeddedAws) {}

  public async start(): Promise<void> {
    const folder = savedDirectory({});
    this.endpoints = { marathon: `http://127.0.0.1:${await this.marathon.listen()}`, metronome: await this.metronome.listen() };
    this.stopAwsCli = await installFake(folder, "aws", this.awsCli());
    this.terraform = new Terraform(folder, this.aws());
    this.terraform.variables = { PATH: [folder, process.env.PATH].join(delimiter) };
  }

  public async stop(): Promise<void> {
    this.stopAwsCli();
    await Promise.all([this.marathon.close(), this.metronome.close()]);
    expect([...this.marathon.violations, ...this.metronome.violations]).toEqual([]);
  }

  public async publish(values: Partial<PublishedTeam>): Promise<void> {
    this.published = JSON.stringify(values);
    await putParameter(this.aws(), teamParameterName("prod", "shop"), this.published);
  }

  /** Sets the script of the document. Its share gets the simulated frameworks. */
  public useDocument(script: string): void {
    const share = shareIn(script);
    const local = {
      ...share,
      marathon: { ...share.marathon, client: { endpoints: [this.endpoints.marathon] } },
      metronome: { ...share.metronome, client: { endpoints: [this.endpoints.metronome] } },
    };
    this.document = script.replace(/^\{"share": .*/m, () => `{"share": ${JSON.stringify(local)},`);
  }

  private awsCli(): FakeProgram {
    const results: string[][] = [];
    const folder = savedDirectory({});
    const run = ({ request, step }: Record<string, string[] | undefined>) =>
      new Promise<string[]>((resolve) => {
        execFile("sh", ["-c", filledScript(this.document, folder, String(request?.[0]), step?.[0])], (error, stdout, stderr) =>
          resolve([error === null ? "Success" : "Failed", stdout, "mesos-constructs-standard-error", stderr]),
        );
      });

    return async ({ args }) => {
      const option = (name: string) => args[args.indexOf(name) + 1];
      expect(option("--region")).toBe("eu-west-1");
      switch (args[1]) {
        case "get-parameter":
          return this.published;
        case "describe-network-interfaces":
          return option("--network-interface-ids") === "eni-up" ? "i-up" : "None";
        case "send-command":
          expect(option("--document-name")).toBe("mesos-constructs.prod.shop");
          return String(results.push(await run(JSON.parse(option("--parameters")))) - 1);
        default: {
          const result = results[Number(option("--command-id"))];
          const fields = { Status: result[0], StandardOutputContent: result[1], StandardErrorContent: result[3] };
          return fields[option("--query") as keyof typeof fields] ?? result.join("\n");
        }
      }
    };
  }
}
