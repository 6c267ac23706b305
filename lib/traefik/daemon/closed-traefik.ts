import { Construct } from "constructs";
import { checkLater } from "../../core/check-later";
import { ConfigurationError } from "../../core/errors";
import { ReadOnlyApi } from "../../marathon/read-only-api";
import { hideRoleFromServices, keepApartFromAgents } from "../../mesos/closed/closed-machines";
import { orOpenCluster } from "../../mesos/closed/open-choice";
import { INodes } from "../../nodes/nodes";
import { TraefikDiscoveryProps } from "../traefik-props";

/** In a hardened cluster, installs and returns the read-only API of Marathon. Traefik faces clients, so it must not be able to start tasks. */
export function closeTraefik(scope: Construct, nodes: INodes, props: TraefikDiscoveryProps): ReadOnlyApi | undefined {
  const { masters, node, _nodes: instances, _readOnlyApi: api } = props.marathon;
  const { closed } = masters._security;
  if (closed === undefined || api?.closed === undefined || instances === undefined) {
    if (closed?.isEnforced === true) {
      throw new ConfigurationError(scope.node.path, {
        what: "marathon must not be imported in a hardened cluster, because Traefik needs a read-only API on its machines",
        got: node.path,
        fix: orOpenCluster("create TraefikDiscovery in the app that defines Marathon"),
      });
    }
    return undefined;
  }
  const given = (["basicAuth", "dcosToken", "marathonTls"] as const).find((name) => props[name] !== undefined);
  if (given !== undefined) {
    throw new ConfigurationError(scope.node.path, {
      what: `${given} is not allowed in a hardened cluster, which connects Traefik to a read-only API of Marathon`,
      fix: orOpenCluster("remove it"),
    });
  }
  const besideMetronome = {
    what: "nodes must not run Metronome in a hardened cluster, because it has no authentication and Traefik could start jobs",
    got: nodes.node.path,
    fix: orOpenCluster("remove `nodes` to give Traefik dedicated machines"),
  };
  checkLater(scope, () => ({ errors: closed.metronomeNodes.has(nodes.node.path) ? [besideMetronome] : [] }));
  keepApartFromAgents(scope, nodes, closed);
  hideRoleFromServices(scope, nodes);
  instances._machines.add({ role: api.role });
  return api;
}
