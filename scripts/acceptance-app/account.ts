import { RUN_TAG } from "./platform/settings";
import { Shell } from "./shell";

export interface Tag {
  readonly Key: string;
  readonly Value: string;
}

/** Most services list tags as pairs, and a few as a map. */
export type Tags = readonly Tag[] | Readonly<Record<string, string>>;

export function tagValue(tags: Tags | undefined, key: string): string | undefined {
  return Array.isArray(tags) ? tags.find(({ Key }) => Key === key)?.Value : (tags as Record<string, string> | undefined)?.[key];
}

/** The answers of these operations stay out of the log. */
const WITH_SECRETS = ["sts assume-role", "ssm get-parameters-by-path"];

/** The script's own calls to AWS. They use the caller's credentials, so the manual's policy need not allow them. */
export class Account {
  private variables?: NodeJS.ProcessEnv;

  public constructor(
    public readonly run: string,
    public readonly region: string,
    private readonly shell: Pick<Shell, "run">,
    private readonly readVariables: () => Promise<NodeJS.ProcessEnv>,
  ) {}

  /** Reads the variables with which the AWS CLI reaches the account, unless they are known. */
  public async connect(): Promise<void> {
    this.variables ??= await this.readVariables();
  }

  /**
   * Calls the AWS CLI, which fetches all pages.
   *
   * @param operation such as `ec2 describe-vpcs`
   * @param input as in the API's reference
   */
  public async call<Answer>(operation: string, input: object = {}): Promise<Answer> {
    await this.connect();
    const options = ["--region", this.region, "--output", "json", "--cli-input-json", JSON.stringify(input)];
    const env = { AWS_RETRY_MODE: "standard", AWS_MAX_ATTEMPTS: "8", ...this.variables, AWS_PAGER: "" };
    // A listing without a filter has the resources of strangers, which must not end up in the report of a failure.
    const isUnfiltered = Object.keys(input).length === 0;
    const output = await this.shell.run(["aws", ...operation.split(" "), ...options], {
      env,
      isQuiet: isUnfiltered || WITH_SECRETS.includes(operation),
    });
    return JSON.parse(output.trim() || "{}");
  }

  /** Returns the list in a field of the answer. An answer without that list is an error, and does not count as empty. */
  public async list<Item>(operation: string, field: string, input?: object): Promise<Item[]> {
    const items = (await this.call<Record<string, Item[] | undefined>>(operation, input))[field];
    if (items === undefined) {
      throw new Error(`the answer of aws ${operation} lacks ${field}`);
    }
    return items;
  }

  public isOwn(tags: Tags | undefined): boolean {
    return tagValue(tags, RUN_TAG) === this.run;
  }

  /** The tags for a new resource of the run. */
  public get tags(): Tags {
    return [{ Key: RUN_TAG, Value: this.run }];
  }

  /** The filters of EC2 and Auto Scaling for the run's resources. */
  public get filters(): object[] {
    return [{ Name: `tag:${RUN_TAG}`, Values: [this.run] }];
  }
}
