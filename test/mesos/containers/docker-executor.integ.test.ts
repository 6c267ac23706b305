import { execFile } from "child_process";
import { once } from "events";
import { writeFileSync } from "fs";
import { createServer } from "http";
import { AddressInfo } from "net";
import { join } from "path";
import { promisify } from "util";
import { DockerEngine } from "../../../lib";
import { temporaryFolder } from "../../support/tools";
import { agent, contentOf, XENIAL } from "./agents";

const SCRIPT = "/usr/local/sbin/mesos-docker-executor";
const docker = DockerEngine.vendor();

test.each([
  ["mesos-agent", {}],
  ["mesos-slave", XENIAL],
])("%s starts the executor for Docker through the script", (service, props) => {
  const dropIn = contentOf(agent({ ...props, docker }), `/etc/systemd/system/${service}.service.d/launcher.conf`);
  expect(dropIn).toContain("Environment=MESOS_LAUNCHER_DIR=/var/lib/mesos-launcher\n");
  expect(dropIn).toContain(`ln -sf ${SCRIPT} /var/lib/mesos-launcher/mesos-docker-executor\n`);
});

test.each([{}, { docker, flags: { launcherDir: "/opt/helpers" } }])("other agents do not have it (%#)", (props) => {
  expect(agent(props).text).not.toContain(SCRIPT);
});

describe("a health check reaches its task", () => {
  const folder = temporaryFolder();
  const server = createServer((_, response) => response.end("healthy"));
  beforeAll(() => once(server.listen(0, "127.0.0.1"), "listening"));
  afterAll(() => server.close());

  test.each([
    { PATH: "/app/bin:$PATH" },
    { http_proxy: "http://proxy.invalid:3128", no_proxy: "169.254.170.2" },
    { ALL_PROXY: "http://proxy.invalid:3128" },
  ])("with %j", async (env) => {
    writeFileSync(join(folder, "mesos-docker-executor"), '#!/bin/sh\nexec curl -sS "$@"\n', { mode: 0o755 });
    const script = agent({ docker }).file(SCRIPT).content.replace("/usr/libexec/mesos", folder);
    const url = `http://127.0.0.1:${(server.address() as AddressInfo).port}/`;
    const { stdout } = await promisify(execFile)("/bin/sh", ["-c", script, "executor", url], { env });
    expect(stdout).toBe("healthy");
  });
});
