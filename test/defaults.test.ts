import * as mesos from "../lib";
import { newNetwork, newStack, Synthesized } from "./support/cluster";

describe("a network and the seven constructs, each with only its required properties", () => {
  const stack = newStack();
  const network = newNetwork(stack);
  const zooKeeper = new mesos.ZooKeeperEnsemble(stack, "ZooKeeper", { network });
  const masters = new mesos.MesosMasters(stack, "Masters", { zooKeeper });
  const agents = new mesos.MesosAgentPool(stack, "Agents", { masters });
  const marathon = new mesos.MarathonService(stack, "Marathon", { masters });
  const metronome = new mesos.MetronomeService(stack, "Metronome", { masters });
  const traefik = new mesos.TraefikDiscovery(stack, "Traefik", { marathon });
  const jenkins = new mesos.JenkinsMesos(stack, "Jenkins", { masters });

  new mesos.MarathonApplication(stack, "Web", { marathon, id: "/web", cmd: "exec python3 -m http.server $PORT0" });
  new mesos.MetronomeJob(stack, "Report", { metronome, id: "report", cmd: "date" });

  const cluster = mesos.SynthesizedCluster.fromStack(stack);
  const synthesized = Synthesized.of(stack);

  test("synthesize without a warning", () => {
    expect(cluster.warnings).toEqual([]);
  });

  test("have TLS", () => {
    for (const name of ["masters-1", "agents-####"]) {
      expect(cluster.machine(name).text).toMatch(/LIBPROCESS_SSL_ENABLED="?(true|1)/);
    }
    const urls = [...marathon.endpoints, ...traefik._model.endpoints, jenkins.url];
    expect(urls.filter((url) => !url.startsWith("https://"))).toEqual([]);
  });

  test.each(["agents", "frameworks", "http_frameworks", "http_readonly", "http_readwrite"])("authenticate %s", (clients) => {
    expect(cluster.machine("masters-1").text).toMatch(
      new RegExp(`/etc/mesos-master/\\??authenticate_${clients}(: true)?\\b(?!: false)`),
    );
  });

  test("back up every data volume", () => {
    const policies = JSON.stringify(synthesized.resources("aws_dlm_lifecycle_policy"));
    const volumes = Object.entries(synthesized.resources("aws_ebs_volume"));
    const withoutBackup = volumes.filter(([, { tags }]) => {
      const tag = /mesos-constructs:backup.*?\/(\w{20,})/.exec(JSON.stringify(tags))?.[1];
      return tag === undefined || !policies.includes(tag);
    });

    expect(new Set(volumes.map(([path]) => path.split("/")[0]))).toEqual(new Set(["ZooKeeper", "Masters", "Agents", "Jenkins"]));
    expect(withoutBackup.map(([path]) => path)).toEqual([]);
  });

  test("reach every machine through Systems Manager", () => {
    const components = [zooKeeper, masters, agents, marathon, metronome, traefik, jenkins];
    expect(components.map(({ nodes }) => nodes._machines.access)).toEqual(Array(7).fill(mesos.MachineAccess.systemsManager()));
  });

  test("serve the application to the VPC through Traefik 2.11", () => {
    expect(JSON.stringify(synthesized.json.output.application_urls)).toContain("http://web.marathon");
    expect(cluster.edges).toContain("10.20.0.0/16 -> Traefik 80/tcp: clients of the applications");
    expect(cluster.machine("traefik-1").text).toContain("/download/v2.11.");
  });
});
