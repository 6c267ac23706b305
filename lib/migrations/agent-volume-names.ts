/**
 * The present name of a data volume, by its former name. The first release of 0.1.0 named the volumes of agents after the service
 * in their packages.
 */
export const FORMER_VOLUME_NAMES: Readonly<Record<string, string>> = { "mesos-slave": "mesos-agent" };
