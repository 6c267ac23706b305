import { ChildProcess, execFileSync, spawn } from "child_process";
import { once } from "events";
import { delimiter, join } from "path";
import { createInterface } from "readline";
import { gunzipSync } from "zlib";
import { EMULATED_AWS } from "./folders";
import { pythonWithMoto } from "./python";

/** The region of stacks that set none. */
const REGION = "eu-west-1";

/** A running instance in the emulated AWS. */
export interface RunningMachine {
  readonly privateIp: string;
  /** As cloud-init reads it: decoded and unpacked. */
  readonly userData: string;
}

/** A request of Terraform's AWS provider. */
export interface ProviderCall {
  /** As in the request's signature, such as `monitoring` for CloudWatch. */
  readonly service: string;
  readonly operation: string;
  /** The name of a bucket, an object with its bucket, or a parameter. Empty for other services. */
  readonly resource: string;
}

/** An emulated AWS on this computer, based on moto's server. It starts empty, and keeps nothing after it stops. */
export class EmbeddedAws {
  public static async start(): Promise<EmbeddedAws> {
    const python = pythonWithMoto();
    // The server exits when its standard input closes, so it also exits if this process is killed.
    const server = spawn(python, [join(EMULATED_AWS, "server.py")], { stdio: ["pipe", "pipe", "inherit"] });
    const lines = createInterface(server.stdout)[Symbol.asyncIterator]();
    const { value: port, done } = await lines.next();
    if (done === true) {
      throw new Error("moto's server did not start; see its error above");
    }
    return new EmbeddedAws(python, server, lines, `http://127.0.0.1:${port}`, "123456789012");
  }

  private constructor(
    private readonly python: string,
    private readonly server: ChildProcess,
    private readonly lines: AsyncIterator<string>,
    public readonly endpoint: string,
    private readonly accountId: string,
  ) {}

  /** A separate, initially empty account on the same server. A new server would take 3 s of CPU time to start. */
  public account(id: string): EmbeddedAws {
    return new EmbeddedAws(this.python, this.server, this.lines, this.endpoint, id);
  }

  /** The key ends with the account ID, which is how the server identifies the account. */
  public get accessKeyId(): string {
    return `AKIA0000${this.accountId}`;
  }

  /**
   * An environment in which Terraform, cdktf, and boto3 use this emulated AWS and never a real one. It drops all inherited
   * variables that could select an account, a profile, or an endpoint.
   */
  public environment(base: NodeJS.ProcessEnv = process.env): NodeJS.ProcessEnv {
    const foreign = Object.keys(base).filter((name) => name.startsWith("AWS_"));
    return {
      ...base,
      ...Object.fromEntries(foreign.map((name) => [name, undefined])),
      AWS_ENDPOINT_URL: this.endpoint,
      AWS_ACCESS_KEY_ID: this.accessKeyId,
      AWS_SECRET_ACCESS_KEY: "embedded",
      AWS_REGION: REGION,
      AWS_DEFAULT_REGION: REGION,
      AWS_CONFIG_FILE: "/dev/null",
      AWS_SHARED_CREDENTIALS_FILE: "/dev/null",
      AWS_EC2_METADATA_DISABLED: "true",
      // If moto does not support a call, fail quickly instead of trying 25 times.
      AWS_MAX_ATTEMPTS: "2",
      // For the tags of buckets, the provider puts the account before the endpoint's address. Only a proxy gets such a request.
      HTTP_PROXY: this.endpoint,
      // The early check would ask the real vendors.
      MESOS_CONSTRUCTS_EARLY_CHECK: "off",
      NO_PROXY: [base.NO_PROXY, "127.0.0.1"].filter(Boolean).join(","),
    };
  }

  /** Makes the server also listen at the same address in another network namespace. */
  public async listenIn(namespace: string): Promise<void> {
    this.server.stdin?.write(`${namespace}\n`);
    const { done } = await this.lines.next();
    if (done === true) {
      throw new Error(`moto's server cannot listen in ${namespace}; see its error above`);
    }
  }

  /** The running instances in a region. */
  public machines(region = REGION): RunningMachine[] {
    const env = { ...this.environment(), AWS_REGION: region };
    const json = execFileSync(this.python, [join(__dirname, "machines.py")], { env, encoding: "utf8" });
    return (JSON.parse(json) as RunningMachine[]).map(({ privateIp, userData }) => ({ privateIp, userData: decode(userData) }));
  }

  /** The distinct calls that Terraform's AWS provider and its S3 backend have made in this account since this method last returned. */
  public async takeCalls(): Promise<ProviderCall[]> {
    const authorization = `AWS4-HMAC-SHA256 Credential=${this.accessKeyId}/20200101/${REGION}/sts/aws4_request`;
    const answer = await fetch(`${this.endpoint}/_calls`, { method: "POST", headers: { authorization } });
    return (await answer.json()) as ProviderCall[];
  }

  /** The documents of AWS managed policies, keyed by ARN. */
  public policyDocuments(arns: readonly string[]): Record<string, unknown> {
    const json = execFileSync(this.python, [join(__dirname, "policies.py"), ...arns], {
      env: this.environment(),
      encoding: "utf8",
    });
    return JSON.parse(json) as Record<string, unknown>;
  }

  public async stop(): Promise<void> {
    if (this.server.exitCode === null && this.server.kill()) {
      await once(this.server, "exit");
    }
  }
}

/**
 * Adds a fake AWS CLI to an environment. It reports success for every step on a machine, because emulated instances do not boot.
 */
export function withoutMachines(base: NodeJS.ProcessEnv): NodeJS.ProcessEnv {
  return { ...base, PATH: `${join(__dirname, "bin")}${delimiter}${base.PATH}`, EMBEDDED_PYTHON: pythonWithMoto() };
}

function decode(base64: string): string {
  const bytes = Buffer.from(base64, "base64");
  const isGzip = bytes[0] === 0x1f && bytes[1] === 0x8b;
  return (isGzip ? gunzipSync(bytes) : bytes).toString();
}
