import { Construct } from "constructs";
import { CopiedSecret, MovedVoters, MoveLocal, OldGroup } from "../contracts/manifests/move";
import { MoveStage, stagesIn } from "../contracts/voters/stages";
import { ConfigurationError } from "../core/errors";
import { Lazy, TerraformLocal, TerraformStack } from "../core/terraform";
import { registerUnique } from "../core/unique-keys";
import { Secret } from "../machine/secrets/secret";
import { MesosMasters } from "../mesos";
import { OPEN_CLUSTER } from "../mesos/closed/open-choice";
import { checkSourceBlock } from "../network/cidr";
import { checkHosts, ExistingHostsProps, hostOptions } from "../nodes/existing-hosts";
import { accessManifest, asTemplates } from "../nodes/updates/operations-manifest";
import { VoterPlace } from "../nodes/updates/voter-place";
import { checkProperties } from "../properties/check-properties";
import { requireHostKeys } from "../remote/unknown-host-keys";
import { checkUnique } from "../settings/check-value";
import { ZooKeeperEnsemble } from "../zookeeper/zookeeper-ensemble";
import { OldHostRules, placementOf } from "./old-host-rules";

/** Properties of the move of a cluster. */
export interface ClusterMoveProps {
  /** The masters, with their new `nodes`. Keep the IDs of this construct and of the other components. */
  readonly masters: MesosMasters;

  /** The old machines: the properties of each `ExistingHosts` that you have removed from the stack. */
  readonly from: ExistingHostsProps[];

  /**
   * Files of the old hosts that the command copies into the Parameter Store. Each key is the name of a parameter, and each value a
   * `Secret.fromFile()`. Give the components `Secret.fromParameter()` with these names. Terraform never sees the values.
   *
   * A secret must be text, and the same on all hosts that have it. Replace a certificate for one host with a new one from the same CA. If a flag names
   * a whole file, such as the masters' `credentials`, copy that file, and write it to the same path with the `secret` of a `MachineContent`.
   * The command overwrites no parameter, and needs `ssm:GetParameters` and `ssm:PutParameter`.
   *
   * @default - none
   */
  readonly secrets?: Record<string, Secret>;

  /**
   * IPv4 networks that contain the old agents. Set them if you have many, because a security group has at most 60 rules for each direction.
   *
   * @default - the security groups get a rule for each address during the move
   */
  readonly agentCidrs?: string[];
}

/**
 * Names the existing hosts that a running cluster leaves, for machines in AWS or for other hosts. `mesos-constructs reconfigure` carries out
 * the move, and plans fail until it has finished. Remove this construct afterwards.
 *
 * ZooKeeper and the masters keep their quorum and their data, and frameworks keep their IDs. The old agents are drained. The command stops the
 * old daemons, and deletes none of their data.
 *
 * Without a move, a plan fails if the voters get different `nodes`, because the new machines would start an empty cluster. All old agents must
 * be registered. The old `zoo.cfg` must have no secret, and use the ports 2888 and 3888. The new ZooKeeper can have a later version if the old
 * one is at least 3.4.6.
 * @example
 * const masters = new MesosMasters(stack, "Masters", { zooKeeper, security: ClusterSecurity.open() });
 * new ClusterMove(stack, "Move", {
 *   masters,
 *   from: [
 *     {
 *       operatingSystem: OperatingSystem.UBUNTU_22_04,
 *       domainName: "example.internal",
 *       hosts: [11, 12, 13].map((n) => ({ hostname: `old-${n}`, address: `10.10.0.${n}` })),
 *       access: MachineAccess.ssh({ hostCertificateAuthority: "ssh-ed25519 AAAA..." }),
 *     },
 *   ],
 * });
 */
