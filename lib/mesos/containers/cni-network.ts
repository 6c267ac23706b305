import { ConfigurationError } from "../../core/errors";
import { FileOrigin, mentionOf } from "../../core/file-origins";
import { jsonText } from "../../machine/files/reference-escapes";
import { checkValue } from "../../settings/check-value";
import { inFile, readJsonFile } from "../../settings/user-file";
import { literal, text } from "../../settings/value-types";
import { cniConfigFromJson } from "../files/cni-file";
import { listOf, withKnownKeys } from "../files/file-source";
import { bridgeConfig, CniBridgeProps } from "./cni-bridge";
import { bridgeOf, checkCniConfig, CniConfig, PORT_MAPPER } from "./cni-config";

/** Properties of `CniNetwork.portMapper`. */
export interface CniPortMapperProps {
  /**
   * Chain for the rules in the iptables table `nat`, at most 28 characters (`chain`). The first mapped port creates it, and it remains until the
   * machine restarts.
   *
   * @default - `MESOS-` and the network's name in capitals
   */
  readonly chain?: string;

  /**
   * An interface whose packets are not redirected (`excludeDevices`), at most one.
   *
   * @default - the network's bridge, so that its containers can reach services on the machine itself; none with other plugins
   */
  readonly excludeDevices?: string[];
}

/**
 * A network that Mesos containers can join by name (isolator `network/cni`). A task selects it in `network_infos`, and a Marathon application
 * in `networks`. All other tasks use the machine's network.
 *
 * @see https://mesos.apache.org/documentation/latest/cni/
 */
export class CniNetwork {
  /**
   * A bridge on each machine, with addresses that are valid on that machine only. Containers reach everything that their machine reaches. To
   * accept connections from other machines, add `CniNetwork.portMapper`.
   *
   * If Docker enables IP forwarding, it drops the packets of other networks. The library therefore enables forwarding before Docker starts on
   * agents with the containerizer `docker`. If the machine image starts Docker earlier, containers have no outbound connections until the
   * next boot.
   *
   * @param name name of the network: at most 64 letters, digits, and . _ -
   * @param props the bridge and its addresses
   * @see https://www.cni.dev/plugins/current/main/bridge/
   */
  public static bridge(name: string, props: CniBridgeProps): CniNetwork {
    return new CniNetwork(name, bridgeConfig(`CniNetwork ${name}`, props));
  }

  /**
   * A network with ports of its machine mapped to its tasks, as listed in their `port_mappings`. The plugin mesos-cni-port-mapper maps them and
   * delegates everything else to the network's own plugin. Requires Mesos 1.1.0.
   *
   * @param delegate the network, which keeps its name
   * @param props how to create the rules
   * @see https://mesos.apache.org/documentation/latest/cni/#a-port-mapper-plugin
   */
  public static portMapper(delegate: CniNetwork, props: CniPortMapperProps = {}): CniNetwork {
    const { name, _config } = delegate;
    const path = `CniNetwork ${name}`;
    if (delegate._mapsPorts) {
      throw new ConfigurationError(path, {
        what: "the network already maps ports",
        fix: "call CniNetwork.portMapper() only once",
      });
    }
    const { chain = `MESOS-${name.toUpperCase().replace(/[^A-Z0-9_-]/g, "-")}` } = props;
    checkValue(path, { chain }, text(/^[A-Za-z0-9_][\w-]{0,27}$/, "a name of 1 to 28 letters, digits, and _ -", "MESOS-WEB"));
    const bridge = bridgeOf(_config);
    const { excludeDevices = bridge === undefined ? [] : [bridge] } = props;
    if (excludeDevices.length > 1) {
      throw new ConfigurationError(path, {
        what: "excludeDevices must have at most one interface",
        got: excludeDevices,
        fix: "keep the most important one; Mesos ignores all but the last",
      });
    }
    return new CniNetwork(name, { type: PORT_MAPPER, excludeDevices, chain, delegate: { cniVersion: VERSION, ..._config } });
  }

  /**
   * A network of any plugin. The library checks the fields that Mesos reads, and the plugin checks the others.
   *
   * @param name name of the network: at most 64 letters, digits, and . _ -
   * @param config the configuration from the plugin's documentation, without the name: `type`, usually `ipam`, and optionally `dns`.
   * `cniVersion` is 0.2.0 by default, or can be 0.1.0. Mesos doesn't support later versions.
   */
  // eslint-disable-next-line @typescript-eslint/no-explicit-any
  public static of(name: string, config: Record<string, any>): CniNetwork {
    return new CniNetwork(name, checkCniConfig(`CniNetwork ${name}`, config));
  }

  /**
   * A network from an existing configuration file, with the checks of `CniNetwork.of` and `CniNetwork.portMapper`.
   *
   * On AWS, give it the name server `169.254.169.253`, which knows the names of the cluster.
   *
   * @param file path of a JSON file on the computer that synthesizes the stack
   */
  public static fromFile(file: string): CniNetwork {
    const path = `CniNetwork: ${file}`;
    const json = readJsonFile("CniNetwork", file);
    const network = inFile(path, () => CniNetwork.fromJson(path, json));
    network._origin = { where: file, mentions: new RegExp(`${mentionOf(network.name).source}|cniNetworks|portMapper`) };
    return network;
  }

  private static fromJson(path: string, json: unknown): CniNetwork {
    const { name, ...config } = cniConfigFromJson(path, json);
    if (config.type !== PORT_MAPPER) {
      return new CniNetwork(name as string, checkCniConfig(path, config));
    }
    const { delegate, chain, excludeDevices, type: _type, ...others } = config;
    // The port mapper gives its delegate the network's name.
    const { name: _name, ...inner } = withKnownKeys(path, "delegate", delegate, ["type"]);
    const network = new CniNetwork(name as string, checkCniConfig(path, inner));
    checkCniConfig(path, { ...others, type: inner.type });
    const mapper = CniNetwork.portMapper(network, { chain, excludeDevices: listOf(excludeDevices) } as CniPortMapperProps);
    return new CniNetwork(network.name, { ...mapper._config, ...others });
  }

  /** Name of the network, which tasks select it by. */
  public readonly name: string;

  /** @internal */
  public _origin?: FileOrigin;

  /**
   * @internal
   */
  public readonly _config: CniConfig;

  private constructor(name: string, config: CniConfig) {
    const type = text(/^[A-Za-z0-9][\w.-]{0,63}$/, "1 to 64 letters, digits, and . _ -, starting with a letter or digit", "web");
    checkValue("CniNetwork", { name }, literal(type));
    this.name = name;
    this._config = config;
  }

  /**
   * Contents of the network's file.
   * @internal
   */
  public get _file(): string {
    return `${jsonText({ cniVersion: VERSION, name: this.name, ...this._config }, 2)}\n`;
  }

  /**
   * Whether the network needs the port mapper from the Mesos packages.
   * @internal
   */
  public get _mapsPorts(): boolean {
    return this._config.type === PORT_MAPPER;
  }
}

/** The latest version whose results Mesos can read. */
const VERSION = "0.2.0";
