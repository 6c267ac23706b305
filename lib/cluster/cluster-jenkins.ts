import { JenkinsMesosOptions } from "../jenkins";

/** Options of `addJenkins()`. */
// eslint-disable-next-line @typescript-eslint/no-empty-object-type -- programs name this type, and jsii has no aliases
export interface ClusterJenkinsOptions extends JenkinsMesosOptions {}
