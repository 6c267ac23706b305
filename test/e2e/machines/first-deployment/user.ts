import { copyFileSync, readFileSync, renameSync, writeFileSync } from "fs";
import { join } from "path";
import { EARLY_CHECK_PROGRAM, EARLY_CHECK_VARIABLE } from "../../../../lib/contracts/stack/early-check";
import { SECRETS_PROGRAM } from "../../../../lib/contracts/stack/secrets-step";
import { condaPackage } from "../../../../scripts/embedded-aws/conda";
import { EmbeddedAws } from "../../../../scripts/embedded-aws/embedded-aws";
import { installFake } from "../../../fakes/fake-programs";
import { AWS_NAMES, trustEverywhere } from "../../../fakes/secrets/aws-on-bench";
import { FakeAws } from "../../../fakes/secrets/fake-aws";
import { addUbuntuJava, VENDOR_HOSTS } from "../../../fakes/vendors/default-addresses";
import { FakeDownloads } from "../../../fakes/vendors/fake-downloads";
import { VendorKey } from "../../../fakes/vendors/vendor-key";
import { VendorServers } from "../../../fakes/vendors/vendor-servers";
import { newCertificate } from "../../../support/keys/certificate";
import { Bench, buildPackagesLayer } from "../../../support/machine";
import { bundledEarlyCheck, bundledStep } from "../../../support/package/bundled-command";
import { Project } from "../../../support/projects/project";
import { synthesizeIn } from "../../../support/snippets/run";
import { Terraform } from "../../../support/terraform/terraform";
import { Instances } from "./instances";
import { JENKINS_PASSWORD, STACK_NAME } from "./programs";
import { runCommand } from "./run-command";
import { serveWorkingSoftware } from "./vendors";

export interface Deployment {
  readonly status: number | null;
  /** What Terraform prints while it works. */
  readonly progress: string;
  /** What it prints at its end, in one line. */
  readonly error: string;
}

/** Somebody with a program, an empty account, real Terraform, and the real AWS CLI. All vendors are simulated. */
export class User {
  public static async start(program: string): Promise<User> {
    const [aws, awsOfMachines, packages] = await Promise.all([EmbeddedAws.start(), FakeAws.start(), buildPackagesLayer()]);
    const user = new User(program, aws, awsOfMachines, packages);
    await user.connect();
    return user;
  }

  public readonly project = new Project();
  public readonly key = new VendorKey();
  public readonly vendors: VendorServers;
  public readonly terraform: Terraform;
  public readonly instances: Instances;

  private readonly fakes = new FakeDownloads();
  private readonly directory = join(this.project.folder, "cdktf.out/stacks", STACK_NAME);
  private stopRunCommand?: () => void;

  /** @param program the text of `main.ts`, which a test can edit */
  private constructor(
    public program: string,
    public readonly aws: EmbeddedAws,
    private readonly awsOfMachines: FakeAws,
    packages: string,
  ) {
    const authority = newCertificate([...VENDOR_HOSTS, ...AWS_NAMES]);
    const [image, certificate] = ["image", "certificate.pem"].map((name) => join(this.project.folder, name));
    trustEverywhere(image, authority);
    // The real Marathon does not run on Java 17.
    addUbuntuJava(image, this.fakes, process.env.DCOS_INSTALLER && condaPackage("openjdk", "8.0.472"));
    writeFileSync(certificate, authority.certificate + authority.privateKey, { mode: 0o600 });
    this.vendors = new VendorServers(authority);
    serveWorkingSoftware(this.vendors, this.key, this.fakes);
    this.instances = new Instances({
      aws,
      awsOfMachines,
      vendors: this.vendors,
      parameters: () => this.parameters(),
      image: `${image}:${packages}`,
      certificate,
    });
    this.terraform = new Terraform(this.directory, aws);
    this.terraform.secretsProgram = bundledStep(SECRETS_PROGRAM);
  }

  private async connect(): Promise<void> {
    const { project } = this;
    const { folder } = project;
    Object.assign(project.environment, await this.vendors.start(folder));
    project.useAws(this.aws);
    this.terraform.variables = { ...project.environment };
    renameSync(join(folder, "aws"), join(folder, "real-aws"));
    const script = `#!/bin/sh
case " $* " in
  *" send-command "* | *" get-command-invocation "*) exec ${folder}/run-command "$@" < /dev/null ;;
  *) exec ${folder}/real-aws "$@" ;;
esac
`;
    writeFileSync(join(folder, "aws"), script, { mode: 0o755 });
    this.stopRunCommand = await installFake(
      folder,
      "run-command",
      runCommand((id) => this.instances.withId(id)),
    );
  }

  /** It exists as soon as the stack has an instance. */
  public get bench(): Bench {
    return this.instances.bench as Bench;
  }

  /** Changes the program. */
  public edit(old: string, changed: string): void {
    expect(this.program).toContain(old);
    this.program = this.program.replace(old, changed);
  }

  public synthesize(): void {
    synthesizeIn(this.project.folder, this.program);
    this.terraform.writeJson(JSON.parse(readFileSync(join(this.directory, "cdk.tf.json"), "utf8")));
    // Only a built library has this file to copy.
    copyFileSync(bundledEarlyCheck(), join(this.directory, EARLY_CHECK_PROGRAM));
  }

  /** Like `cdktn deploy`. */
  public async deploy({ earlyCheck = "on", flags = [] as string[] } = {}): Promise<Deployment> {
    this.synthesize();
    this.terraform.variables[EARLY_CHECK_VARIABLE] = earlyCheck;
    const { status, output, errors } = await this.instances.follow(
      this.terraform,
      this.terraform.try("apply", "-auto-approve", ...flags),
    );
    return { status, progress: output, error: errors.replace(/\s+/g, " ") };
  }

  /** All values in the account's Parameter Store, by name. */
  public parameters(): Record<string, string> {
    const query = ["--path=/", "--recursive", "--with-decryption", "--query=Parameters[].[Name,Value]", "--output=json"];
    return Object.fromEntries(JSON.parse(this.project.aws("ssm", "get-parameters-by-path", ...query)));
  }

  /** The deployment creates only the secrets that the library generates. */
  public createJenkinsPassword(): void {
    this.project.aws("ssm", "put-parameter", "--overwrite", "--type=SecureString", "--name", JENKINS_PASSWORD, "--value=secret");
  }

  /** Runs the library's command. */
  public async run(...args: string[]): Promise<{ status: number; output: string }> {
    return this.terraform.withEnvironment(async (environment) => {
      Object.assign(this.project.environment, environment);
      const { status, stdout, stderr } = await this.project.run(...args);
      return { status, output: stdout + stderr };
    });
  }

  /** Runs the body of a test. If it fails, this keeps the logs of the machines. */
  public async keepingLogs(name: string, body: () => Promise<void>): Promise<void> {
    await body().catch((error: unknown) => {
      const fail = () => Promise.reject(error as Error);
      return this.instances.bench?.keepingLogs(name, fail) ?? fail();
    });
  }

  public async stop(): Promise<void> {
    jest.restoreAllMocks();
    this.stopRunCommand?.();
    this.vendors.stop();
    await this.instances.bench?.stop();
    await Promise.all([this.aws.stop(), this.awsOfMachines.stop()]);
    [this.fakes, this.project, this.key].forEach((each) => each.remove());
  }
}
