import { ConfigurationError } from "../../core/errors";
import { element, xmlDocument } from "../../machine/files/xml";
import { checkUnique, checkValue, ValueType } from "../../settings/check-value";
import { literal, text } from "../../settings/value-types";
import type { JenkinsPipeline } from "./pipeline";
import { pipelineXml } from "./pipeline-files";

/** A freestyle project that runs a shell command on an agent. */
export interface JenkinsJob {
  /** Name of the job in Jenkins: letters, digits, spaces, and . _ - after an initial letter or digit. */
  readonly name: string;

  /** Label of the agent template that runs the job. */
  readonly label: string;

  /** Shell command (`sh -xe`). It runs in the job's workspace on the agent, or in the container if the template has a `dockerImage`. */
  readonly command: string;
}

export type Job = JenkinsJob | JenkinsPipeline;

export function isPipeline(job: Job): job is JenkinsPipeline {
  return "repositoryUrl" in job;
}

export const JOB_NAME = literal(
  text(
    /^[a-z0-9][\w .-]*(?<![ .])$/i,
    "letters, digits, inner spaces, and . _ -, starting with a letter or digit",
    "nightly-build",
  ),
);
const COMMAND: ValueType = {
  description: "a shell command without control characters, except tabs and line breaks",
  example: "make test",
  // XML cannot represent the other control characters.
  accepts: (value) => typeof value === "string" && value.trim() !== "" && !/[^\P{Cc}\n\t]|[\ufffe\uffff]/u.test(value),
};

export function checkJobs(path: string, jobs: readonly JenkinsJob[], labels: readonly string[]): void {
  for (const [index, { name = "", label, command = "" }] of jobs.entries()) {
    checkValue(path, { [`jobs[${index}].name`]: name }, JOB_NAME);
    checkValue(path, { [`jobs[${index}].command`]: command }, COMMAND);
    if (!labels.includes(label)) {
      throw new ConfigurationError(path, {
        what: `jobs[${index}].label must be the label of an agent template, or the job would never start`,
        got: label,
        fix: `use ${labels.join(" or ")}, or add a template`,
      });
    }
  }
  checkUnique(path, "lower-case names of jobs", jobs, ({ name }) => name.toLowerCase());
}

/** Returns a job in the form that Jenkins stores. */
export function jobXml(job: Job): string {
  return isPipeline(job) ? pipelineXml(job) : freestyleXml(job);
}

function freestyleXml({ label, command }: JenkinsJob): string {
  return xmlDocument({
    name: "project",
    content: [
      ...element("assignedNode", label),
      // Otherwise, Jenkins ignores the label.
      ...element("canRoam", false),
      ...element("builders", [{ name: "hudson.tasks.Shell", content: [{ name: "command", content: command }] }]),
    ],
  });
}
