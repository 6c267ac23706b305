import { execFile } from "child_process";
import { once } from "events";
import { mkdirSync, mkdtempSync, rmSync, statSync, writeFileSync } from "fs";
import { createServer, IncomingMessage, ServerResponse } from "http";
import { createServer as createTlsServer } from "https";
import { AddressInfo } from "net";
import { tmpdir } from "os";
import { dirname, join } from "path";
import { setTimeout } from "timers/promises";
import { promisify } from "util";
import { ImageProvider } from "../../../lib";
import { describeUnless } from "../../support/describe-unless";
import { settingsOf } from "../../support/formats/unit-file";
import { newCertificate } from "../../support/keys/certificate";
import { missingTools } from "../../support/tools";
import { agent } from "./agents";

const REGISTRY = "123456789012.dkr.ecr.eu-west-1.amazonaws.com";
const API = "api.ecr.eu-west-1.amazonaws.com";
const OTHER = "registry.example.com";
const LIFETIME_MS = 3000;

// One local server is the metadata service and a proxy that answers for all names itself, so no request leaves this computer.
describeUnless(missingTools("docker-credential-ecr-login", "curl"), "with Amazon's credential helper and curl, an agent", () => {
  const root = mkdtempSync(join(tmpdir(), "ecr-"));
  const local = (text: string) => text.replace(/\/(run|etc\/mesos-constructs|usr\/local\/sbin)\/ecr-login/g, `${root}$&`);
  const ecr = { password: "", issued: 0, isDown: false };
  const proxy = createServer(metadata);
  let network: Record<string, string | undefined>;
  let unit: string;
  let dropIn: string;

  function metadata({ url = "" }: IncomingMessage, response: ServerResponse): void {
    const role = {
      Code: "Success",
      AccessKeyId: "key",
      SecretAccessKey: "secret",
      Token: "t",
      Expiration: "2100-01-01T00:00:00Z",
    };
    response.setHeader("X-Aws-Ec2-Metadata-Token-Ttl-Seconds", "60");
    response.end(url.endsWith("/agents") ? JSON.stringify(role) : "agents");
  }

  function aws({ headers: { host, authorization } }: IncomingMessage, response: ServerResponse): void {
    const token = () => Buffer.from(`AWS:${ecr.password}`).toString("base64");
    if (host !== API) {
      response.end(authorization === undefined ? "anonymous" : authorization === `Basic ${token()}` ? "current" : "expired");
    } else if (ecr.isDown) {
      response.writeHead(400).end('{"__type":"AccessDeniedException"}');
    } else {
      // Real tokens are about as long.
      ecr.password = `${++ecr.issued}${"a+/b".repeat(700)}==`;
      const expiresAt = (Date.now() + LIFETIME_MS) / 1000;
      response.end(
        JSON.stringify({ authorizationData: [{ authorizationToken: token(), expiresAt, proxyEndpoint: `https://${REGISTRY}` }] }),
      );
    }
  }

  beforeAll(async () => {
    const machine = agent({ imageProviders: [ImageProvider.DOCKER], ecrRepositories: [`${REGISTRY}/web`] });
    for (const { path, content } of machine.files.filter((file) => local(file.path) !== file.path)) {
      mkdirSync(dirname(local(path)), { recursive: true });
      writeFileSync(local(path), local(content), { mode: 0o755 });
    }
    unit = local(machine.file("/usr/local/lib/systemd/system/ecr-login.service").content);
    dropIn = local(machine.file("/etc/systemd/system/mesos-agent.service.d/ecr-login.conf").content);
    mkdirSync(join(root, "run", settingsOf(unit, "Service", "RuntimeDirectory")[0]), { recursive: true });
    const { certificate, privateKey } = newCertificate([REGISTRY, API, OTHER]);
    const authority = join(root, "ca.pem");
    writeFileSync(authority, certificate);
    const tls = createTlsServer({ cert: certificate, key: privateKey }, aws);
    proxy.on("connect", (_, socket) => {
      socket.write("HTTP/1.1 200 OK\r\n\r\n");
      tls.emit("connection", socket);
    });
    await once(proxy.listen(0, "127.0.0.1"), "listening");
    const url = `http://127.0.0.1:${(proxy.address() as AddressInfo).port}`;
    const trust = { SSL_CERT_FILE: authority, CURL_CA_BUNDLE: authority };
    network = { PATH: process.env.PATH, AWS_EC2_METADATA_SERVICE_ENDPOINT: url, http_proxy: url, https_proxy: url, ...trust };
  });

  afterAll(() => {
    proxy.close();
    rmSync(root, { recursive: true });
  });

  async function runIn(text: string, [command, ...args]: string[]): Promise<string> {
    const variables = settingsOf(text, "Service", "Environment").map((line) => line.split("="));
    return (await promisify(execFile)(command, args, { env: { ...network, ...Object.fromEntries(variables) } })).stdout;
  }
  const renew = () => runIn(unit, settingsOf(unit, "Service", "ExecStart")[0].split(" "));
  /** With the options of Mesos' image provisioner. */
  const pull = async (registry: string) =>
    (await runIn(dropIn, ["curl", "-s", "-S", "-L", "-i", "--raw", "--http1.1", `https://${registry}/v2/web/manifests/1`])).match(
      /anonymous|current|expired/,
    )?.[0];

  test("pulls from other registries before it has a token", async () => {
    expect(await pull(OTHER)).toBe("anonymous");
  });

  test("sends the token only to ECR, and keeps it from other users", async () => {
    await renew();
    expect([await pull(REGISTRY), await pull(OTHER)]).toEqual(["current", "anonymous"]);
    expect(statSync(local("/run/ecr-login/netrc")).mode & 0o777).toBe(0o600);
  });

  test("uses a new token after the first has expired, without a restart", async () => {
    await setTimeout(LIFETIME_MS);
    ecr.password = "";
    expect(await pull(REGISTRY)).toBe("expired");
    await renew();
    expect([await pull(REGISTRY), ecr.issued]).toEqual(["current", 2]);
  });

  test("keeps its token if ECR refuses a new one", async () => {
    ecr.isDown = true;
    rmSync(local("/run/ecr-login/cache.json"));
    await expect(renew()).rejects.toThrow(`got no token for ${REGISTRY}`);
    expect(await pull(REGISTRY)).toBe("current");
  });
});
