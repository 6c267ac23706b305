import { pythonProgram } from "../bundler/program";
import { checkUnprivilegedPort } from "../core/ports";
import { ClosedFramework } from "../frameworks/closed-framework";
import { endpointsOf } from "../frameworks/framework-model";
import { frameworkUnit } from "../frameworks/framework-role";
import { jsonText } from "../machine/files/reference-escapes";
import { combineFragments, MachineFragment, MachineRole, SecretFile } from "../machine/machine-fragment";
import { MachineFacts } from "../machine/placeholders";
import { Secret } from "../machine/secrets/secret";
import { secretFile } from "../machine/secrets/secret-files";
import { INodes } from "../nodes/nodes";
import { MarathonModel } from "./marathon-model";
import { MarathonHttpCredentials, MarathonServiceProps } from "./marathon-props";

/**
 * Marathon has one user, who can do everything. This proxy on its machines can only read applications. It is nginx, unless Marathon
 * is ready for secrets. Then it is a program that also hides every field that routing does not need.
 */
export interface ReadOnlyApi {
  readonly endpoints: string[];
  readonly port: number;
  /** Whether the proxy has Marathon's password, which its clients therefore do not need. */
  readonly hasPassword: boolean;
  /** In a hardened cluster: the credentials of its clients, and the certificate of the CA that signed the proxy's certificate. */
  readonly closed?: { readonly login: MarathonHttpCredentials; readonly authority: Secret };
  /** The proxy. Clients add it to Marathon's machines, so that it runs only if it has a client. */
  readonly role: MachineRole;
}

interface ProxiedMarathon {
  readonly nodes: INodes;
  readonly model: MarathonModel;
  readonly closed?: ClosedFramework;
  readonly secrets: { readonly hidesVariables: boolean };
}

const USER = "marathon-reader";

export function readOnlyApi(
  path: string,
  { nodes, model, closed, secrets }: ProxiedMarathon,
  { httpCredentials, readOnlyPort = 8444 }: MarathonServiceProps,
): ReadOnlyApi {
  const port = checkUnprivilegedPort(path, "readOnlyPort", readOnlyPort, "Marathon");
  const [api] = model.apiPorts;
  const tls = closed?.tls ?? (api.scheme === "http" ? undefined : model.tls);
  const access = closed && { login: { user: "reader", password: closed.password("reader") }, authority: closed.authority };

  const service = `${model.serviceName}-read-only`;
  const folder = `/etc/${service}`;
  const file = (name: string, content: SecretFile["content"] | Secret) => secretFile(service, USER, `${folder}/${name}`, content);
  const unit = (documentation: string, execStart: string) => ({
    name: `${service}.service`,
    content: frameworkUnit(nodes.operatingSystem, {
      description: "Read-only API of Marathon",
      documentation,
      user: USER,
      environmentFiles: [],
      workingDirectory: "/",
      execStart,
    }),
  });
  const loginFile = (name: string, login?: MarathonHttpCredentials) =>
    login === undefined ? [] : [file(name, [encoded(login)])];

  const filter = ({ privateIp, fqdn }: MachineFacts): MachineFragment => ({
    files: [
      { path: `${folder}/proxy.py`, content: pythonProgram("installed.read_only_api") },
      {
        path: `${folder}/proxy.json`,
        content: `${jsonText({ port, marathon: [privateIp, api.port, fqdn], tls: tls !== undefined, login: httpCredentials !== undefined, users: access !== undefined })}\n`,
      },
    ],
    secretFiles: [...loginFile("login", httpCredentials), ...loginFile("users", access?.login)],
    units: [
      unit(
        "https://mesosphere.github.io/marathon/",
        `${nodes.operatingSystem._facts.python} ${folder}/proxy.py ${folder}/proxy.json`,
      ),
    ],
  });

  const nginx = (machine: MachineFacts, login: MarathonHttpCredentials, marathon: MarathonHttpCredentials): MachineFragment => ({
    packages: [{ name: "nginx" }],
    services: [{ name: "nginx", state: "masked" }],
    secretFiles: [
      file("nginx.conf", [configuration(machine, port, api.port), encoded(marathon), '";\n}}}\n']),
      file("users", [`${login.user}:{PLAIN}`, { secret: login.password._reference }]),
    ],
    units: [unit("https://nginx.org/en/docs/", `/usr/sbin/nginx -c ${folder}/nginx.conf`)],
  });

  const configure = (machine: MachineFacts): MachineFragment =>
    combineFragments(
      secrets.hidesVariables || access === undefined || httpCredentials === undefined
        ? filter(machine)
        : nginx(machine, access.login, httpCredentials),
      {
        users: [{ name: USER, home: "/nonexistent" }],
        secretFiles: tls && [file("certificate.pem", tls.certificate), file("key.pem", tls.privateKey)],
        services: [{ name: service, state: "started" }],
        ports: [{ port, what: `${model.what} read-only API` }],
        health: [{ kind: "port", service, host: machine.privateIp, port }],
      },
    );

  return {
    get endpoints() {
      return endpointsOf(nodes.fqdns, { ...api, port });
    },
    port,
    hasPassword: httpCredentials !== undefined,
    closed: access,
    role: { name: path, configure },
  };
}

function encoded({ user, password }: MarathonHttpCredentials): SecretFile["content"][number] {
  return { base64: [`${user}:`, { secret: password._reference }] };
}

/** The configuration of nginx, up to Marathon's password. */
function configuration({ fqdn, privateIp }: MachineFacts, port: number, apiPort: number): string {
  return [
    "daemon off; pid /tmp/pid; error_log stderr; events {}",
    "http {",
    "access_log off;",
    ...["client_body", "proxy", "fastcgi", "uwsgi", "scgi"].map((name) => `${name}_temp_path /tmp;`),
    "server {",
    `listen ${port} ssl;`,
    "ssl_protocols TLSv1.2 TLSv1.3; ssl_certificate certificate.pem; ssl_certificate_key key.pem;",
    "auth_basic Marathon; auth_basic_user_file users;",
    "location / { return 403; }",
    "location @follower { return 503; }",
    "location ~ ^/(ping|v2/(apps|tasks|events))\\z {",
    "limit_except GET { deny all; }",
    `proxy_pass https://${privateIp}:${apiPort}$uri$is_args$args;`,
    "proxy_http_version 1.1; proxy_buffering off; proxy_read_timeout 1h;",
    // Followers redirect the event stream to the leader's full API. After an error, clients try the next instance.
    "proxy_intercept_errors on; error_page 302 = @follower;",
    "proxy_pass_request_headers off;",
    "proxy_set_header Accept $http_accept;",
    `proxy_set_header Host ${fqdn}:${apiPort};`,
    'proxy_set_header Authorization "Basic ',
  ].join("\n");
}
