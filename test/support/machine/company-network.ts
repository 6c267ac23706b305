import { ChildProcess } from "child_process";
import { readFileSync, writeFileSync } from "fs";
import { join } from "path";
import { eventually } from "../eventually";
import { Certificate } from "../keys/certificate";
import { output } from "../tools";
import { Bench } from "./bench";
import { INTERNET } from "./internet";
import { spawnTied } from "./process";
import { Vpc } from "./vpc";

const PORT = 3128;

/** A Python script that serves its working directory over TLS. */
const WEB_SERVER = `import http.server as h, socketserver, ssl, sys
tls = ssl.SSLContext(ssl.PROTOCOL_TLS_SERVER)
tls.load_cert_chain(sys.argv[1])
server = socketserver.ThreadingTCPServer(("${INTERNET.webServer}", 443), h.SimpleHTTPRequestHandler)
server.socket = tls.wrap_socket(server.socket, server_side=True)
server.serve_forever()`;

/** tinyproxy, and a server at https://packages.example.com, in the bench's internet. */
export class CompanyNetwork {
  public static readonly PROXY = `http://${INTERNET.operator}:${PORT}`;

  /** Removes the rules that allow direct connections to the internet. */
  public static withoutInternet(vpc: Vpc): Vpc {
    return { ...vpc, rules: vpc.rules.filter(({ peer }) => peer !== "0.0.0.0/0") };
  }

  /**
   * @param folder for settings and logs
   * @param served files of the web server
   */
  public static async start(bench: Bench, folder: string, served: string, server: Certificate): Promise<CompanyNetwork> {
    const write = (name: string, lines: readonly string[]) => {
      writeFileSync(join(folder, name), `${lines.join("\n")}\n`, { mode: 0o600 });
      return join(folder, name);
    };
    const log = join(folder, "proxy.log");
    const hosts = write(
      "hosts",
      Object.entries(INTERNET.names).map(([name, address]) => `${address} ${name}`),
    );
    const settings = write("proxy.conf", [`Port ${PORT}`, `Listen ${INTERNET.operator}`, `LogFile "${log}"`, "LogLevel Connect"]);
    const pem = write("server.pem", [server.certificate, server.privateKey]);
    const enter = `--net=${bench.namespaces.internet}`;
    const proxy = 'mount --bind "$0" /etc/hosts && exec tinyproxy -d -c "$1"';
    const processes = [
      spawnTied(["nsenter", enter, "unshare", "--mount", "sh", "-c", proxy, hosts, settings]),
      spawnTied(["nsenter", enter, `--wd=${served}`, "python3", "-c", WEB_SERVER, pem]),
    ];
    processes.forEach(({ stderr }) => stderr?.resume());
    await eventually(60, async () => {
      const listening = output("nsenter", [enter, "ss", "-Hltn"]);
      [`${INTERNET.operator}:${PORT}`, `${INTERNET.webServer}:443`].forEach((each) => expect(listening).toContain(each));
    });
    return new CompanyNetwork(processes, log);
  }

  private constructor(
    private readonly processes: readonly ChildProcess[],
    private readonly log: string,
  ) {}

  /** The servers that machines asked the proxy for, such as `GET packages.example.com`. */
  public get destinations(): string[] {
    const requests = readFileSync(this.log, "utf8").matchAll(/Request \(.*?\): (\w+) (?:http:\/\/)?([^/ ]+)/g);
    return [...new Set([...requests].map(([, method, host]) => `${method} ${host}`))].sort();
  }

  public stop(): void {
    this.processes.forEach((each) => each.kill());
  }
}
