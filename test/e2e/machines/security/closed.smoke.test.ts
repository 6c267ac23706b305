import { mkdirSync, symlinkSync, writeFileSync } from "fs";
import { join } from "path";
import { MachineDefaultsProps, MesosAgentPool } from "../../../../lib";
import { TOKEN } from "../../../../lib/core/tokens";
import { fillPlaceholders } from "../../../../lib/machine/placeholders";
import { connect } from "../../../fakes/secrets/aws-on-bench";
import { FakeAws } from "../../../fakes/secrets/fake-aws";
import { FakeDownloads, started } from "../../../fakes/vendors/fake-downloads";
import { generateSecrets } from "../../../support/aws/generate-secrets";
import { eventually } from "../../../support/eventually";
import { certificateOf, newAuthority, tenAuthorities } from "../../../support/keys/certificate";
import { Bench, buildPackagesLayer, describeMachines, Machine, vendorRepository } from "../../../support/machine";
import { CompanyNetwork } from "../../../support/machine/company-network";
import { plannedObjects } from "../../../support/plan/planned-objects";
import { plannedRoles } from "../../../support/plan/planned-roles";
import { plannedVpc } from "../../../support/plan/planned-vpc";
import { temporaryFolder } from "../../../support/tools";
import { connections, listen } from "../ports";
import { FINISHED } from "../tasks";
import { Worker } from "../topologies/worker";
import { AUTHORITY, awsCertificate, documented, DOMAIN, execute, isElectionOpen, lookAround } from "./closed-cluster";
import { closedStack, downloads, SERVER } from "./closed-stack";

/** A program in place of the Systems Manager agent, which is part of the image. */
function addSystemsManager(image: string): void {
  const units = join(image, "etc/systemd/system");
  mkdirSync(join(units, "multi-user.target.wants"), { recursive: true });
  writeFileSync(join(units, "amazon-ssm-agent.service"), "[Service]\nExecStart=/bin/sleep infinity\n");
  symlinkSync("../amazon-ssm-agent.service", join(units, "multi-user.target.wants/amazon-ssm-agent.service"));
}

describeMachines("a new hardened cluster whose only way out is a proxy", describeCluster);

