import { Construct } from "constructs";
import { checkLater, Findings } from "../../core/check-later";
import { ConfigurationError } from "../../core/errors";
import { MachineRole } from "../../machine/machine-fragment";
import { ReadOnlyApi } from "../../marathon/read-only-api";
import { ConnectionRule } from "../../network/security-groups/connection-rule";
import { Connections } from "../../network/security-groups/connections";
import { Port } from "../../network/security-groups/port";
import { INodes } from "../../nodes/nodes";
import { FrameworkSecrets, shareRole } from "../../workloads/secrets/framework-secrets";
import { TraefikDiscoveryProps } from "../traefik-props";
import { closeTraefik } from "./closed-traefik";

/**
 * How Traefik reads Marathon: directly, or through the read-only API in a hardened cluster and with secrets. An application can add the first secret
 * after Traefik exists, which switches Traefik to that API.
 */
export class MarathonAccess {
  private readonly secrets: FrameworkSecrets;
  private proxy?: ReadOnlyApi;

  public constructor(
    private readonly scope: Construct,
    private readonly nodes: INodes,
    private readonly props: TraefikDiscoveryProps,
  ) {
    this.secrets = FrameworkSecrets.of(props.marathon);
    this.proxy = closeTraefik(scope, nodes, props);
    this.secrets.waitFor(nodes._machines.rollout?.lastSteps ?? []);
    this.useProxy();
  }

  /** The current settings of the connection. */
  public get settings() {
    const { proxy, props } = this;
    return {
      endpoints: (proxy ?? props.marathon).endpoints,
      authority: proxy?.closed?.authority,
      // Marathon's own password would read all variables.
      basicAuth: proxy?.hasPassword === true ? proxy.closed?.login : props.basicAuth,
    };
  }

  /** Returns a role that always has the current `settings`. */
  public role(create: () => MachineRole): MachineRole {
    let current = { proxy: this.proxy, role: create() };
    return {
      name: current.role.name,
      configure: (machine) => {
        current = current.proxy === this.proxy ? current : { proxy: this.proxy, role: create() };
        return current.role.configure(machine);
      },
    };
  }

  /** Lets Traefik's machines reach one port of Marathon. */
  public connect(machines: Connections): void {
    const { scope, nodes } = this;
    const { marathon } = this.props;
    const rule = () => ({
      from: machines,
      to: marathon.connections,
      port: Port.tcp((this.proxy ?? marathon).port),
      description: "Traefik to Marathon",
    });
    ConnectionRule.between(scope, rule());
    const [ownGroup, marathonGroup] = [machines, marathon.connections].map(({ _peer }) =>
      "securityGroupId" in _peer ? _peer.securityGroupId : undefined,
    );
    this.secrets.onFirstUse(() => {
      if (this.proxy !== undefined) {
        return;
      }
      // The synthesis has already listed the direct connection for the user's firewalls.
      if (ownGroup === undefined || marathonGroup === undefined) {
        throw new ConfigurationError(marathon.node.path, {
          what: `secretEnv requires allowedSecrets on existing hosts, because it changes the port that ${scope.node.path} connects to`,
          fix: 'set it, for example to { parameterPaths: ["/apps"] }',
        });
      }
      ConnectionRule.remove(scope, rule());
      this.useProxy();
      ConnectionRule.between(scope, rule());
      nodes._machines.refresh();
    });
    checkLater(scope, () => this.findings(ownGroup !== undefined && ownGroup === marathonGroup));
  }

  private useProxy(): void {
    const { _nodes: instances, _readOnlyApi: api } = this.props.marathon;
    if (this.proxy === undefined && this.secrets.hidesVariables && api !== undefined) {
      this.proxy = api;
      instances?._machines.add({ role: api.role });
    }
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
