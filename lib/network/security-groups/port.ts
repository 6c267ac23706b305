import { ConfigurationError } from "../../core/errors";
import { checkPort } from "../../core/ports";

/** A TCP or UDP port, or a range of TCP ports. */
export class Port {
  /**
   * One TCP port.
   *
   * @param port port number from 1 to 65535
   */
  public static tcp(port: number): Port {
    return new Port("tcp", port, port);
  }

  /**
   * One UDP port.
   *
   * @param port port number from 1 to 65535
   */
  public static udp(port: number): Port {
    return new Port("udp", port, port);
  }

  /**
   * A range of TCP ports, including both ends.
   *
   * @param fromPort first port, from 1 to 65535
   * @param toPort last port, from `fromPort` to 65535
   */
  public static tcpRange(fromPort: number, toPort: number): Port {
    return new Port("tcp", checkPort("Port", "fromPort", fromPort), checkPort("Port", "toPort", toPort));
  }

  /** `tcp` or `udp`. */
  public readonly protocol: string;

  /** First port. */
  public readonly fromPort: number;

  /** Last port. For one port, this equals `fromPort`. */
  public readonly toPort: number;

  private constructor(protocol: string, from: number, to: number) {
    [from, to].forEach((port) => checkPort("Port", "port", port));
    if (from > to) {
      throw new ConfigurationError("Port", {
        what: "toPort must not be lower than fromPort",
        got: `${from} to ${to}`,
        fix: `use Port.tcpRange(${to}, ${from})`,
      });
    }
    this.protocol = protocol;
    this.fromPort = from;
    this.toPort = to;
  }

  /** The port or range with its protocol, such as `5050/tcp` or `31000-32000/tcp`. */
  public toString(): string {
    const { protocol, fromPort, toPort } = this;
    return fromPort === toPort ? `${fromPort}/${protocol}` : `${fromPort}-${toPort}/${protocol}`;
  }
}
