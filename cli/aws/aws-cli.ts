import type { AwsCredentials } from "../../lib/contracts/manifests/access";
import { Failure } from "../failure";
import { AWS } from "../launcher";
import { parseOutput } from "../subprocess/json-output";
import { Arguments, ProcessOptions, TimedOut, tryProcess } from "../subprocess/subprocess";
import { printError } from "../terminal/output";
import { namedIfSlow } from "../terminal/progress";
import { ROLE_PROFILE, writeRoleProfile } from "./role-profile";

/** Long enough for the AWS CLI's own retries. */
const CALL_SECONDS = 180;

/** The time limit for copying files to or from S3. */
export const TRANSFER_SECONDS = 2 * 3600;

/** The default of `sts assume-role`, and the maximum for a role that a different role assumes. */
const SESSION_SECONDS = 3600;

/** Each call can use a role's credentials for at least this long. */
const RESERVE_SECONDS = SESSION_SECONDS / 2;

/** The profile or the variables that select the credentials of the AWS CLI. */
interface AwsSession {
  readonly profile?: string;
  readonly env?: ProcessOptions["env"];
  /** The time from which new calls need a new session. */
  readonly renewal: number;
}

/** By profile and role, so that a command assumes each role once. */
const sessions = new Map<string, Promise<AwsSession>>();

export interface CallOptions extends Pick<ProcessOptions, "seconds" | "showsProgress"> {
  readonly region?: string;
}

/** The commands' only client of AWS. Without a region or credentials, the environment decides. */
export class AwsCli {
  public constructor(
    public readonly region?: string,
    private readonly credentials: AwsCredentials = {},
  ) {}

  /** The ID of the account. */
  public async account(): Promise<string> {
    return (await this.json<{ Account: string }>(["sts", "get-caller-identity"])).Account;
  }

  /** Runs a command, and returns its result. */
  public async json<Result>(args: readonly string[], options?: CallOptions): Promise<Result> {
    return parseAwsOutput(await this.output(() => args, options), args);
  }

  /** Runs a command, and returns its output. The arguments start with the service and the operation. */
  public async output(args: Arguments, options: CallOptions = {}): Promise<string> {
    return call(args, await this.session(), { region: this.region, ...options });
  }

  /** The variables of a script with `programs/terraform/aws-cli.sh`. If it can outlast the session, it assumes the role itself. */
  public async variables(seconds: number): Promise<NonNullable<ProcessOptions["env"]>> {
    const session = await this.session();
    const { profile = "", roleArn = "" } = this.credentials;
    const common = { REGION: this.region ?? "", IF_FAILED: "" };
    return session.env !== undefined && seconds >= RESERVE_SECONDS
      ? { ...common, PROFILE: profile, ROLE_ARN: roleArn }
      : { ...common, ...session.env, PROFILE: session.profile ?? "", ROLE_ARN: "" };
  }

  /** The command line of a call that can run for hours. It and the programs that it starts renew the credentials of a role themselves. */
  public async longCall(words: readonly string[]): Promise<{ program: string; args: Arguments }> {
    const { region, credentials } = this;
    const { profile, env } = await this.session();
    if (env === undefined || credentials.roleArn === undefined) {
      return { program: "aws", args: () => [...words, ...profileOption(profile)] };
    }
    const assume = [...assumeRoleWords(credentials.roleArn), ...regionOption(region), ...profileOption(credentials.profile)];
    return { program: "env", args: (file) => [writeRoleProfile(assume, file), "aws", ...words, ...profileOption(ROLE_PROFILE)] };
  }

  private session(): Promise<AwsSession> {
    const { profile, roleArn } = this.credentials;
    if (roleArn === undefined) {
      return Promise.resolve({ profile, renewal: Infinity });
    }
    const key = JSON.stringify([profile, roleArn]);
    const assume = () => assumeRole(roleArn, profile, this.region);
    const last = sessions.get(key);
    // Concurrent calls wait for each other, so only the first one finds an old session.
    const next =
      last?.then((session) => (Date.now() < session.renewal ? session : assume())) ??
      assume().catch((error: Error) => ownSession(roleArn, this.region, error));
    sessions.set(key, next);
    next.catch(() => sessions.get(key) === next && sessions.delete(key));
    return next;
  }
}

const regionOption = (region?: string) => (region ? ["--region", region] : []);
const profileOption = (profile?: string) => (profile ? ["--profile", profile] : []);

function assumeRoleWords(roleArn: string): string[] {
  return ["sts", "assume-role", "--role-arn", roleArn, "--role-session-name", "mesos-constructs"];
}

