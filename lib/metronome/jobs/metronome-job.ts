import { Construct, IConstruct } from "constructs";
import { checkProperties } from "../../core/check-properties";
import type { Duration } from "../../core/duration";
import { requireApi } from "../../frameworks/framework-api";
import { requiredAttributes, validatePlacement } from "../../frameworks/placement-checks";
import { ClusterSetting } from "../../remote/cluster-setting";
import { wholeSeconds } from "../../settings/value-types";
import { JOB_PROGRAM } from "../metronome-api";
import type { IMetronomeService } from "../metronome-service";
import { jobComparison, resolveJob } from "./job-model";
import { MetronomeJobOptions } from "./job-options";

/** A job of a Metronome service: one of the library's, or an existing one. */
export interface IMetronomeJob extends IConstruct {
  /** Name of the job. */
  readonly jobId: string;

  /**
   * Address of the step that deploys the job, if it is in this app.
   * @internal
   */
  readonly _step?: string;
}

/** Attributes of an existing job, for `MetronomeJob.fromMetronomeJobAttributes`. */
export interface MetronomeJobAttributes {
  /** Name of the job. */
  readonly jobId: string;
}

const DEFAULT_SECONDS = 300;

/** Properties of a job. */
export interface MetronomeJobProps extends MetronomeJobOptions {
  /** The Metronome service that runs the job. Its machines need `access`, because one of them deploys the job. */
  readonly metronome: IMetronomeService;

  /**
   * Jobs that must succeed before each run of this job. Excludes `schedule`. Since Metronome 0.6.70.
   *
   * @default - none; the job runs by its schedule, or on request
   */
  readonly dependencies?: IMetronomeJob[];

  /**
   * Whether to stop running instances of the job when you remove it from the stack.
   *
   * @default false - the removal waits for them, up to `timeout`
   */
  readonly stopCurrentJobRuns?: boolean;

  /**
   * How long to wait for Metronome, in whole seconds.
   *
   * @default Duration.minutes(5)
   */
  readonly timeout?: Duration;
}

/**
 * A job of Metronome, with its schedule. A changed property updates the job. If the job is already up to date, the step is a no-op. Removing the
 * construct removes the job.
 *
 * @see https://dcos.github.io/metronome/
 */
export class MetronomeJob extends Construct implements IMetronomeJob {
  /**
   * Imports an existing job, for `dependencies` of others.
   *
   * @param scope parent construct
   * @param id construct ID
   * @param attributes attributes of the job
   */
  public static fromMetronomeJobAttributes(scope: Construct, id: string, attributes: MetronomeJobAttributes): IMetronomeJob {
    return new ImportedJob(scope, id, attributes);
  }

  /** Name of the job. */
  public readonly jobId: string;

  /**
   * @internal
   */
  public readonly _step: string;

  public constructor(scope: Construct, id: string, props: MetronomeJobProps) {
    super(scope, id);
    props = checkProperties(this, "MetronomeJobProps", props);
    const { metronome, dependencies = [], stopCurrentJobRuns = false, constraints = [] } = props;
    const { path } = this.node;
    const { host, client, cleanup, version } = requireApi(this, metronome);
    const jobIds = dependencies.map(({ jobId }) => jobId);
    const { id: jobId, definition, schedule } = resolveJob(path, props, version, jobIds);
    this.jobId = jobId;
    const seconds = wholeSeconds(path, "timeout", props.timeout) ?? DEFAULT_SECONDS;
    const common = { ...client, id: jobId };
    const { run, ...fields } = definition;
    const shown = { ...fields, ...(run as object), ...(schedule === undefined ? {} : { schedule }) };
    this._step = new ClusterSetting(this, "Job", {
      host: { ...host, dependsOn: [...host.dependsOn, ...dependencies.flatMap(({ _step }) => _step ?? [])] },
      values: Object.fromEntries(
        Object.entries(shown).map(([name, value]) => [name, typeof value === "string" ? value : JSON.stringify(value)]),
      ),
      program: JOB_PROGRAM,
      input: () => ({ ...common, job: definition, schedule, comparison: jobComparison(version) }),
      seconds,
      removal: {
        settings: cleanup,
        key: `job ${jobId}`,
        input: () => ({ ...common, stopCurrentJobRuns }),
        seconds,
        manualCommand: `DELETE ${client.endpoints[0]}/v1/jobs/${jobId}?stopCurrentJobRuns=${stopCurrentJobRuns}`,
      },
    }).address;
    const requirements = {
      subject: `the job ${jobId}`,
      docker: props.docker !== undefined,
      attributes: requiredAttributes(constraints),
      ports: [],
    };
    this.node.addValidation({ validate: () => validatePlacement(path, metronome.masters, requirements) });
  }
}

class ImportedJob extends Construct implements IMetronomeJob {
  public readonly jobId: string;

  public constructor(scope: Construct, id: string, { jobId }: MetronomeJobAttributes) {
    super(scope, id);
    this.jobId = jobId;
  }
}
