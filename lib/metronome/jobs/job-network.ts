import { Construct } from "constructs";
import satisfies from "semver/functions/satisfies";
import { ConfigurationError } from "../../core/errors";
import { orOpenCluster } from "../../mesos/closed/open-choice";
import { IMesosMasters } from "../../mesos/cluster";
import { namesDockerNetwork } from "../../mesos/security/docker-root";
import { guardJobNetwork } from "../../migrations/application-defaults";
import { MetronomeJobOptions } from "./job-options";
import { MetronomeNetwork } from "./network";

/** Earlier versions run every job in the network of its machine. */
const NETWORKS = ">=0.6.42";

/** In a hardened cluster, gives a job of the Docker engine a bridge. Even an image that runs as root then stays behind its agent's firewall. */
export function withJobNetwork<Options extends MetronomeJobOptions>(
  job: Construct,
  options: Options,
  masters: IMesosMasters,
  version: string,
): Options {
  const { docker, networks = [] } = options;
  if (masters._security.closed?.isEnforced !== true || docker === undefined || namesDockerNetwork(docker)) {
    return options;
  }

  const hasNetworks = satisfies(version, NETWORKS);
  if (networks.length > 0) {
    return hasNetworks || networks.some(({ _mode }) => _mode !== "host") ? options : { ...options, networks: undefined };
  }
  if (!hasNetworks) {
    throw new ConfigurationError(job.node.path, {
      what: "docker requires Metronome 0.6.42 or later in a hardened cluster, because earlier versions cannot run a job in a bridge",
      got: version,
      fix: orOpenCluster("upgrade Metronome, or set networks: [MetronomeNetwork.host()]"),
    });
  }

  guardJobNetwork(job, masters);
  return { ...options, networks: [MetronomeNetwork.bridge()] };
}
