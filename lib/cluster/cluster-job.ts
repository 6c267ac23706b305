import {
  IMetronomeJob,
  MetronomeDeploymentSettings,
  MetronomeJobProps,
  MetronomeJobSettings,
  MetronomeNetwork,
} from "../metronome";
import { checkAtMostOne } from "../settings/at-most-one";
import { checkImageTag, checkPullHasImage, isLatest } from "../settings/image-tags";
import { TASK_RESOURCES } from "./task-defaults";

/** Options of `MesosCluster.addJob()`: those of `MetronomeJob`, and a short form for an image. */
export interface ClusterJobOptions extends MetronomeJobSettings, MetronomeDeploymentSettings {
  /**
   * Name of the job in Metronome. Changing it replaces the job.
   *
   * @default - the construct ID in lowercase, such as `daily-report` for `DailyReport`. The team `shop` gets `shop.daily-report`
   */
  readonly id?: string;

  /**
   * Docker image, such as `debian:12`. This is short for `docker.image` in a bridge network.
   *
   * @default - `cmd` runs in the file system of its agent
   */
  readonly image?: string;

  /**
   * Whether each run pulls `image`, even if its agent has it. This is short for `docker.forcePullImage`.
   *
   * @default - in both forms, true with the tag `latest` or without a tag
   */
  readonly forcePullImage?: boolean;

  /**
   * Jobs whose successful runs start this job. While a job has dependencies, a deployment that updates a different job restarts
   * Metronome's leader. Active runs continue. A team's job cannot have dependencies.
   *
   * @default - none; the job runs by its schedule, or on request
   */
  readonly dependencies?: IMetronomeJob[];

  /**
   * Name of a role from `addTaskRole()` of the team, for a cluster from `fromClusterAttributes()`. Otherwise, use `taskRole` of the result.
   *
   * @default - a team's containers have no AWS credentials
   */
  readonly taskRoleName?: string;
}

/** Expands the short form, and adds the defaults. */
export function jobProps(path: string, name: string, options: ClusterJobOptions): Omit<MetronomeJobProps, "metronome"> {
  const { image, forcePullImage, ...settings } = options;
  checkAtMostOne(path, { image, docker: settings.docker, ucr: settings.ucr });
  checkPullHasImage(path, options);
  checkImageTag(path, "image", image ?? (settings.docker ?? settings.ucr)?.image);

  const container = image === undefined ? {} : { docker: { image, forcePullImage }, networks: [MetronomeNetwork.bridge()] };
  return withJobDefaults({ id: name, ...container, ...settings });
}

function withJobDefaults<Settings extends MetronomeJobSettings>(settings: Settings): Settings {
  const { docker, ucr } = settings;
  return {
    ...TASK_RESOURCES,
    ...settings,
    docker: docker && isLatest(docker.image) ? { ...docker, forcePullImage: docker.forcePullImage ?? true } : docker,
    ucr: ucr && isLatest(ucr.image) ? { ...ucr, forcePull: ucr.forcePull ?? true } : ucr,
  };
}
