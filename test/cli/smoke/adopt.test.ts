import { readFileSync, symlinkSync, writeFileSync } from "fs";
import { join } from "path";
import libraryPackage from "../../../package.json";
import { fakeDaemon, fakeInventoryMachine } from "../../fakes/adopt/fake-inventory";
import { Project } from "../../support/projects/project";
import { output } from "../../support/tools";

const ROOT = join(__dirname, "../../..");

const SSH = `#!/bin/sh
case " $* " in
  *" -G "*) printf 'user admin\\nhostname 10.0.0.1\\nport 22\\n' ;;
  *) if grep -q "set -- preview"; then echo '{"refusals": []}'; else cat "$HOME/report"; fi ;;
esac
`;

const ZOOKEEPER = { version: "3.4.13", installation: "/opt/zookeeper/zookeeper.jar" };
const MESOS = { executable: "/usr/local/sbin/mesos-master" };
const STATE = { agents: [], frameworks: [], weights: { web: 2 }, quotas: [], maintenanceWindows: [] };
const UNKNOWN_START = { configuredSettings: {}, configuredEnvironment: {}, isStartKnown: false, peers: [] };

const DAEMONS = [
  { ...fakeDaemon("zookeeper", { dataDir: "/var/lib/zookeeper" }, ZOOKEEPER), ...UNKNOWN_START },
  {
    ...fakeDaemon("master", { zk: "zk://10.0.0.1:2181/mesos", quorum: "1", cluster: "shop" }, MESOS),
    ...UNKNOWN_START,
    mesos: STATE,
  },
];

const project = new Project();
afterAll(() => project.remove());

/** The command tries its code with the library that it belongs to. */
function installLibrary(): void {
  const peers = ["cdktf", "constructs", "@cdktf/*"].map((name) => `--external:${name}`);
  const options = ["--bundle", "--platform=node", ...peers, `--outfile=${join(project.folder, "index.js")}`];
  output(join(ROOT, "node_modules/.bin/esbuild"), [join(ROOT, "lib/index.ts"), ...options]);
  symlinkSync(join(ROOT, "node_modules"), join(project.folder, "node_modules"));
  writeFileSync(join(project.folder, "package.json"), JSON.stringify({ ...libraryPackage, main: "index.js", files: [] }));
}

test("adopt reads a master, and writes a project that manages it", async () => {
  installLibrary();
  const report = { ...fakeInventoryMachine(1, []), daemons: DAEMONS, hostKeys: ["ssh-ed25519 AAAA"], gaps: [], notes: [] };
  writeFileSync(join(project.folder, "report"), `machine-report ${JSON.stringify(report)}\n`);
  writeFileSync(join(project.folder, "ssh"), SSH, { mode: 0o755 });

  expect(await project.run("adopt", "node-1", "--out", "stack")).toMatchObject({
    status: 0,
    stdout: expect.stringContaining(
      "Read 1 machine: 1 ZooKeeper member, 1 master.\nThe project has 1 ZooKeeper ensemble, the masters, and 1 weight.\n",
    ),
  });
  expect(readFileSync(join(project.folder, "stack/main.ts"), "utf8")).toMatch(
    /^const masters = new MesosMasters\([^;]*cluster: "shop"/m,
  );
});
