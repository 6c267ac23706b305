import { writeFileSync } from "fs";
import { join } from "path";
import { DefaultTokenResolver, StringConcat, TerraformStack, Tokenization } from "cdktf";
import {
  ClusterSecurity,
  DefaultSetting,
  INodes,
  JenkinsMesos,
  JenkinsPackages,
  JenkinsPlugins,
  MachineDefaults,
  MarathonService,
  MesosAgentPool,
  MesosMasters,
  MesosResources,
  MetronomeService,
  NodeGroup,
  Secret,
  Size,
  SoftwareMirror,
  TraefikDiscovery,
  ZooKeeperEnsemble,
} from "../../../../lib";
import { VENDORS } from "../../../../lib/machine/software/vendors";
import { renderTemplate } from "../../../../lib/terraform/template";
import { EmbeddedAws } from "../../../../scripts/embedded-aws/embedded-aws";
import { addMachine, fromYum, HOST, KEY_URL, YUM } from "../../../cli/software/vendor-stack";
import { AWS_NAMES, connect, trustEverywhere } from "../../../fakes/secrets/aws-on-bench";
import { FakeAws } from "../../../fakes/secrets/fake-aws";
import {
  addUbuntuJava,
  publishJenkins,
  serveFakeVendors,
  TRAEFIK_URL,
  VENDOR_HOSTS,
} from "../../../fakes/vendors/default-addresses";
import { FakeDownloads, started } from "../../../fakes/vendors/fake-downloads";
import { publishYum, rpm } from "../../../fakes/vendors/repositories";
import { VendorKey } from "../../../fakes/vendors/vendor-key";
import { VendorServers } from "../../../fakes/vendors/vendor-servers";
import { newNetwork } from "../../../support/cluster";
import { putObjects, putParameter } from "../../../support/embedded-aws";
import { newCertificate } from "../../../support/keys/certificate";
import { Bench, buildPackagesLayer, describeMachines, Machine, openVpc } from "../../../support/machine";
import { INTERNET } from "../../../support/machine/internet";
import { Plan } from "../../../support/plan/plan";
import { plannedObjects } from "../../../support/plan/planned-objects";
import { plannedRoles } from "../../../support/plan/planned-roles";
import { plannedVpc } from "../../../support/plan/planned-vpc";
import { Project } from "../../../support/projects/project";
import { Cluster } from "../cluster";

const LOCATION = "s3://software/mesos";
const PARAMETERS = { "/jenkins/password": "a password" };

const SERVICES: Readonly<Record<string, readonly string[]>> = {
  "node-1": ["zookeeper", "mesos-master", "mesos-agent", "marathon", "metronome", "traefik"],
  "jenkins-1": ["jenkins"],
};

/** It names no address, no checksum, no version, and no operating system. */
function addAllSeven(stack: TerraformStack, jenkins?: JenkinsPackages): void {
  new MachineDefaults(stack, "Defaults", { ignoreDefaults: [DefaultSetting.ACCESS] });
  const network = newNetwork(stack, { availabilityZones: ["eu-west-1a"] });
  const nodes = new NodeGroup(stack, "Node", { network, size: 1 });
  const heapSize = Size.mebibytes(256);
  const zooKeeper = new ZooKeeperEnsemble(stack, "ZooKeeper", { nodes, heapSize });
  const masters = new MesosMasters(stack, "Masters", { nodes, zooKeeper, security: ClusterSecurity.open() });
  new MesosAgentPool(stack, "Agents", { nodes, masters, resources: MesosResources.parse("mem:2048") });
  const marathon = new MarathonService(stack, "Marathon", { masters, heapSize });
  new MetronomeService(stack, "Metronome", { masters, heapSize });
  new TraefikDiscovery(stack, "Traefik", {
    marathon,
    nodes,
    domain: "marathon",
    privateZone: false,
    binary: { version: "1.7.33" },
  });
  new JenkinsMesos(stack, "Jenkins", {
    masters,
    packages: jenkins,
    administrator: { password: Secret.fromParameter("/jenkins/password") },
    agentTemplates: [{ label: "java", cpus: 1, mem: Size.gibibytes(1) }],
  });
}

