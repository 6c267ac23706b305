/** @needs SAMPLES */
import { readdirSync, readFileSync } from "node:fs";
import { basename, join } from "node:path";
import { JsonObject } from "../../cli/commands/adopt/inventory";
import { firstDeployment } from "../cli/adopt/project/first-deployment";
import { filesIn, generated } from "../cli/adopt/project/generated";
import { agent, inventory, marathon, master, metronome, zooKeeper } from "../cli/adopt/project/inventories";
import { normalizedApp } from "../fakes/marathon/normalized-app";
import { normalizedPod } from "../fakes/marathon/pods";
import { CAPABLE, deployed, load } from "../marathon/files/loading";
import { SAMPLES } from "./folder";
import { marathonSample } from "./marathon-sample";

const read = (...path: string[]) => readFileSync(join(SAMPLES, ...path), "utf8");
const named = (folder: string, start = "") => readdirSync(join(SAMPLES, folder)).filter((name) => name.startsWith(start));

const VERSION = "1.11.24";

describe("adopting a cluster with public files", () => {
  test("the first apply changes no application, pod, or job", async () => {
    const applications = named("marathon", "app-").map((name, index) => {
      const { definition } = deployed(load(marathonSample(name), undefined, VERSION, CAPABLE).stack);
      return normalizedApp({ ...definition, id: `/app-${index}` }, VERSION, "slave_public") as JsonObject;
    });
    const pods = named("marathon", "pod-").map(
      (name, index) =>
        normalizedPod({ ...JSON.parse(readFileSync(marathonSample(name), "utf8")), id: `/pod-${index}` }, VERSION) as JsonObject,
    );
    const jobs = named("metronome").map((name, index) => {
      // Metronome reports these defaults.
      const { run, schedules = [], ...job } = JSON.parse(read("metronome", name));
      const complete = schedules.map((each: object) => ({ timezone: "UTC", startingDeadlineSeconds: 900, ...each }));
      return { ...job, id: `job-${index}`, run: { disk: 0, ...run }, schedules: complete };
    });
    const options = {
      mesos_role: "slave_public",
      enable_features: CAPABLE.options.enableFeatures.join(),
      mesos_authentication: "true",
      mesos_authentication_principal: "marathon",
      mesos_authentication_secret_file: "/etc/marathon/secret",
    };
    const frameworks = [
      marathon(options, { version: VERSION, package: undefined, installation: "/opt/marathon/lib" }),
      metronome(),
    ];
    const isolation = "cgroups/cpu,cgroups/mem,filesystem/linux,docker/runtime";
    const agents = [
      agent({
        containerizers: "docker,mesos",
        image_providers: "docker",
        isolation,
        resources: "ports:[1-5000,8000-9000,31000-32000]",
        attributes: "rack:rack-2",
        network_cni_config_dir: "/etc/cni",
        network_cni_plugins_dir: "/opt/cni",
      }),
    ];
    const project = await generated(inventory({ frameworks, agents, applications, pods, jobs }));
    const running = [...applications, ...pods, ...jobs];
    expect(project.section("Left out")).toBe("");
    expect(firstDeployment(project, running)).toEqual(running.map(({ id }) => id));
  });

  test.each(named("mesos", "acls-"))("%s stays, or the report says why not", async (name) => {
    const acls = read("mesos", name);
    const project = await generated(inventory({ master: master({ acls }) }));
    const kept = JSON.parse(filesIn(project, "master-1", "/etc/mesos-master").acls ?? "{}");
    const lost = Object.keys(JSON.parse(acls)).filter((action) => !(action in kept) && !project.report.includes(action));
    expect(project.section("Do this first").includes("omits acls,") ? [] : lost).toEqual([]);
  });

  test("the flags of Aurora's cluster stay", async () => {
    const flagsIn = (name: string) => {
      const files = read("mesos", name)
        .split(/^==> /m)
        .slice(1)
        .map((part) => part.split(" <==\n"));
      const {
        ip: _,
        hostname: __,
        executor_registration_timeout: _default,
        ...flags
      } = Object.fromEntries(files.map(([path, text]) => [basename(path), text.trim()]));
      return flags;
    };
    const [ofMaster, ofAgent] = [flagsIn("flags-aurora-master.txt"), flagsIn("flags-aurora-agent.txt")];
    // The sample offers GPUs that do not exist, which the library refuses.
    const agents = [agent({ ...ofAgent, resources: ofAgent.resources.replace(";gpus(*):4", "") })];
    const project = await generated(inventory({ master: master({ ...ofMaster, quorum: "2" }), agents }));
    expect(Object.keys(filesIn(project, "master-1", "/etc/mesos-master"))).toEqual(expect.arrayContaining(Object.keys(ofMaster)));
    expect(Object.keys(filesIn(project, "agent-1", "/etc/mesos-slave"))).toEqual(expect.arrayContaining(Object.keys(ofAgent)));
  });

  test.each(named("zookeeper"))("%s stays", async (name) => {
    const lines = read("zookeeper", name).match(/^(?!server\.|dynamicConfigFile)\w.*/gm) ?? [];
    const values = Object.fromEntries(lines.map((line) => line.split("=")));
    const project = await generated(inventory({ zooKeeper: (id) => zooKeeper(id, values) }));
    expect(filesIn(project, "master-1", "/etc/zookeeper/conf")["zoo.cfg"].split("\n")).toEqual(expect.arrayContaining(lines));
  });
});
