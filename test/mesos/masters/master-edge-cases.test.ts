import { ClusterSecurity, MesosMastersProps, OperatingSystem } from "../../../lib";
import { MasterContext, resolveMasters } from "../../../lib/mesos/masters/mesos-master-model";
import { mesosMasterRole } from "../../../lib/mesos/masters/mesos-master-role";
import { resolveSecurity } from "../../../lib/mesos/security/security-model";
import { AdoptedSettings } from "../../../lib/settings/adopted-settings";
import { ADOPTED, casesOf, contentOf, kept, SECRET, testValues } from "../../support/inputs/edge-cases";
import { MACHINE } from "../../support/stacks/one-machine";

const PATH = "Stack/Masters";

function masters(props: Partial<MesosMastersProps>, size = 3, context: Partial<MasterContext> = {}) {
  const hostnames = Array.from({ length: size }, (_, index) => `zk-${index + 1}`);
  const machines = { os: OperatingSystem.DEBIAN_12, hostnames, fqdns: hostnames, connectString: "zk-1:2181" };
  return resolveMasters(PATH, { ...machines, security: resolveSecurity(PATH, props), ...context }, props);
}

const { accepts, rejects } = casesOf(masters);

testValues("cluster", (cluster) => masters({ cluster }), { valid: ["a", "our cluster"], invalid: [" a", "a ", "a\nb", ""] });
testValues("quorum", (quorum) => masters({ quorum }, 4), { valid: [3, 4], invalid: [2, 5] });

rejects("an even size without a quorum", {}, 4);
rejects("a quorum of one for two masters", { quorum: 1 }, 2);
rejects("a wrong port", { port: 0 });
rejects("a relative logDir", { logDir: "logs" });
rejects("a relative workDir", { workDir: "work" });
rejects("a wrong taskUser", { taskUser: "a b" });
rejects("a different authorizer in a hardened cluster", {
  security: ClusterSecurity.closed({ parameters: "/mesos" }),
  flags: { authorizers: "custom" },
});

accepts("a different authorizer in an open cluster", { flags: { authorizers: "custom", modulesDir: "/etc/modules" } });
accepts("a quorum of two for two masters", { quorum: 2 }, 2);

describe("an adopted master", () => {
  const machine = (settings: AdoptedSettings, props: Partial<MesosMastersProps> = {}) =>
    mesosMasterRole(PATH, ADOPTED, masters(props, 3, { os: ADOPTED, kept: kept(settings) })).configure(MACHINE);

  test("is reached under the name that it announces", () => {
    const context = { kept: kept({ hostnames: ["zk-1"], flags: { hostname: "old-1" } }) };
    expect(masters({}, 3, context).fqdns).toEqual(["old-1", "zk-2", "zk-3"]);
  });

  test("keeps its user and its work directory, and claims its port", () => {
    const { dropIns, directories, volumes = [], ports } = machine({ user: "mesos", flags: { work_dir: "/data/mesos" } });

    expect(dropIns).toContainEqual({
      unit: "mesos-master.service",
      name: "user.conf",
      content: expect.stringContaining("User=mesos\n"),
    });
    expect(directories).toContainEqual({ path: "/data/mesos", mode: "0755", owner: "mesos" });
    expect(volumes).toEqual([]);
    expect(ports).toEqual([{ port: 5050, what: "Mesos master" }]);
  });

  test("gets each setting only once", () => {
    const fragment = machine(
      { flags: { port: "5055", log_dir: "/data/logs" }, secretFlags: { zk: SECRET } },
      {
        zkAuthentication: { username: "mesos", password: SECRET },
        libprocess: { numWorkerThreads: 4 },
        limits: { nofile: 4096 },
      },
    );

    expect(contentOf(fragment, "/etc/default/mesos-master")).toMatchSnapshot();
    expect(contentOf(fragment, "/etc/mesos-master/log_dir")).toBeUndefined();
    expect(contentOf(fragment, "/etc/mesos/zk")).toBeUndefined();
    expect(fragment.secretFiles).toMatchObject([{ path: "/etc/mesos/mesos-master-zk", owner: "root" }]);
  });
});