/** The script of a rolling update. It skips the health checks, because the fakes answer no requests. */
function updateScript(stack: TerraformStack, { hostname }: Machine): string {
  const nodes = stack.node
    .findAll()
    .find((each): each is INodes => "_machines" in each && (each as INodes).hostnames[0] === hostname);
  const { text = "", references } = nodes?._machines.aws?.machines[0].builder.script() ?? {};
  const resolver = new DefaultTokenResolver(new StringConcat());
  const template = Tokenization.resolve(renderTemplate(text, references), { scope: stack, resolver });
  return Plan.of(stack)
    .filled({ address: "", args: {} }, template)
    .replace(/^ *"\$PYTHON" "\$NEW\/health.py" .*/gm, ":");
}

describeMachines("all seven constructs with their defaults", () => {
  const fakes = new FakeDownloads();
  let project: Project;
  let key: VendorKey;
  let servers: VendorServers;
  let store: EmbeddedAws;
  let aws: FakeAws;
  let bench: Bench;
  let image: string;
  let certificate: string;

  /** Gives AWS the roles and the stored files of a stack. */
  async function applyToAws(stack: TerraformStack): Promise<void> {
    await putObjects(store, plannedObjects(stack));
    await aws.setUp({ parameters: PARAMETERS, s3: { endpoint: store.endpoint }, instances: plannedRoles(stack) });
  }

  const withMirror = (jenkins?: JenkinsPackages) =>
    project.synthesize((stack) => {
      addAllSeven(stack, jenkins);
      new SoftwareMirror(stack, "Mirror", { lockFile: project.lockFile });
    });

  const onCentos = (version: string) =>
    project.synthesize((stack) => {
      addMachine(stack, fromYum(key.fingerprint, { name: "tool", version: `${version}-*` }, "helper"));
      new SoftwareMirror(stack, "Mirror", { lockFile: project.lockFile });
    });

  beforeAll(async () => {
    [store, aws] = await Promise.all([EmbeddedAws.start(), FakeAws.start()]);
    const authority = newCertificate([...VENDOR_HOSTS, HOST, ...AWS_NAMES]);
    [project, key, servers] = [new Project(), new VendorKey(), new VendorServers(authority)];
    Object.assign(project.environment, await servers.start(project.folder));
    project.useAws(store);
    serveFakeVendors(servers, key, fakes);

    [image, certificate] = ["image", "certificate.pem"].map((name) => join(project.folder, name));
    trustEverywhere(image, authority);
    addUbuntuJava(image, fakes);
    writeFileSync(certificate, authority.certificate + authority.privateKey, { mode: 0o600 });

    const stack = project.synthesize(addAllSeven);
    const vpc = plannedVpc(stack, { hasS3: true });
    const vendors = VENDOR_HOSTS.map((name) => ({ name, type: "A", values: [INTERNET.webServer] }));
    bench = await Bench.start(
      { ...vpc, records: [...vpc.records, ...vendors] },
      { image: `${image}:${await buildPackagesLayer()}` },
    );
    await Promise.all([
      applyToAws(stack),
      connect(aws, bench, certificate),
      servers.listenIn(bench.namespaces.internet, INTERNET.webServer),
    ]);
  });
  afterAll(async () => {
    jest.restoreAllMocks();
    servers?.stop();
    await bench?.stop();
    await Promise.all([store?.stop(), aws?.stop()]);
    [fakes, project, key].forEach((each) => each?.remove());
  });

  const observe = (name: string, body: () => Promise<void>) =>
    test(name, () => bench.keepingLogs(`vendors ${name}`, body), 600_000);

  async function expectAllSeven(): Promise<void> {
    for (const machine of bench.machines) {
      expect((await machine.cloudInit()).errors).toEqual([]);
      for (const service of SERVICES[machine.hostname].filter((name) => !/^(zookeeper|mesos)/.test(name))) {
        expect((await started(machine, service)).user).toBe(service);
      }
    }
    await new Cluster(bench, { ensemble: ["node-1"], masters: ["node-1"], agents: { "node-1": {} } }).formed(180);
    const plugins = await bench.machine("jenkins-1").run("ls /var/lib/jenkins/plugins");
    expect(plugins.trim().split("\n")).toHaveLength(JenkinsPlugins.MESOS_2_0.length);
  }

  observe("boot from the vendors' servers", async () => {
    await bench.powerOn();
    await expectAllSeven();
  });

  test("check tries every file that the machines downloaded", async () => {
    const served = () => new Set(servers.requests.splice(0).filter((url) => servers.files.has(url)));
    const ofMachines = served();
    await putParameter(store, ...Object.entries(PARAMETERS)[0]);
    expect(await project.problems()).toEqual([]);
    const ofCheck = served();
    expect(ofMachines.size).toBeGreaterThan(JenkinsPlugins.MESOS_2_0.length);
    expect([...ofMachines].filter((url) => !ofCheck.has(url))).toEqual([]);
  });

  test("check accepts an expired key, and reports a missing version and a changed file", async () => {
    const before = new Map(servers.files);
    servers.files.set(VENDORS.clusterd.key, key.expired).set(TRAEFIK_URL, "a different program");
    publishJenkins(servers, key, fakes, "2.580.3");
    const problems = await project.problems();
    // The key stays expired.
    before.forEach((content, url) => url === VENDORS.clusterd.key || servers.files.set(url, content));
    expect(problems.sort()).toEqual([
      expect.stringMatching(/^failed download traefik_linux-amd64: .* has changed/),
      expect.stringMatching(/^failed package jenkins 2.580.2: .* has 2.580.3; set `version`/),
    ]);
  });

  test("mirror copies everything, and later a new version of Jenkins", async () => {
    project.aws("s3", "mb", "s3://software");
    const mirror = () => project.run("mirror", LOCATION);
    expect(await mirror()).toMatchObject({ status: 0 });
    publishJenkins(servers, key, fakes, "2.580.3");
    expect(() => withMirror(JenkinsPackages.stable({ version: "2.580.3" }))).toThrow("lacks jenkins 2.580.3");
    expect(await mirror()).toMatchObject({ status: 0, stdout: expect.stringContaining("Copied 2 files") });
  });

  test("mirror copies .rpm packages", async () => {
    const requires = "helper";
    const rpms = [rpm("tool", "1", { key, requires }), rpm("tool", "2", { key, requires }), rpm("helper", "1", { key })];
    publishYum(servers, YUM, rpms);
    servers.files.set(KEY_URL, key.valid);
    for (const version of ["1", "2"]) {
      expect(() => onCentos(version)).toThrow(`lacks tool ${version}-*`);
      expect(await project.run("mirror", LOCATION)).toMatchObject({ status: 0 });
    }
    servers.stop();
  });

  observe("without the vendors, turning the mirror on restarts nothing", async () => {
    const stack = withMirror();
    await applyToAws(stack);
    for (const machine of bench.machines) {
      const processes = () => machine.run(`systemctl show -p MainPID ${SERVICES[machine.hostname].join(" ")}`);
      const before = await processes();
      expect(await machine.run(updateScript(stack, machine))).not.toMatch(
        /^mesos-constructs: \S+ restarting|^(package|download) (?!\/etc)/m,
      );
      expect(await processes()).toBe(before);
      expect(await machine.run("ls /etc/apt/sources.list.d")).toBe("ubuntu.list\n");
    }
  });

  observe("without the vendors, new machines boot from the bucket", async () => {
    const { machines } = plannedVpc(withMirror());
    expect(VENDOR_HOSTS.filter((host) => machines.some(({ userData }) => userData.includes(host)))).toEqual([]);
    await Promise.all(machines.map(({ hostname, userData }) => bench.machine(hostname).replace(userData)));
    await expectAllSeven();
  });

  observe("without the vendors, an update installs a different version from the bucket", async () => {
    const machine = bench.machine("jenkins-1");
    const stack = withMirror(JenkinsPackages.stable({ version: "2.580.3" }));
    expect(await machine.run(updateScript(stack, machine))).toContain("restarting jenkins");
    expect(await machine.run("dpkg-query -W 'jenkins*'; ls /etc/apt/sources.list.d; ls /var/cache | grep mirrored || true")).toBe(
      "jenkins\t2.580.3\njenkins-core\t2.580.3\nubuntu.list\n",
    );
  });

  test("without the vendors, a machine with yum boots and downgrades from the bucket", async () => {
    await bench.stop();
    const stack = onCentos("2");
    const [{ hostname, privateIp, userData }] = plannedVpc(stack, { hasS3: true }).machines;
    bench = await Bench.start(openVpc([{ hostname, privateIp, userData }]), { format: "yum", image });
    await Promise.all([applyToAws(stack), connect(aws, bench, certificate)]);
    await bench.keepingLogs("vendors yum", async () => {
      const [machine] = bench.machines;
      await machine.powerOn();
      expect((await machine.cloudInit()).errors).toEqual([]);
      expect(await machine.run("rpm -q tool helper")).toBe("tool-2-1.noarch\nhelper-1-1.noarch\n");
      await machine.run(updateScript(onCentos("1"), machine));
      expect(await machine.run("rpm -q tool")).toBe("tool-1-1.noarch\n");
    });
  });
});
