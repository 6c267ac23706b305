import { WarningDetails } from "../../core/warning-ids";
import { isApplied, Setting } from "./setting";
import { UNKNOWN } from "./variables";

/** A server that Jenkins' own machine connects to. Its port is NaN if synthesis cannot know it. */
interface Server {
  readonly setting: Setting;
  readonly host: string;
  readonly port: number;
  readonly scheme?: string;
}

const DEFAULT_PORTS: Readonly<Record<string, number>> = { http: 80, https: 443, ssh: 22, git: 9418, ldap: 389, ldaps: 636 };

const ADDRESS = /^(?:(?<scheme>[a-z+]+):\/\/)?(?:[^@/\s]*@)?(?<host>\[[\da-f:]+\]|[^:/\s]+)(?::(?<port>[^/\s]*))?(\/\S*)?$/i;
const SHORT_SSH = /^[\w.-]+@([^:/\s]+):\S+$/;
const LOOPBACK = /^(localhost|127\.[\d.]+|\[::1\])$/i;

/** The keys with the URLs of servers. */
const URL_KEY = /(url|uri|remote|endpoint)$/i;

/** Keys with addresses for browsers or for build agents, and those with Jenkins' own address. */
const FOR_OTHERS =
  /^(appearance|tool|location|templates|browser|properties|.*NodeProperties|.*theme.*|(jenkins|hook|authorization|endSession|.*logout|.*redirect).*ur[li])$/i;

/**
 * Warns about servers on ports that security groups block. The library cannot add the rule, because it lacks the server's network.
 *
 * @param hasProxy whether the machine sends its HTTP requests to a proxy
 */
export function blockedServers(root: Setting, isBlocked: (port: number) => boolean, hasProxy: boolean): WarningDetails[] {
  const usesProxy = hasProxy || root.get("jenkins.proxy.name") !== undefined;
  const servers = [...urls(root), ...hostsWithPorts(root), ...directories(root)]
    .filter(({ host, port }) => port > 0 && !LOOPBACK.test(host))
    .filter(({ scheme = "" }) => !(usesProxy && scheme.startsWith("http")));

  return [...new Map(servers.map(({ port, setting }) => [port, setting]))]
    .filter(([port]) => isBlocked(port))
    .map(([port, { label, position }]) => ({
      id: "jenkins-unreachable-server",
      what: `${label} uses port ${port}, but no outbound rule of Jenkins allows it${/securityRealm/i.test(position.key) ? ", so logins fail" : ""}`,
      fix: `call connections.allowToCidr() with the server's network and Port.tcp(${port})`,
    }));
}

function serverAt(setting: Setting, address: string, defaultPort = NaN): Server {
  const { scheme, host = "", port } = (ADDRESS.exec(address.toLowerCase())?.groups ?? {}) as Partial<Record<string, string>>;
  // An unknown value can contain a port.
  const usual = host === "" || host.endsWith(UNKNOWN) ? NaN : scheme === undefined ? defaultPort : DEFAULT_PORTS[scheme];
  return { setting, scheme, host, port: Number(port ?? usual) };
}

function urls(root: Setting): Server[] {
  return root
    .descendants((setting) => isApplied(setting) && !FOR_OTHERS.test(setting.position.name))
    .filter(({ position }) => URL_KEY.test(position.name))
    .map((setting) => serverAt(setting, setting.text.replace(SHORT_SSH, "ssh://$1:22")));
}

function hostsWithPorts(root: Setting): Server[] {
  const servers = (keys: string, hostKey: string, portKey: string, defaultPort: (parent: Setting) => number) =>
    root.all(keys).flatMap((parent) => {
      const port = Number(parent.get(portKey)?.text || defaultPort(parent));
      return parent.all(hostKey).flatMap((setting) => (setting.text === "" ? [] : { setting, host: setting.text, port }));
    });
  const smtp = (account: Setting) => (account.get("useSsl")?.isTrue === true ? 465 : 25);

  return [
    ...servers("unclassified.mailer", "smtpHost", "smtpPort", smtp),
    ...servers("unclassified.email-ext|extendedEmailPublisher.mailAccount", "smtpHost", "smtpPort", smtp),
    ...servers("jenkins.nodes.permanent.launcher.ssh|sshLauncher", "host", "port", () => 22),
    ...servers("jenkins.proxy", "name", "port", () => NaN),
  ];
}

function directories(root: Setting): Server[] {
  const servers = (keys: string, defaultPort?: number) =>
    root
      .all(`jenkins.securityRealm.${keys}`)
      .flatMap((setting) => setting.text.split(/[\s,]+/).map((address) => serverAt(setting, address, defaultPort)));

  // Without a port, Active Directory's plugin chooses among several.
  return [...servers("ldap|ldapSecurityRealm.configurations.server", 389), ...servers("activeDirectory.domains.servers")];
}
