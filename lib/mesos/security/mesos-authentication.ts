import { ConfigurationError } from "../../core/errors";
import { checkCredential, MesosCredential } from "./mesos-credential";

/**
 * The clients that must authenticate to the masters. To authenticate a framework of this library, set its property `authentication`.
 *
 * A running cluster needs three applies, or masters and agents reject each other. docs/composing.md#authentication has the steps.
 *
 * @see https://mesos.apache.org/documentation/latest/authentication/
 */
export interface MesosAuthentication {
  /**
   * Whether frameworks must authenticate, through the old API and through HTTP (`authenticate_frameworks`, `authenticate_http_frameworks`, and
   * `http_framework_authenticators`).
   *
   * @default true
   */
  readonly frameworks?: boolean;

  /**
   * The agents' credential. If set, agents must authenticate (`authenticate_agents`, and the agents' `credential`).
   *
   * @default - none; any client that can reach the masters' port can join the cluster as an agent
   */
  readonly agents?: MesosCredential;

  /**
   * Whether the HTTP endpoints and web UIs of masters and agents require authentication (`authenticate_http_readonly`,
   * `authenticate_http_readwrite`). Users log in with a principal and secret from `credentials`. Masters also accept the credentials of agents
   * and frameworks. /health, /version, /redirect, and /help remain open.
   *
   * Since Mesos 1.3, executors that use HTTP then authenticate to their agent with a token (`authenticate_http_executors`, `jwt_secret_key`).
   * Mesos' own executors support this. Older agents cannot run task groups, such as pods, with this setting.
   *
   * @default true
   */
  readonly http?: boolean;

  /**
   * Credentials of operators, tools, and frameworks outside this library.
   *
   * @default - none; an error if `http` is true and there is no `operator`, because nobody could use the endpoints
   */
  readonly credentials?: MesosCredential[];

  /**
   * The library's own credential for a running cluster. It needs one for health checks, and for settings such as `MesosRoleWeight`. The masters
   * accept it like one of `credentials`, and their machines store it in a file that only root can read. The ACLs must allow its actions.
   *
   * A `MesosFramework` needs it too, besides its own `authentication`.
   *
   * @default - none; settings of the running cluster are an error if the HTTP endpoints require authentication
   */
  readonly operator?: MesosCredential;
}

/** The agents' own credentials in a hardened cluster. */
export interface AgentLogins {
  /** The credential that agents send to the masters, even if these do not require it. */
  readonly credential?: MesosCredential;
  /** The credential for the agents' HTTP endpoints. */
  readonly http: MesosCredential;
  /** Whether these endpoints accept no other credential. */
  readonly isExclusive: boolean;
}

interface RegisteredCredential extends MesosCredential {
  /** Path of the construct that registered it. */
  readonly owner: string;
}

/** The authentication settings of a cluster, and all credentials that its masters know. */
export class ClusterAuthentication {
  /** Whether frameworks must authenticate. */
  public readonly frameworks: boolean;

  /** The agents' credential, if they must authenticate. */
  public readonly agents?: MesosCredential;

  /** The credential of the library's programs on the masters' machines. */
  public readonly operator?: MesosCredential;

  /** The credentials of users of the HTTP endpoints, if they require authentication. */
  public readonly http?: readonly MesosCredential[];

  private readonly registered = new Map<string, RegisteredCredential>();
  private readonly listeners: Array<() => void> = [];

  /**
   * @param path path of the masters
   * @param props without it, nobody must authenticate
   */
  public constructor(
    private readonly path: string,
    props?: MesosAuthentication,
    private readonly logins?: AgentLogins,
  ) {
    this.frameworks = props !== undefined && props.frameworks !== false;
    const credentials = (props?.credentials ?? []).map((credential, index) =>
      checkCredential(path, `authentication.credentials[${index}]`, credential),
    );
    if (props?.agents !== undefined) {
      this.agents = checkCredential(path, "authentication.agents", props.agents);
      this.register(path, this.agents);
    }
    if (props?.operator !== undefined) {
      this.operator = checkCredential(path, "authentication.operator", props.operator);
      credentials.push(this.operator);
    }
    credentials.forEach((credential) => this.register(path, credential));
    if (props !== undefined && props.http !== false) {
      if (credentials.length === 0) {
        throw new ConfigurationError(path, {
          what: "authentication.http requires credentials, because nobody could use the HTTP endpoints without them",
          fix: "set authentication.credentials or authentication.operator, or set http to false",
        });
      }
      this.http = [...new Map(credentials.map((credential) => [credential.principal, credential])).values()];
    }
  }

  /** The credential that agents send, and those that their HTTP endpoints require. */
  public get ofAgents(): Pick<ClusterAuthentication, "agents" | "http"> {
    const { agents, http, logins } = this;
    return logins === undefined
      ? { agents, http }
      : { agents: agents ?? logins.credential, http: http && [...(logins.isExclusive ? [] : http), logins.http] };
  }

  /** The credential for the agents' HTTP endpoints, if they do not accept those of the masters. */
  public get agentLogin(): MesosCredential | undefined {
    return this.logins?.isExclusive === true ? this.logins.http : undefined;
  }

  /** Whether any client must authenticate. */
  public get isOn(): boolean {
    return this.frameworks || this.agents !== undefined || this.http !== undefined;
  }

  /** The credentials that the masters know, by principal. */
  public get credentials(): readonly MesosCredential[] {
    return [...this.registered.values()]
      .sort((a, b) => (a.principal < b.principal ? -1 : 1))
      .map(({ principal, secret }) => ({ principal, secret }));
  }

  /** Registers a framework's credential. It can be missing only if frameworks need not authenticate. */
  public addFramework(owner: string, credential: MesosCredential | undefined): void {
    if (credential !== undefined) {
      this.register(owner, credential);
    } else if (this.frameworks) {
      throw new ConfigurationError(owner, {
        what: `authentication is required by the masters ${this.path}`,
        fix: "set it to a principal and a secret, or set authentication: { frameworks: false } on the masters",
      });
    }
  }

  /** Calls the listener after each new credential. */
  public onCredentialAdded(listener: () => void): void {
    this.listeners.push(listener);
  }

  private register(owner: string, { principal, secret }: MesosCredential): void {
    const known = this.registered.get(principal);
    if (known === undefined) {
      this.registered.set(principal, { principal, secret, owner });
      this.listeners.forEach((listener) => listener());
    } else if (JSON.stringify(known.secret._reference) !== JSON.stringify(secret._reference)) {
      throw new ConfigurationError(owner, {
        what: `a principal must have the same secret as in ${known.owner}`,
        got: principal,
        fix: "use the same secret, or a different principal",
      });
    }
  }
}
