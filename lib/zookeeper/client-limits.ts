/** ZooKeeper silently changes the session that a client asks for, and closes the connection of one that writes too much. */
import { Duration } from "../core/duration";
import { bySettings, ConfigurationError } from "../core/errors";
import { Size } from "../core/size";
import { isUnresolved } from "../machine/unresolved";
import { namesIn } from "../settings/kept-settings";
import { Entry } from "../settings/pass-through";
import { BUFFER, bufferIn, bufferOption, DEFAULT_BUFFER } from "./buffer";
import type { ZooKeeperModel } from "./zookeeper-model";

const MIN_TICKS = 2;
const MAX_TICKS = 20;

/** What Mesos, Marathon, and Metronome ask for by default, in milliseconds. */
const DEFAULT_SESSION = 10_000;

/** What an ensemble grants its clients. They are created later, and state what they need. */
export class ClientLimits {
  /** In milliseconds, if a client needs more than ZooKeeper's default. */
  private longestSession?: number;

  /** @param refresh renders the members' files again */
  public constructor(
    private readonly path: string,
    private readonly model: ZooKeeperModel,
    private readonly isAdopted: boolean,
    private readonly refresh: () => void,
  ) {}

  /** The lines of zoo.cfg that follow from the clients. */
  public get settings(): Entry[] {
    return this.longestSession === undefined ? [] : [["maxSessionTimeout", String(this.longestSession)]];
  }

  /** The members' `jute.maxbuffer` in bytes, if the user has set it. */
  public get buffer(): number | undefined {
    return bufferIn([...this.model.javaOpts, ...this.model.kept.shared.javaOpts]);
  }

  /**
   * Makes the ensemble grant a session, or refuses it. A limit that the user has set wins over the client's default.
   *
   * @param client path of the construct with the property
   */
  public grantSession(client: string, property: string, timeout: Duration | undefined): void {
    const wanted = timeout?.toMilliseconds() ?? DEFAULT_SESSION;
    const [tick, min, max] = ["tickTime", "minSessionTimeout", "maxSessionTimeout"].map((key) => this.valueOf(key));
    // References are negative numbers.
    if (tick === undefined || [wanted, tick, min, max].some((each) => !((each ?? 1) > 0))) {
      return;
    }

    const refusal = (bound: string, limit: number, fix: string) =>
      new ConfigurationError(client, {
        what: `${property} must be ${bound} ${Duration.milliseconds(limit)}, because ${this.path} would grant that instead`,
        properties: [property],
        got: timeout,
        fix,
        remedy: bySettings("zkSessionTimeout"),
      });
    const [shortest, longest] = [min ?? MIN_TICKS * tick, max ?? MAX_TICKS * tick];
    // Adopted hosts keep the settings with which they run.
    const isLimited = max !== undefined || this.isAdopted;
    if (timeout !== undefined && wanted < shortest) {
      const setting = min === undefined ? "tickTime" : "extraConfig.minSessionTimeout";
      throw refusal("at least", shortest, `increase it, or reduce the ensemble's ${setting}`);
    }
    if (timeout !== undefined && wanted > longest && isLimited) {
      throw refusal("at most", longest, `reduce it, or set the ensemble's maxSessionTimeout to ${timeout}`);
    }

    if (!isLimited && wanted > (this.longestSession ?? longest)) {
      this.longestSession = Math.ceil(wanted);
      this.refresh();
    }
  }

  /** The buffer does not follow the clients, because a member with a smaller one cannot load the znodes that it has stored. */
  public checkNodeSize(client: string, property: string, size: Size | undefined): void {
    const { buffer = DEFAULT_BUFFER } = this;
    const isKept = this.model.kept.entries.some(({ hostnames, javaOpts = [] }) => hostnames && bufferIn(javaOpts));
    if (size !== undefined && size.toBytes() > buffer && !isKept) {
      throw new ConfigurationError(client, {
        what: `${property} must be at most ${buffer} bytes, the ${BUFFER} of ${this.path}`,
        properties: [property],
        got: size,
        fix: `reduce it, or put "${bufferOption(size.toBytes())}" into the ensemble's javaOpts`,
      });
    }
  }

  /** A number in zoo.cfg, or NaN if it is a reference or if `adoptedSettings` decide. */
  private valueOf(key: string): number | undefined {
    const { settings, extraConfig, kept } = this.model;
    const value = [...settings, ...extraConfig].find(([name]) => name === key)?.[1];
    const isKept = kept.entries.some((entry) => [...namesIn(entry), ...(entry.unset ?? [])].includes(key));
    return isKept || isUnresolved(value) ? NaN : value === undefined ? undefined : Number(value);
  }
}
