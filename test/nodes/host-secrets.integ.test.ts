import { mkdirSync, mkdtempSync, readFileSync, rmSync, writeFileSync } from "fs";
import { tmpdir, userInfo } from "os";
import { dirname, join } from "path";
import {
  ClusterSecurity,
  MarathonApplication,
  MarathonGroup,
  MarathonService,
  MesosMasters,
  Secret,
  ZooKeeperEnsemble,
} from "../../lib";
import { OperatingSystem } from "../../lib/machine/operating-system";
import { renderSecrets } from "../../lib/machine/secrets/secret-files";
import { KEEP_VALUE } from "../../lib/workloads/definitions/kept-values";
import { FakeMarathon } from "../fakes/marathon/fake-marathon";
import { FakeMetronome } from "../fakes/metronome/fake-metronome";
import { job, ENDPOINT as METRONOME } from "../metronome/jobs/jobs";
import { PYTHONS } from "../support/programs/pythons";
import { emptyStack, infos, newHosts } from "../support/stacks/hosts";
import { runScript, scriptOf } from "../support/steps/run-step";

const folder = mkdtempSync(join(tmpdir(), "host-secrets-"));
afterAll(() => rmSync(folder, { recursive: true }));

/** The places of the secrets and of an adoption's copies in this test. */
const PLACES = { "/etc/host/": `${folder}/host/`, "/var/lib/mesos-constructs/adopted": `${folder}/adopted` };

function write(path: string, content: string): void {
  mkdirSync(dirname(join(folder, path)), { recursive: true });
  writeFileSync(join(folder, path), content);
}

describe.each(PYTHONS)("a machine with %s", (python) => {
  let script: string;

  async function written(...secrets: Secret[]) {
    const content = secrets.flatMap(({ _reference: secret }) => [{ secret, escape: "json" as const }, "|"]);
    const file = { path: join(folder, "out"), mode: "0600", owner: userInfo().username, content, before: [] };
    const [description, program] = renderSecrets({
      operatingSystem: OperatingSystem.DEBIAN_12,
      secretFiles: [file],
      volumes: [],
    }).files;
    rmSync(file.path, { force: true });
    write("description", description.content.replaceAll("/etc/host/", PLACES["/etc/host/"]));
    script = `\nexec /usr/bin/python3 - ${folder}/description <<'PROGRAM'\n${program.content}\nPROGRAM\n`;
    const { status, stderr } = await runScript(script, python, { "/var/lib/mesos-constructs/adopted": `${folder}/adopted` });
    return status === 0 ? readFileSync(file.path, "utf8") : stderr;
  }

  test("reads lines, whole files, parts, and the copies of an adoption", async () => {
    write("host/line", 'a"b\n');
    write("host/pem", "a\nb\n");
    write("host/default", "USER=new\n");
    write(`adopted${folder}/host/default`, "USER=me\nPASSWORD=old\n");
    const part = (name: string) => Secret.fromFile("/etc/host/default", { pattern: `^${name}=(.*)` });
    const files = ["line", "pem"].map((name) => Secret.fromFile(`/etc/host/${name}`));
    expect(await written(...files, part("USER"), part("PASSWORD"))).toBe('a\\"b|a\\nb\\n|me|old|');
    expect(await written(part("OTHER"))).toMatch(/^write-secrets: .*default does not match the pattern/);
    expect(await written(Secret.fromFile("/etc/host/absent"))).toMatch(/^write-secrets: \S+: cannot read .*absent/);
  });

  test("keeps the files of an earlier boot if their source is gone", async () => {
    write("host/moved", "kept\n");
    expect(await written(Secret.fromFile("/etc/host/moved"))).toBe("kept|");
    rmSync(join(folder, "host/moved"));
    const { status, stderr } = await runScript(script, python, { "/var/lib/mesos-constructs/adopted": `${folder}/adopted` });
    expect([status, stderr]).toEqual([0, expect.stringContaining("keeping the existing files")]);
    expect(readFileSync(join(folder, "out"), "utf8")).toBe("kept|");
  });
});

describe.each(PYTHONS)("a deployment with %s", (python) => {
  function marathonOnHost() {
    const stack = emptyStack();
    const nodes = newHosts(stack, [1]);
    const masters = new MesosMasters(stack, "Masters", {
      nodes,
      zooKeeper: new ZooKeeperEnsemble(stack, "ZooKeeper", { nodes }),
      security: ClusterSecurity.open(),
    });
    return { stack, marathon: new MarathonService(stack, "Marathon", { masters, nodes }) };
  }

  test("reads files, and keeps running values", async () => {
    const server = new FakeMarathon("1.11.24");
    const texts = { ...PLACES, "http://host-1.example.internal:8080": `http://127.0.0.1:${await server.listen()}` };
    const deploy = async (
      ...apps: Array<{
        id: string;
        cmd?: string;
        args?: string[];
        env?: Record<string, string>;
        secretEnv?: Record<string, Secret>;
      }>
    ) => {
      const { stack, marathon } = marathonOnHost();
      if (apps.length === 1) {
        new MarathonApplication(stack, "App", { marathon, ...apps[0] });
      } else {
        new MarathonGroup(stack, "App", { marathon, id: "/shop", applications: apps });
      }
      expect(infos(stack).join("\n")).not.toContain("EC2");
      const { stdout, stderr } = await runScript(scriptOf(stack, "App/Deployment/values/Resource"), python, texts);
      expect(stdout + stderr).not.toContain("hunter");
      return stdout + stderr;
    };
    try {
      write("host/password", "hunter-2\n");
      const kept = { id: "/shop/web", cmd: "serve", env: { PASSWORD: KEEP_VALUE } };
      const other = { id: "/shop/db", cmd: "store" };
      expect(await deploy(kept)).toContain("has no running value to keep");
      await deploy({ id: kept.id, cmd: "serve", secretEnv: { PASSWORD: Secret.fromFile("/etc/host/password") } });
      expect(await deploy(kept)).toContain("is up to date");
      // Marathon creates the groups around an application.
      server.groups.set("/shop", []);
      expect(await deploy(other, { ...kept, cmd: "serve faster" })).toContain("/shop is deployed");
      expect(server.apps.get(kept.id)?.definition).toMatchObject({ cmd: "serve faster", env: { PASSWORD: "hunter-2" } });
      await deploy({ id: "/args", args: ["-p", "hunter-2", "-v"] });
      expect(await deploy({ id: "/args", args: ["-p", KEEP_VALUE, "-v"] })).toContain("is up to date");
      expect(await deploy({ id: "/args", args: ["-q", "-p", KEEP_VALUE] })).toContain("could keep a wrong value");
    } finally {
      await server.close();
    }
  });

  test("keeps the running values of a job", async () => {
    const server = new FakeMetronome("0.6.70");
    const texts = { [METRONOME]: await server.listen() };
    const deploy = (cmd: string, PASSWORD: string) =>
      runScript(scriptOf(job({ id: "report", cmd, env: { PASSWORD } }).stack, "Job/Job/values/Resource"), python, texts);
    try {
      await deploy("old", "hunter-2");
      expect(await deploy("new", KEEP_VALUE)).toMatchObject({ status: 0 });
      expect(JSON.stringify([...server.jobs.values()])).toMatch(/(?=.*"new")(?=.*"hunter-2")/);
    } finally {
      await server.close();
    }
  });
});
