import { Size } from "../core";

/** Marathon's default of a whole CPU would leave small agents no room for a release, and few programs start in its 128 MiB. */
export const TASK_RESOURCES = { cpus: 0.25, mem: Size.mebibytes(512) };
