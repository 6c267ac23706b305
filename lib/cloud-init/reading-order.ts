import { CloudConfigFile } from "./cloud-config";
import { repeatsBootCommands } from "./outbound";

const OF_MESOS = /^\/etc\/(mesos(-master|-slave|-agent)?\/|default\/mesos)/;
const OF_OTHER_SERVICES = /^\/(etc|etc\/default|opt|var\/lib)\/(zookeeper|marathon|metronome|jenkins|traefik)\b/;
const UNIT = /\/systemd\/system\//;

/** Sorts the files of a cloud-config for its readers: first the settings of Mesos and the other services, and last the programs. */
export function inReadingOrder(files: readonly CloudConfigFile[]): CloudConfigFile[] {
  return [...files].sort((a, b) => rankOf(a) - rankOf(b));
}

function rankOf({ path, content }: CloudConfigFile): number {
  if (repeatsBootCommands(path)) {
    return 5;
  }
  if (content.startsWith("#!") || /\.(py|groovy)$/.test(path)) {
    return 4;
  }
  if (UNIT.test(path)) {
    return 3;
  }
  return OF_MESOS.test(path) ? 0 : OF_OTHER_SERVICES.test(path) ? 1 : 2;
}
