import { ChildProcess, spawn } from "child_process";
import { once } from "events";
import { existsSync, readFileSync, writeFileSync } from "fs";
import { join } from "path";
import { setTimeout } from "timers/promises";
import { EmbeddedAws } from "../../../../scripts/embedded-aws/embedded-aws";
import { terraformProgram } from "../../../../scripts/embedded-aws/terraform";
import { terraformEnvironment } from "../../../../scripts/embedded-aws/terraform-environment";
import { connect, trust } from "../../../fakes/secrets/aws-on-bench";
import { FakeAws } from "../../../fakes/secrets/fake-aws";
import { installAwsCli } from "../../../support/aws/aws-cli";
import { newKeyPair } from "../../../support/keys/ssh-keys";
import { VendorRepository } from "../../../support/machine";
import { AppliedResource } from "../../../support/plan/plan";
import { appliedRoles } from "../../../support/plan/planned-roles";
import { appliedVpc } from "../../../support/plan/planned-vpc";
import { AdoptedProject, COMMAND } from "../adoption/adopted-project";
import { bookNetwork, bookRepository, buildByHand, emptyMachines } from "../adoption/book-cluster";
import { Cluster } from "../cluster";
import { hostKey } from "../running-cluster";
import { awsCertificate } from "../security/closed-cluster";
import { addMarathon } from "./software";

const STACK = "mesosubuntu16";
const AGENTS = 2;

export const NEW_NETWORK = "10.30.0.0/16";

export interface Ended {
  readonly status: number | null;
  /** With the errors. */
  readonly output: string;
}

/** The book's cluster, an emulated AWS beside it, and the computer of an operator. The bench boots the instances that Terraform creates. */
export class MovingCluster {
  /** @param home an empty folder that exists until the cluster has stopped */
  public static async start(home: string): Promise<MovingCluster> {
    const keys = newKeyPair(home);
    let marathon = "";
    const vendor = await bookRepository((fakes) => (marathon = addMarathon(fakes)));
    const certificate = awsCertificate(home);
    trust(join(home, "image"), certificate);
    const old = await emptyMachines(vendor, keys.publicKey, AGENTS, join(home, "image"));
    const [aws, forMachines] = [await EmbeddedAws.start(), await FakeAws.start()];
    const cluster = new MovingCluster(home, old, aws, forMachines, { ...keys, vendor, marathon });
    try {
      await aws.listenIn(old.bench.namespaces.internet);
      await connect(forMachines, old.bench, certificate.file);
      await old.bench.keepingLogs("the book's cluster", () => buildByHand(old, vendor));
      const knownHosts = await Promise.all(old.bench.machines.map(async (each) => `${each.privateIp} ${await hostKey(each)}\n`));
      writeFileSync(join(home, "known_hosts"), knownHosts.join(""));
      writeFileSync(join(home, "ssh_config"), `IdentityFile ${keys.privateKeyPath}\nUserKnownHostsFile ${home}/known_hosts\n`);
      installAwsCli(home);
      return cluster;
    } catch (error) {
      await cluster.stop();
      throw error;
    }
  }

  public readonly project: AdoptedProject;

  /** The program that runs, and what it has printed so far. */
  public running?: { readonly child: ChildProcess; output: string };

  private followed = "";

  private constructor(
    private readonly home: string,
    public readonly old: Cluster,
    private readonly aws: EmbeddedAws,
    private readonly forMachines: FakeAws,
    /** What the program needs to know. `marathon` has properties as code. */
    public readonly facts: ReturnType<typeof newKeyPair> & { readonly vendor: VendorRepository; readonly marathon: string },
  ) {
    this.project = new AdoptedProject(home, old.bench.namespaces.internet, STACK);
  }

  /** Opens the firewall of the old hosts for the new machines. */
  public openFirewall(): void {
    const network = bookNetwork(this.facts.publicKey, AGENTS);
    const rule = { direction: "ingress", securityGroup: "sg-open", peer: NEW_NETWORK, protocol: "-1" } as const;
    this.old.bench.connect({ ...network, rules: [...network.rules, rule] });
  }

  public command(...args: string[]): Promise<Ended> {
    return this.attempt(process.execPath, join(this.project.library, COMMAND), ...args);
  }

  /** Synthesizes the program, and runs Terraform as `cdktn` does. */
  public async terraform(...args: string[]): Promise<Ended> {
    const { app, context = {} } = JSON.parse(this.project.read("cdktf.json"));
    const words = [terraformProgram().command, `-chdir=${this.project.stackFolder}`];
    expect(await this.attempt("env", `CDKTF_CONTEXT_JSON=${JSON.stringify(context)}`, "sh", "-c", app)).toMatchObject({
      status: 0,
    });
    expect(await this.attempt(...words, "init", "-no-color")).toMatchObject({ status: 0 });
    return this.attempt(...words, ...args, "-no-color");
  }

  public get stateText(): string {
    const file = join(this.project.folder, `terraform.${STACK}.tfstate`);
    return existsSync(file) ? readFileSync(file, "utf8") : "";
  }

  public async stop(): Promise<void> {
    await Promise.all([this.old.bench.stop(), this.aws.stop(), this.forMachines.stop()]);
  }

  private async attempt(...words: string[]): Promise<Ended> {
    const child = this.start(words);
    const running = { child, output: "" };
    this.running = running;
    [child.stdout, child.stderr].forEach((stream) => stream.on("data", (data) => (running.output += data)));
    const ended = once(child, "close");
    while ((await Promise.race([ended, setTimeout(2000)])) === undefined) {
      await this.follow();
    }
    await this.follow();
    return { status: child.exitCode, output: running.output };
  }

  private start(words: readonly string[]) {
    const env = this.aws.environment({ ...terraformEnvironment(), PATH: `${this.home}:${process.env.PATH}` });
    return spawn("nsenter", [`--net=${this.old.bench.namespaces.internet}`, ...words], { cwd: this.project.folder, env });
  }

  /** Gives the bench the rules, the names, and the machines of the state, whenever no Terraform is writing it. */
  private async follow(): Promise<void> {
    const text = this.stateText;
    const isLocked = existsSync(join(this.project.folder, `.terraform.${STACK}.tfstate.lock.info`));
    if (text === this.followed || isLocked) {
      return;
    }
    this.followed = text;
    if (!text.includes('"aws_instance"')) {
      return this.old.bench.disconnect(NEW_NETWORK);
    }
    type Resource = { mode: string; type: string; name: string; instances: Array<{ index_key?: string; attributes: never }> };
    const state = (JSON.parse(text).resources as Resource[]).flatMap(({ type, name, instances }) =>
      instances.map(({ index_key: index, attributes: values }): AppliedResource => ({ type, name, index, values })),
    );
    const added = this.old.bench.connect(appliedVpc(state, this.aws.machines()));
    if (added.length > 0) {
      const s3 = { endpoint: this.aws.endpoint };
      await this.forMachines.setUp({ parameters: await this.parameters(), instances: appliedRoles(state), s3 });
      await Promise.all(added.map((machine) => machine.powerOn()));
    }
  }

  /** The secrets in the operator's AWS, by name. */
  public async parameters(): Promise<Record<string, string>> {
    const { stdout } = this.start(["aws", "ssm", "get-parameters-by-path", "--path", "/moved", "--with-decryption"]);
    const { Parameters: found } = JSON.parse((await stdout.toArray()).join("")) as { Parameters: Array<Record<string, string>> };
    return Object.fromEntries(found.map(({ Name, Value }) => [Name, Value]));
  }
}