function describeCluster(): void {
  const fakes = new FakeDownloads();
  const parameters: Record<string, string> = {};
  const folder = temporaryFolder();
  let company: MachineDefaultsProps;
  let stackWith: (defaults: MachineDefaultsProps) => ReturnType<typeof closedStack>;
  let network: CompanyNetwork;
  let aws: FakeAws;
  let bench: Bench;
  let node: Machine;
  let agent: Machine;

  beforeAll(async () => {
    const files = downloads(fakes);
    const vendor = await vendorRepository({ more: fakes.folder });
    fakes.file("key.asc", vendor.publicKey);
    const authority = newAuthority();
    const certificate = awsCertificate(folder);
    // The last one vouches for S3, as the authority of a proxy that inspects TLS would.
    const caCertificates = [...tenAuthorities(), authority.certificate, certificate.certificate];
    company = { proxy: { url: CompanyNetwork.PROXY }, caCertificates };
    stackWith = (defaults) => closedStack(vendor, files, defaults);
    const stack = stackWith(company);
    await generateSecrets(stack, parameters);
    aws = await FakeAws.start();
    await aws.setUp({ parameters, instances: plannedRoles(stack), s3: { objects: plannedObjects(stack) } });
    const image = join(folder, "image");
    addSystemsManager(image);
    const vpc = CompanyNetwork.withoutInternet(plannedVpc(stack, { hasS3: true }));
    bench = await Bench.start(vpc, { vendor, image: `${image}:${await buildPackagesLayer()}` });
    network = await CompanyNetwork.start(bench, folder, fakes.folder, certificateOf(authority, ["packages.example.com"]));
    await connect(aws, bench, certificate.file);
    await bench.powerOn();
    await bench.keepingLogs("closed", () => Promise.all(bench.machines.map((machine) => machine.settled())));
    [node, agent] = [bench.machine("node-1"), bench.machine("agents-0001")];
  });
  afterAll(async () => {
    network?.stop();
    await bench?.stop();
    await aws?.stop();
    fakes.remove();
  });

  const observe = (name: string, body: () => Promise<void>) => test(name, () => bench.keepingLogs(name, body));
  const marathon = () => ({ principal: "marathon", secret: parameters["/c/frameworks/marathon/mesos"] });
  const login = (principal: string) => `-u ${principal}:${parameters[`/c/principals/${principal}`]}`;
  const status = async (options: string) =>
    Number(await agent.run(`curl -s -o /dev/null -w '%{http_code}' --cacert ${AUTHORITY} ${options}`));
  const MASTER = `https://node-1.${DOMAIN}:5050`;

  /** Runs a command with the variables of a running service. */
  const like = (service: string, command: string) =>
    `xargs -0 -a /proc/$(systemctl show -p MainPID --value ${service})/environ sh -c 'exec env -i "$@" ${command}' -`;
  const FETCH = `curl -fsS -m 20 -o /dev/null ${SERVER}/key.asc`;

  observe("boots without an error, although direct connections fail", async () => {
    for (const machine of bench.machines) {
      const { errors, output } = await machine.cloudInit();
      expect([errors, output.match(/.*(retrying|ignore cloud-init).*/g)]).toEqual([[], null]);
    }
    // 28 is a timeout.
    expect((await agent.try(`curl -m 2 ${SERVER}`)).status).toBe(28);
  });

  observe("runs all services from a cloud-config that does not fit into user data", async () => {
    expect(node.userData).not.toContain("path: /usr/local/sbin/write-secrets");
    const services = "zookeeper mesos-master marathon traefik jenkins telegraf".split(" ");
    await eventually(120, () => node.run(services.map((name) => `systemctl is-active ${name}`).join(" && ")));
    await started(bench.machine("metronome-1"), "metronome");
  });

  observe("gives the proxy to agents, Java, and the Systems Manager agent", async () => {
    await agent.run(like("mesos-agent", FETCH));
    await agent.run(like("amazon-ssm-agent", FETCH));
    const keytool = like("marathon", "keytool -printcert -sslserver packages.example.com");
    expect(await node.run(keytool)).toContain("Issuer: CN=authority");
    expect(await node.run("keytool -list -cacerts -storepass changeit | grep -c ^debian:mesos-constructs-")).toBe("12\n");
  });

  observe("denies a task everything in the manual's table", async () => {
    await eventually(120, () =>
      agent.run(`curl -sf --cacert ${AUTHORITY} ${login("admin")} ${MASTER}/slaves | grep agents-0001`),
    );
    expect(await lookAround(agent, marathon())).toEqual(documented("closed"));
  });

  observe("lets only masters reach the port of Marathon's driver", async () => {
    await listen(node, 9090);
    const reached = await Promise.all([node, agent].map((machine) => connections(machine, [[node, 9090]])));
    expect(reached).toEqual([["node-1 9090"], []]);
  });

  observe("has no password and no key that the tasks' user can read, except the key of executors", async () => {
    const secrets = Object.entries(parameters).filter(([name]) => !/(certificate|authority)$/.test(name));
    const patterns = secrets.map(([, value]) => value.split("\n")[10] ?? value).join("\n");
    const places = "/etc /var/log /var/lib/cloud /var/lib/mesos /proc/[0-9]*/cmdline /proc/[0-9]*/environ";
    await agent.run(`echo '${patterns}' > /root/patterns`);
    const search = (user: string) =>
      agent.run(`runuser -u ${user} -- grep -rlsF -D skip -f - ${places} < /root/patterns || true`);
    expect(await search("root")).toContain("/etc/mesos/credential\n");
    expect(await search("tasks")).toBe("/etc/mesos/tls/mesos-executor/key.pem\n");
  });

  observe("lets the agents' role read only their own secrets, and no role the authority's key", async () => {
    const readable = async (machine: Machine) => {
      const script = [
        'import runpy; fetch = runpy.run_path("/usr/local/sbin/write-secrets")["fetch_secret"]',
        `for name in ${JSON.stringify(Object.keys(parameters).sort())}:`,
        "  try: fetch(name); print(name)",
        '  except Exception as error: assert b"AccessDenied" in error.body',
      ];
      return (await machine.run(`set -a; . /etc/mesos-constructs/proxy.env; python3 - <<'E'\n${script.join("\n")}\nE`))
        .trim()
        .split("\n");
    };
    const others = (await readable(agent)).filter((name) => !name.startsWith("/c/tls/agents-0001."));
    expect(others).toEqual(["/c/principals/agents", "/c/principals/agents-http", "/c/tls/authority"]);
    expect(await readable(node)).not.toContain("/c/tls/authority-key");
  });

  observe("accepts each credential only for its own work", async () => {
    const weights = `-X PUT -d '[{"role":"a","weight":2}]' ${MASTER}/weights`;
    const answers = (request: string) =>
      Promise.all(["admin", "metrics", "agents", "agents-http"].map((name) => status(`${login(name)} ${request}`)));
    expect(await answers(weights)).toEqual([200, 403, 403, 401]);
    expect(await answers(`${MASTER}/metrics/snapshot`)).toEqual([200, 200, 403, 401]);
    expect(await answers(`https://agents-0001.${DOMAIN}:5051/state`)).toEqual([401, 401, 401, 200]);
    expect(await status(weights)).toBe(401);
    const schedule = (windows: object[]) => `-d '${JSON.stringify({ windows })}' ${MASTER}/maintenance/schedule`;
    const window = { machine_ids: [{ hostname: "unused" }], unavailability: { start: { nanoseconds: 1 } } };
    expect(await answers(schedule([window]))).toEqual([200, 403, 403, 401]);
    // No ACL prevents this, as the manual says.
    expect(await answers(schedule([]))).toEqual([200, 200, 200, 401]);
    const identities = [
      marathon(),
      { ...marathon(), user: "root" },
      { ...marathon(), user: "nobody" },
      { principal: "agents", secret: parameters["/c/principals/agents"] },
      { ...marathon(), secret: "wrong" },
    ];
    const ran = await Promise.all(
      identities.map((identity, index) => agent.try(`timeout 30 ${execute(`t${index}`, "true", identity)} | ${FINISHED}`)),
    );
    expect(ran.map((result) => result.status === 0)).toEqual([true, false, false, false, false]);
  });

  observe("protects the masters' znodes and role from the services beside them", async () => {
    await eventually(60, async () => expect(await isElectionOpen(node)).toBe(false));
    const reaches = async (user: string) =>
      (await node.try(`runuser -u ${user} -- bash -c ': < /dev/tcp/169.254.169.254/80'`)).status === 0;
    expect(await Promise.all(["root", "marathon", "traefik", "zookeeper"].map(reaches))).toEqual([true, false, false, false]);
  });

  observe("lets Traefik read Marathon's applications, and nothing else", async () => {
    const { environment } = await started(node, "traefik");
    const toml = await node.run("cat /etc/traefik/traefik.toml");
    const [endpoint] = JSON.parse(await node.run("cat /etc/traefik/task-filter.json")).endpoints;
    const [user, password] = ["httpBasicAuthUser", "httpBasicPassword"].map(
      (key) => new RegExp(`${key} = "(.*)"`).exec(toml)?.[1],
    );
    const curl = (path: string, options = "") =>
      node.run(
        `runuser -u traefik -- curl -s --path-as-is -w '%{http_code}' --cacert ${environment.SSL_CERT_FILE} -u ${user}:${password} ${options} '${endpoint}${path}'`,
      );
    const code = async (path: string, options = "") => Number(await curl(path, `-o /dev/null ${options}`));
    const query = "/v2/apps?embed=apps.tasks";
    // The fake's answer also has a variable.
    await eventually(60, async () => expect(await curl(query)).toBe(`{"path": "${query}"}200`));
    expect(await code("/v2/info/../apps")).toBe(403);
    expect(await Promise.all(["POST", "PUT", "DELETE", "PATCH"].map((method) => code("/v2/apps", `-X ${method}`)))).toEqual([
      501, 501, 501, 501,
    ]);
    expect([await code("/v2/info"), await code("/v2/apps/../info"), await code("/v2/apps%0a")]).toEqual([403, 403, 403]);
    expect(await code("/v2/apps", "-u reader:wrong")).toBe(401);
    expect(await code("/v2/apps", "--connect-to :::8443")).toBe(401);
    expect(await code("/v2/events")).toBe(503);
  });

  observe("removes and adds the proxy and the authorities in updates", async () => {
    const [volume] = /vol[0-9a-f]{8,}/.exec(agent.userData) as RegExpExecArray;
    const facts: Record<string, string> = { hostname: agent.hostname, private_ip: agent.privateIp, zone: "eu-west-1a" };
    const update = (defaults: MachineDefaultsProps) => {
      const { nodes } = stackWith(defaults).node.findChild("Agents") as MesosAgentPool;
      const script = fillPlaceholders(nodes._machines.builders[0].script().text, (name) => facts[name] ?? volume);
      // The firewall has references to the address of the servers.
      return agent.run(script.replace(TOKEN, node.privateIp), { timeoutSeconds: 900 });
    };
    // Like an archive of Java, it has its own store.
    await agent.run(`mkdir -p /opt/java-99/bin /opt/java-99/lib/security; cd /opt/java-99
      ln -s /usr/bin/keytool bin; cp /etc/ssl/certs/java/cacerts lib/security`);
    const inJava = () =>
      agent.run(`for store in /etc/ssl/certs/java /opt/java-99/lib/security; do
        keytool -list -keystore $store/cacerts -storepass changeit 2>&1 | grep -c ^debian:mesos-constructs- || true; done`);
    // cloud-init then forgets the cloud-config from S3.
    await agent.reboot();
    expect(await update(company)).toContain("nothing to change");
    expect(await agent.run("cat /var/lib/mesos-constructs/files")).not.toContain("/run/");

    expect(await update({})).toContain("restarting mesos-agent");
    // 60 is an untrusted certificate.
    expect((await agent.try(`${FETCH} --proxy ${CompanyNetwork.PROXY}`)).status).toBe(60);
    expect(await inJava()).toBe("0\n0\n");
    expect(
      await agent.run(`apt-config dump | grep -c Auto-Detect || true; ${like("mesos-agent", "env")} | grep -ci proxy || true`),
    ).toBe("0\n0\n");

    // The update must fetch these again.
    await agent.run("rm /etc/mesos/credential /etc/apt/keyrings/*.asc");
    expect(await update(company)).toMatch(/Running timer as unit[^]*: changed/);
    await agent.run(`test -s /etc/mesos/credential && ${like("mesos-agent", FETCH)}`);
    expect(await inJava()).toBe("12\n12\n");
  });

  observe("accepts a machine from a launch template, which ends its task after a spot notice", async () => {
    const worker = new Worker(bench, aws, stackWith(company));
    const { machine } = worker;
    await worker.launch();
    await worker.completes("launch");
    expect(machine.userData).toContain("boot_from");
    await machine.run("systemctl is-active docker && systemctl is-active telegraf && ! dpkg -s influxdata-archive-keyring");
    const slaves = () => agent.run(`curl -sf --cacert ${AUTHORITY} ${login("admin")} ${MASTER}/slaves`);
    expect(JSON.parse(await slaves()).slaves).toContainEqual(expect.objectContaining(worker.registration));
    // Mesos compares certificates with these names, also when an executor connects to its agent.
    const nameOf = async (from: Machine, { privateIp }: Machine) => (await from.run(`getent hosts ${privateIp}`)).split(/\s+/)[1];
    expect(await Promise.all([nameOf(machine, machine), nameOf(node, machine), nameOf(machine, node)])).toEqual([
      `agent.auto-scaling.${DOMAIN}`,
      `agent.auto-scaling.${DOMAIN}`,
      `node-1.${DOMAIN}`,
    ]);
    await machine.run(like("mesos-agent", `curl -sf --cacert ${AUTHORITY} https://${worker.registration.hostname}:5051/health`));
    expect(await worker.allocation()).toBe(0);

    const task = await worker.runTask(agent, "spot", marathon());
    await worker.change({ spotTime: new Date(Date.now() + 120_000).toISOString().replace(/\.\d+/, "") });
    await task.isLost();
    await eventually(60, () => task.endedGracefully());
    await worker.terminate();
    expect(await slaves()).not.toContain(machine.hostname);
    await machine.cutPower();
  });

  observe("has sent nothing to the cluster or to the metadata service through the proxy", async () => {
    await agent.run(like("mesos-agent", `curl -sk -o /dev/null ${MASTER}/health`));
    expect(network.destinations).toEqual([
      "CONNECT autoscaling.eu-west-1.amazonaws.com:443",
      "CONNECT monitoring.eu-west-1.amazonaws.com:443",
      "CONNECT packages.example.com:443",
      "CONNECT s3.eu-west-1.amazonaws.com:443",
      "CONNECT ssm.eu-west-1.amazonaws.com:443",
      "GET packages.example.com",
    ]);
  });
}
