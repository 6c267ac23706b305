import { spawn } from "child_process";
import { once } from "events";
import { mkdtempSync, rmSync, writeFileSync } from "fs";
import { AddressInfo, connect, createServer } from "net";
import { tmpdir } from "os";
import { join } from "path";
import { pythonProgram } from "../../../lib/bundler/program";
import { eventually } from "../eventually";
import { Certificate } from "../keys/certificate";
import { pythonPath } from "../programs/pythons";

export interface ProxyOptions {
  readonly python?: string;
  readonly tls?: Certificate;
  /** Marathon's login, as `user:password`. */
  readonly login?: string;
  /** The login that clients need. */
  readonly users?: string;
}

export interface RunningProxy {
  readonly port: number;
  stop(): Promise<void>;
}

/** Runs the proxy that hides secrets from Traefik, in front of a test server on this computer. */
export async function startProxy(marathonPort: number, { python, tls, login, users }: ProxyOptions = {}): Promise<RunningProxy> {
  const probe = createServer().listen(0, "127.0.0.1");
  await once(probe, "listening");
  const { port } = probe.address() as AddressInfo;
  await once(probe.close(), "close");
  const folder = mkdtempSync(join(tmpdir(), "read-only-"));
  const marathon = ["127.0.0.1", marathonPort, "marathon-1"];
  const files = {
    "proxy.py": pythonProgram("installed.read_only_api").replace('(self, ("", ', '(self, ("127.0.0.1", '),
    "proxy.json": JSON.stringify({ port, marathon, tls: Boolean(tls), login: Boolean(login), users: Boolean(users) }),
    login: btoa(login ?? ""),
    users: btoa(users ?? ""),
    "certificate.pem": tls?.certificate ?? "",
    "key.pem": tls?.privateKey ?? "",
  };
  Object.entries(files).forEach(([name, text]) => writeFileSync(join(folder, name), text));
  const child = spawn(pythonPath(python), [join(folder, "proxy.py"), join(folder, "proxy.json")], { stdio: "ignore" });
  const exited = once(child, "exit");
  await eventually(30, async () => {
    const socket = connect(port, "127.0.0.1");
    await once(socket, "connect");
    socket.destroy();
  });
  return {
    port,
    async stop() {
      child.kill();
      await exited;
      rmSync(folder, { recursive: true });
    },
  };
}
