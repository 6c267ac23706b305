import { JenkinsMesosOptions } from "../jenkins";

/** Options of `addJenkins()`. */
export interface ClusterJenkinsOptions extends JenkinsMesosOptions {}
