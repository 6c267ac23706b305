// The secrets and the objects that machines read from the user's account.
import { KNOWN_AFTER_APPLY } from "../../../../lib/contracts/software/software-list";
import { isInS3 } from "../../../../lib/machine/software/s3-downloads";
import { AwsCli } from "../../../aws/aws-cli";
import { chunksOf } from "../../../collections";
import { Failure } from "../../../failure";
import { COMMAND } from "../../../launcher";
import { ParameterStore } from "../../../secrets/parameter-store";
import { Bucket } from "../../../software/mirror-bucket";
import { manifestsOf, mirroredObjectsOf } from "../../../stacks/manifests";
import { Stack } from "../../../stacks/stacks";
import { mapConcurrently } from "../../../subprocess/subprocess";
import { checkSecrets } from "../account-checks";
import { fault, notTried, ok, Row, Verdict, verdictOf } from "../findings";
import { mayCreateObject, mayCreateSecret } from "./created";
import { Located } from "./location";

const CREATED = notTried("the deployment may create it");
const NO_ACCOUNT = notTried("it needs the account");

/** Each machine of a pool can have its own secrets, and the time suffices only for a sample. */
const MACHINES_OF_POOL = 5;

export function checkStoredSecrets({ stack, aws, location }: Located): Promise<Row[]> {
  const lookUp = async (attempt: () => Promise<Verdict>, names: readonly string[]) => {
    const verdict = location === undefined ? NO_ACCOUNT : await verdictOf(attempt);
    return verdict.isDefinite && names.some((name) => mayCreateSecret(stack, name)) ? CREATED : verdict;
  };
  return checkSecrets(withSmallPools(stack), aws, lookUp, new ListingStore(aws));
}

function withSmallPools(stack: Stack): Stack {
  const small = (key: string, value: { size?: number } | null) =>
    key === "pool" && typeof value?.size === "number" ? { ...value, size: Math.min(value.size, MACHINES_OF_POOL) } : value;
  return { ...stack, json: { ...stack.json, locals: JSON.parse(JSON.stringify(stack.json.locals ?? {}, small)) } };
}

/** The limit of a filter of `describe-parameters`. */
const NAMES_PER_FILTER = 50;

/** An identity that deploys often may list parameters, but not read them. */
class ListingStore extends ParameterStore {
  public constructor(private readonly cli: AwsCli) {
    super(cli);
  }

  public override async missing(names: readonly string[]): Promise<string[]> {
    try {
      return await super.missing(names);
    } catch (error) {
      if (!(error instanceof Failure && error.what.includes("AccessDenied"))) {
        throw error;
      }
      const lists = await mapConcurrently(chunksOf(names, NAMES_PER_FILTER), (Values) => {
        const filters = JSON.stringify([{ Key: "Name", Option: "Equals", Values }]);
        return this.cli.json<string[]>([
          "ssm",
          "describe-parameters",
          "--parameter-filters",
          filters,
          "--query",
          "Parameters[].Name",
        ]);
      });
      const existing = new Set(lists.flat());
      return names.filter((name) => !existing.has(name));
    }
  }
}

/** Looks for the objects of the stack's mirror, and for its downloads from S3. */
export function checkObjects({ stack, aws, location }: Located): Promise<Row[]> {
  const downloads = manifestsOf(stack).flatMap(({ software }) => software.downloads.filter(isInS3));
  const { location: mirror, urls = [] } = mirroredObjectsOf(stack) ?? {};
  const wanted = [
    ...[...new Set(downloads.map(({ url }) => url))]
      // These are the results of builds, or the user's resources.
      .filter((url) => !url.includes(KNOWN_AFTER_APPLY))
      .map((url) => ({ kind: "download" as const, name: url, urls: [url], fix: "upload it, or correct its address" })),
    ...(mirror === undefined || urls.length === 0
      ? []
      : [{ kind: "mirror" as const, name: mirror, urls, fix: `run \`${COMMAND} mirror ${mirror}\`` }]),
  ];
  return mapConcurrently(wanted, async ({ kind, name, urls: needed, fix }): Promise<Row> => {
    const attempt = async () => {
      const existing = await objectsAt(aws, name, kind === "mirror");
      const missing = needed.filter((url) => !existing.has(url));
      const count = `, nor do ${missing.length - 1} other objects`;
      return missing.length === 0
        ? ok("exists")
        : missing.every((url) => mayCreateObject(stack, url))
          ? CREATED
          : fault(`${missing[0]} does not exist${missing.length > 1 ? count : ""}`, fix);
    };
    return { kind, name, ...(location === undefined ? NO_ACCOUNT : await verdictOf(attempt)) };
  });
}

/** Unlike a request for an object, a list has different answers for a missing object and a missing permission. */
async function objectsAt(aws: AwsCli, url: string, isFolder: boolean): Promise<Set<string>> {
  try {
    return await new Bucket(aws, url).list(isFolder);
  } catch (error) {
    if (error instanceof Failure && error.what.includes("(NoSuchBucket)")) {
      return new Set();
    }
    throw error;
  }
}