export class ClusterMove extends Construct {
  public constructor(scope: Construct, id: string, props: ClusterMoveProps) {
    super(scope, id);
    const { masters, from, secrets = {}, agentCidrs } = checkProperties(this, "ClusterMoveProps", props);
    const { path } = this.node;
    const ensemble = masters.zooKeeper instanceof ZooKeeperEnsemble ? masters.zooKeeper : undefined;
    const voters = ensemble === undefined ? [masters] : [ensemble, masters];
    const hostnames = from.flatMap(({ hosts }) => hosts.map(({ hostname }) => hostname));
    checkParts(this, voters, hostnames);
    if (masters._security.closed !== undefined) {
      throw new ConfigurationError(path, {
        what: "masters must not be hardened during a move, because they would refuse the old hosts",
        got: masters.node.path,
        fix: `set \`${OPEN_CLUSTER}\` on them, and harden the cluster after the move`,
      });
    }
    agentCidrs?.forEach((block) => checkSourceBlock(path, "agentCidrs", block));
    const groups = from.map((hosts) => oldGroup(this, hosts));
    const files = Object.entries(secrets).map(([parameter, secret]) => fileOf(path, parameter, secret));
    const stage = stagesIn(this)?.move;
    const rules = new OldHostRules(masters, stage?.path === path ? withAgentCidrs(stage, agentCidrs) : undefined);
    const describe = (component: (typeof voters)[number], version: string): MovedVoters => ({
      ...placementOf(component.nodes),
      path: component.node.path,
      version,
      place: VoterPlace.of(component).address,
    });
    voters.forEach((component) => VoterPlace.of(component).expectMove());
    masters._facts.agentRemoval?.spare(from.flatMap(hostsOf).map(({ fqdn }) => fqdn));
    const produce = (): MoveLocal => ({
      mesosConstructsMove: {
        from: groups,
        ...asTemplates({
          path,
          zooKeeper: ensemble && describe(ensemble, ensemble._version),
          masters: { ...describe(masters, masters._facts.packages.mesosVersion), requiresLogin: masters._api.requiresLogin },
          secrets: files.map((file) => ({ ...file, kmsKeyArn: keyOf(masters, file.parameter) })),
          connections: rules.connections,
        }),
      },
    });
    new TerraformLocal(this, "manifest", Lazy.anyValue({ produce }));
  }
}

function checkParts(
  move: Construct,
  voters: ReadonlyArray<MesosMasters | ZooKeeperEnsemble>,
  hostnames: readonly string[],
): void {
  const { path } = move.node;
  if (hostnames.length === 0) {
    throw new ConfigurationError(path, {
      what: "from must have at least one host",
      fix: "pass the properties of the old ExistingHosts",
    });
  }
  checkUnique(path, "host names of the old and the new machines", [
    ...hostnames,
    ...new Set(voters.flatMap(({ nodes }) => nodes.hostnames)),
  ]);
  const holder = registerUnique(move, "move");
  if (holder !== undefined) {
    throw new ConfigurationError(path, {
      what: `an app can have only one move, and ${holder} is another one`,
      fix: "finish that move first",
    });
  }
  for (const { node, nodes } of voters) {
    if (nodes._machines.access === undefined || TerraformStack.of(nodes) !== TerraformStack.of(move)) {
      throw new ConfigurationError(path, {
        what: `the machines of ${node.path} must have \`access\`, and be in the stack of the move`,
        got: nodes.node.path,
        fix: "set `access` on them, and create the move beside them",
      });
    }
  }
}

function oldGroup(move: Construct, props: ExistingHostsProps): OldGroup {
  const { path } = move.node;
  checkHosts(path, props);
  const { operatingSystem, domainName, batchSize = 1 } = props;
  const { access } = hostOptions(move, props);
  const hosts = hostsOf(props);
  for (const { address } of hosts) {
    const holder = registerUnique(move, "existing host", access._ssh?.bastion?.host ?? "", address);
    if (holder !== undefined) {
      throw new ConfigurationError(path, {
        what: `from must have only hosts that have left the stack, and ${holder} still has this one`,
        got: address,
        fix: "remove it there, because an update would stop its daemons",
      });
    }
  }
  requireHostKeys(
    move,
    access,
    hosts.map(({ hostname }) => hostname),
  );
  const texts = asTemplates({ operatingSystem: operatingSystem.toString(), domainName, batchSize, hosts });
  return { ...texts, access: accessManifest(move, access) };
}

function hostsOf({ hosts, domainName }: ExistingHostsProps): OldGroup["hosts"] {
  return hosts.map(({ hostname, address, fqdn = `${hostname}.${domainName}` }) => ({ hostname, address, fqdn }));
}

function fileOf(path: string, parameter: string, { _reference: file }: Secret): CopiedSecret {
  Secret.fromParameter(parameter);
  if (file.kind !== "file") {
    throw new ConfigurationError(path, {
      what: `secrets["${parameter}"] must be a Secret.fromFile()`,
      fix: "remove that entry, because the new machines can read this secret where it is",
    });
  }
  return { parameter, path: file.path, pattern: file.pattern };
}

/** The key with which the machines of the cluster expect a parameter to be encrypted. */
function keyOf(masters: MesosMasters, parameter: string): string | undefined {
  const nodes = [masters.zooKeeper, masters, ...masters._pools.all].flatMap(({ _nodes }) => _nodes ?? []);
  const secrets = nodes.flatMap(({ _machines }) => _machines.builders[0].secrets);
  return secrets.flatMap((each) => (each.kind === "parameter" && each.name === parameter ? (each.kmsKeyArn ?? []) : []))[0];
}

function withAgentCidrs({ oldAddresses: blocks }: MoveStage, agentCidrs = blocks.agents): MoveStage["oldAddresses"] {
  return { ...blocks, agents: blocks.agents.length === 0 ? [] : agentCidrs };
}
