import { Construct } from "constructs";
import { checkLater, Findings } from "../../core/check-later";
import { ReadOnlyApi } from "../../marathon/read-only-api";
import { guardTraefikProxy } from "../../migrations/marathon-options";
import { ConnectionRule } from "../../network/security-groups/connection-rule";
import { Connections } from "../../network/security-groups/connections";
import { Port } from "../../network/security-groups/port";
import { BUILT_IN_ACCESS } from "../../nodes/defaults/built-in-defaults";
import { INodes } from "../../nodes/nodes";
import { FrameworkSecrets, shareRole } from "../../workloads/secrets/framework-secrets";
import { TraefikDiscoveryProps } from "../traefik-props";
import { closeTraefik } from "./closed-traefik";

/** How Traefik reads Marathon: through the read-only API, or directly if Marathon is imported or not ready for secrets. */
export class MarathonAccess {
  private readonly secrets: FrameworkSecrets;
  private readonly proxy?: ReadOnlyApi;

  public constructor(
    private readonly scope: Construct,
    private readonly nodes: INodes,
    private readonly props: TraefikDiscoveryProps,
  ) {
    this.secrets = FrameworkSecrets.of(props.marathon);
    this.proxy = closeTraefik(scope, nodes, props) ?? this.installProxy();
    this.secrets.waitFor(nodes._machines.rollout?.lastSteps ?? []);
    if (this.secrets.holder !== undefined && this.secrets.holder.readyForSecrets === undefined) {
      this.checkDefaultProxy(this.secrets.holder.nodes);
    }
  }

  /** The settings of the connection. */
  public get settings() {
    const { proxy, props } = this;
    return {
      endpoints: (proxy ?? props.marathon).endpoints,
      authority: proxy?.closed?.authority,
      // Marathon's own password would read all variables.
      basicAuth: proxy?.hasPassword === true ? proxy.closed?.login : props.basicAuth,
    };
  }

  /** Lets Traefik's machines reach one port of Marathon. */
  public connect(machines: Connections): void {
    const { scope } = this;
    const { marathon } = this.props;
    const port = Port.tcp((this.proxy ?? marathon).port);
    ConnectionRule.between(scope, { from: machines, to: marathon.connections, port, description: "Traefik to Marathon" });

    const [ownGroup, marathonGroup] = [machines, marathon.connections].map(({ _peer }) =>
      "securityGroupId" in _peer ? _peer.securityGroupId : undefined,
    );
    checkLater(scope, () => this.findings(ownGroup !== undefined && ownGroup === marathonGroup));
  }

  private installProxy(): ReadOnlyApi | undefined {
    const { _nodes: instances, _readOnlyApi: api } = this.props.marathon;
    if (api === undefined || !this.secrets.hidesVariables) {
      return undefined;
    }
    instances?._machines.add({ role: api.role });
    return api;
  }

  /** Without secrets, only the default of `readyForSecrets` hides fields from Traefik. */
  private checkDefaultProxy(instances: INodes): void {
    const { scope, nodes, secrets } = this;
    const { marathon, template } = this.props;
    const readsVariables = {
      what: `template reads .Env, but ${marathon.node.path} hides the variables of applications from Traefik`,
      fix: "set readyForSecrets: false on Marathon, or use labels in the template",
    };
    checkLater(scope, () => ({ errors: /\.Env\b/.test(template ?? "") && !secrets.isUsed ? [readsVariables] : [] }));

    const isUpdated = [nodes, instances].every(({ _machines: { isInAws, access } }) => {
      return isInAws && access !== undefined && access !== BUILT_IN_ACCESS;
    });
    const facts = {
      construct: scope,
      hasTemplate: template !== undefined,
      isClosed: this.proxy?.closed !== undefined,
      isUpdated,
    };
    guardTraefikProxy(marathon, facts, () => secrets.isUsed);
  }

  /** Finds the ways around the proxy. In a hardened cluster, authentication and the firewall of the machines block them. */
  private findings(sharesGroup: boolean): Findings {
    const { nodes, secrets } = this;
    const used = this.proxy?.closed === undefined ? FrameworkSecrets.usedIn(this.scope) : [];
    const canRead = ({ service }: FrameworkSecrets) => `Traefik could read the secrets of ${service.node.path}`;
    const fix = "give Traefik dedicated machines with a separate role";
    const beside = used.find(({ holder }) => shareRole(nodes, holder?.nodes));
    const inCluster = used.find(({ holder }) => {
      const { masters } = holder ?? {};
      return masters && [masters, masters.zooKeeper, ...masters._pools.all].some(({ _nodes }) => _nodes === nodes);
    });
    const imported = {
      what: `marathon must not be imported, because ${canRead(secrets)} without a proxy on its machines`,
      fix: "create TraefikDiscovery in the app that defines Marathon",
    };
    const sameGroup = {
      what: `securityGroupId must differ from Marathon's, or ${canRead(secrets)}`,
      fix: "use a separate security group",
    };
    return {
      errors: [
        used.includes(secrets) && this.proxy === undefined ? imported : undefined,
        used.includes(secrets) && sharesGroup ? sameGroup : undefined,
        beside && {
          what: `nodes must not be the framework's machines or share their role, or ${canRead(beside)}`,
          got: nodes.node.path,
          fix,
        },
      ],
      warnings: [
        inCluster && {
          id: "traefik-on-cluster-machines",
          what: `${canRead(inCluster)} from ZooKeeper or Mesos, because it runs on the cluster's machines`,
          fix,
        },
      ],
    };
  }
}
