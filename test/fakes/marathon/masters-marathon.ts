import { once } from "events";
import { mkdirSync, writeFileSync } from "fs";
import { createServer, Server } from "https";
import { AddressInfo } from "net";
import { dirname, join, normalize } from "path";
import { secretsFile } from "../../../lib/frameworks/framework-role";
import { certificateFile } from "../../../lib/frameworks/java-keystore";
import { httpHealthCheck } from "../../../lib/machine/health-check";
import { MachineFacts } from "../../../lib/machine/placeholders";
import { HTTP_CREDENTIALS } from "../../../lib/marathon/marathon-model";
import { newCertificate } from "../../support/keys/certificate";

const APPS = [{ id: "/web", container: { volumes: [{ hostPath: "/srv" }] } }, { id: "/plain" }];

/**
 * Starts the Marathon of a hardened cluster, and writes the files that it has on a master's machine. Its framework ID is `m`.
 *
 * @param files the folder of `runLocally()`
 * @param overrides documents by their path. By default, no application has a persistent volume
 * @param password the one in the machine's file. Marathon accepts only the default
 */
export async function startMastersMarathon(files: string, overrides: object, password = "secret"): Promise<Server> {
  const { certificate, privateKey } = newCertificate(["localhost"]);
  const pages: Record<string, unknown> = { "/v2/apps": { apps: APPS }, "/v2/info": { frameworkId: "m" }, ...overrides };
  const server = createServer({ cert: certificate, key: privateKey }, ({ url = "", headers }, response) => {
    const status = headers.authorization !== `Basic ${btoa("admin:secret")}` ? 401 : url in pages ? 200 : 404;
    response.writeHead(status).end(JSON.stringify(pages[url] ?? {}));
  });
  await once(server.listen(0, "127.0.0.1"), "listening");
  // This name moves the service's folder from /etc into the test's.
  const service = `..${files}`;
  const api = { scheme: "https", port: (server.address() as AddressInfo).port, path: "/v2/leader" } as const;
  const checks = [httpHealthCheck(service, { fqdn: "localhost" } as MachineFacts, api)];
  mkdirSync(dirname(normalize(certificateFile(service))));
  writeFileSync(normalize(certificateFile(service)), certificate);
  writeFileSync(normalize(secretsFile(service)), `${HTTP_CREDENTIALS}="admin:${password}"\n`);
  writeFileSync(join(files, "health.json"), JSON.stringify({ checks }));
  return server;
}
