import { LOCK_PLUGINS } from "../../contracts/software/plugin-lock";
import { ConfigurationError } from "../../core/errors";
import { Package } from "../../machine/machine-fragment";
import { checkUnique, checkValue } from "../../settings/check-value";
import { text } from "../../settings/value-types";
import { ResolvedPlugin } from "../plugins/jenkins-plugins";
import { checkGitUrl } from "./git-url";
import { isPipeline, JenkinsJob, Job, JOB_NAME } from "./job";

/** A job that runs a Jenkinsfile from a Git repository. The Jenkinsfile selects its agents by the labels of the templates, and sets its triggers. */
export interface JenkinsPipeline {
  /** Name of the job in Jenkins: letters, digits, spaces, and . _ - after an initial letter or digit. */
  readonly name: string;

  /**
   * URL of the repository, such as `https://git.example.com/shop.git` or `git@git.example.com:shop.git`, without a password or a token. Jenkins
   * and its agents connect to it, so allow ports other than 80 and 443 for both.
   */
  readonly repositoryUrl: string;

  /**
   * Name of the branch to build.
   *
   * After a change, start one build by hand. Until then, polling watches the old branch.
   *
   * @default "main"
   */
  readonly branch?: string;

  /**
   * Path of the Jenkinsfile in the repository.
   *
   * @default "Jenkinsfile"
   */
  readonly scriptPath?: string;

  /**
   * ID of a credential that you create in Jenkins: a user name with a password or a token for HTTPS, or a private key for SSH.
   *
   * @default - none; the repository must be readable without authentication
   */
  readonly credentialsId?: string;
}

/** The plugins with the classes in a pipeline's XML, and with `node` and `scm`, without which a Jenkinsfile cannot check out its repository. */
const PLUGINS = ["git", "workflow-cps", "workflow-durable-task-step", "workflow-job", "workflow-multibranch"];

// Jenkins would expand $ in both, and read * in a branch as a pattern.
const BRANCH = text(
  /^(?!(refs|origin)\/|[-./])(?!.*(\.\.|\/[/.]))[^\p{C}\s$*?:~^[\\]+(?<![/.])$/u,
  "the name of one Git branch, without origin/, refs/heads/, wildcards, and $",
  "release/2.x",
);
const SCRIPT_PATH = text(
  /^(?!\s|(.*\/)?\.{0,2}(\/|$))[^\p{C}$\\]+(?<!\s)$/u,
  "the path of a file from the repository's root, without $ and the folders . and ..",
  "ci/Jenkinsfile",
);
const CREDENTIALS_ID = text(/^[^\p{C}\s$]+$/u, "the ID of a credential in Jenkins, without spaces and $", "shop-deploy-key");

/** @param installed undefined while the lock file lacks the plugins */
export function checkPipelines(
  path: string,
  { jobs = [], pipelines = [] }: { readonly jobs?: readonly JenkinsJob[]; readonly pipelines?: readonly JenkinsPipeline[] },
  installed: readonly ResolvedPlugin[] | undefined,
): readonly JenkinsPipeline[] {
  for (const [index, { name = "", repositoryUrl = "", branch, scriptPath, credentialsId }] of pipelines.entries()) {
    const property = `pipelines[${index}]`;
    checkValue(path, { [`${property}.name`]: name }, JOB_NAME);
    checkGitUrl(path, `${property}.repositoryUrl`, repositoryUrl);
    checkValue(path, { [`${property}.branch`]: branch }, BRANCH);
    checkValue(path, { [`${property}.scriptPath`]: scriptPath }, SCRIPT_PATH);
    checkValue(path, { [`${property}.credentialsId`]: credentialsId }, CREDENTIALS_ID);
    if (credentialsId !== undefined && repositoryUrl.startsWith("git://")) {
      throw new ConfigurationError(path, {
        what: `${property}.credentialsId requires a repositoryUrl whose protocol supports authentication`,
        got: repositoryUrl,
        fix: "use HTTPS or SSH, or remove credentialsId",
      });
    }
  }
  checkUnique(path, "lower-case names of jobs and pipelines", [...jobs, ...pipelines], ({ name }) => name.toLowerCase());
  const missing = PLUGINS.filter((name) => installed?.every((plugin) => plugin.name !== name));
  if (pipelines.length > 0 && missing.length > 0) {
    throw new ConfigurationError(path, {
      what: `pipelines require plugins that are not installed: ${missing.join(", ")}`,
      fix: `add them, or "git" and "workflow-aggregator" for all of Pipeline, to \`pluginNames\`, synthesize, and run ${LOCK_PLUGINS}`,
    });
  }
  return pipelines;
}

/** The controller runs `git` to read the Jenkinsfile, and agents run it for the checkout. */
export function gitPackages(jobs: readonly Job[]): Package[] {
  return jobs.some(isPipeline) ? [{ name: "git" }] : [];
}