async function assumeRole(roleArn: string, profile?: string, region?: string): Promise<AwsSession> {
  const renewal = Date.now() + (SESSION_SECONDS - RESERVE_SECONDS) * 1000;
  const args = [...assumeRoleWords(roleArn), "--query", "Credentials.[AccessKeyId,SecretAccessKey,SessionToken]"];
  const refusal = (reason: string, fix: string) => new Failure(`cannot assume the role ${roleArn}: ${reason}`, fix);
  const output = await call(() => args, { profile }, { region }, "text").catch((error: Error) => {
    const fix = /AccessDenied/.test(error.message) ? "use the credentials that deploy the stack" : undefined;
    throw error instanceof Failure ? refusal(error.what, fix ?? error.fix) : error;
  });
  const values = output.trim().split(/\s+/);
  if (values.length !== 3) {
    throw refusal("the AWS CLI printed no credentials", "repair or reinstall it");
  }
  const [AWS_ACCESS_KEY_ID, AWS_SECRET_ACCESS_KEY, AWS_SESSION_TOKEN] = values;
  // The AWS CLI prefers the older name of the token.
  const unset = { AWS_PROFILE: undefined, AWS_SECURITY_TOKEN: undefined, AWS_CREDENTIAL_EXPIRATION: undefined };
  return { env: { ...unset, AWS_ACCESS_KEY_ID, AWS_SECRET_ACCESS_KEY, AWS_SESSION_TOKEN }, renewal };
}

/** Often only a pipeline may assume the role, and operators have their own credentials for its account. */
async function ownSession(roleArn: string, region: string | undefined, refusal: Error): Promise<AwsSession> {
  const account = await new AwsCli(region).account().catch(() => undefined);
  if (account === undefined || account !== accountOfRole(roleArn)) {
    throw refusal;
  }
  printError(`cannot assume the role ${roleArn}, so the command uses your own credentials for that account`);
  return { renewal: Infinity };
}

export function accountOfRole(roleArn = ""): string | undefined {
  return /^arn:[\w-]+:iam::(\d{12}):/.exec(roleArn)?.[1];
}

async function call(
  args: Arguments,
  { profile, env }: Pick<AwsSession, "profile" | "env">,
  { region, seconds = CALL_SECONDS, showsProgress }: CallOptions,
  format = "json",
): Promise<string> {
  const options = [...regionOption(region), ...profileOption(profile), "--output", format];
  const [service, operation] = args(() => "");
  // eslint-disable-next-line no-restricted-syntax -- names a call that has failed
  const name = `aws ${service} ${operation}`;
  // Systems Manager allows few writes per second. Other calls keep the default, because ten attempts at an unreachable AWS take minutes.
  const attempts = service === "ssm" && { AWS_MAX_ATTEMPTS: process.env.AWS_MAX_ATTEMPTS ?? "10" };
  const start = () =>
    tryProcess("aws", (file) => [service, operation, ...options, ...args(file).slice(2)], {
      env: { ...attempts, ...env },
      seconds,
      showsProgress,
      redraws: true,
    });
  const { status, stdout, stderr } = await (showsProgress === true ? start() : namedIfSlow(name, start)).catch((error: Error) => {
    throw error instanceof TimedOut ? new Failure(`${name} did not finish within ${seconds} seconds`, CHECK_CONNECTION) : error;
  });
  if (status !== 0 && stderr === "") {
    throw new Failure(
      `${name} ${status === null ? "was killed" : `exited with ${status}`} and printed ${stdout.length === 0 ? "nothing" : "no error"}`,
      `check that \`${AWS} sts get-caller-identity\` works, and repair or reinstall the AWS CLI if not`,
    );
  }
  if (status !== 0) {
    throw new Failure(`${name} failed: ${stderr.replace(/\s+/g, " ").replace(/\.$/, "")}`, fixFor(stderr));
  }
  return stdout.toString();
}

/** @param args the arguments of the call, which start with the service and the operation */
export function parseAwsOutput<Result>(output: string, [service, operation]: readonly string[]): Result {
  const fix = `check that \`${AWS} sts get-caller-identity --output json\` prints only JSON, and repair or reinstall the AWS CLI if not`;
  // eslint-disable-next-line no-restricted-syntax -- names a call that has failed
  return parseOutput(output, `aws ${service} ${operation}`, fix);
}

const CHECK_CONNECTION = "check your connection, https_proxy, and the region";

export const CHECK_CREDENTIALS = `make \`${AWS} sts get-caller-identity\` work, or set AWS_PROFILE`;

const FIXES: ReadonlyArray<readonly [RegExp, string]> = [
  [/Could not connect|timeout on endpoint|connect to proxy/, CHECK_CONNECTION],
  [/SSL validation failed/, "set AWS_CA_BUNDLE to the certificates of your proxy"],
  [/NoSuchBucket/, `create the bucket with \`${AWS} s3 mb\`, or correct its name`],
  [/\(404\)|NotFound/, "create it, or correct its name"],
  [/\(403\)|AccessDenied|UnauthorizedOperation/, "add this permission to your credentials"],
  [
    /credentials|config profile|\bSSO\b|ExpiredToken|Invalid(ClientTokenId|AccessKeyId|Token)|UnrecognizedClient|SignatureDoesNotMatch/i,
    CHECK_CREDENTIALS,
  ],
];

/** The advice for an error message of the AWS CLI. */
export function fixFor(message: string): string {
  return FIXES.find(([pattern]) => pattern.test(message))?.[1] ?? "correct this, and run the command again";
}
