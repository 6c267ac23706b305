import {
  ClusterSecurity,
  DockerEngine,
  JenkinsAgentNetworking,
  JenkinsMesos,
  JenkinsPackages,
  JenkinsTls,
  MarathonApplication,
  MarathonNetwork,
  MarathonService,
  MetronomeJob,
  MetronomeNetwork,
  MetronomeService,
} from "../../../lib";
import { LEAST, plugin } from "../../jenkins/jenkinses";
import { LIBRARY } from "../../marathon/marathons";
import { cluster, findings } from "../scaling/clusters";

const CLOSED = { security: ClusterSecurity.closed({ parameters: "/c" }) };
const BYPASS = "can reach ZooKeeper and the masters if its image runs as root";

function withDocker(props: object = CLOSED) {
  const made = cluster(props);
  made.pool("Agents", { docker: DockerEngine.vendor() });
  return made;
}

const image = (parameters: Record<string, string> = {}) => ({
  image: "nginx",
  parameters: Object.entries(parameters).map(([key, value]) => ({ key, value })),
});

function bypasses(options: object, props?: object): boolean {
  const { stack, masters } = withDocker(props);
  new MarathonApplication(stack, "App", {
    marathon: new MarathonService(stack, "Marathon", { masters }),
    id: "/web",
    ...options,
  });
  return findings(stack, "App").some((text) => text.startsWith("warning:") && text.includes(`the application /web ${BYPASS}`));
}

test.each<[string, boolean, object]>([
  ["no network", false, { container: { docker: image() } }],
  ["the host's network", true, { container: { docker: image() }, networks: [MarathonNetwork.host()] }],
  ["a user that Docker ignores", true, { container: { docker: image() }, user: "tasks", networks: [MarathonNetwork.host()] }],
  ["root as a parameter", true, { container: { docker: image({ user: "0:100" }) }, networks: [MarathonNetwork.host()] }],
  [
    "a bridge that a parameter overrides",
    true,
    { container: { docker: image({ net: "host" }) }, networks: [MarathonNetwork.bridge()] },
  ],
  ["a bridge", false, { container: { docker: image() }, networks: [MarathonNetwork.bridge()] }],
  ["a user as a parameter", false, { container: { docker: image({ user: "1000" }) }, networks: [MarathonNetwork.host()] }],
  ["no image", false, { cmd: "sleep infinity" }],
])("an application with %s gets a warning in a hardened cluster: %s", (_, expected, options) => {
  expect(bypasses(options)).toBe(expected);
});

test("a pool's own engine gets no warning, and a privileged container does", () => {
  const { stack, masters } = withDocker();
  const marathon = new MarathonService(stack, "Marathon", { masters });
  new MarathonApplication(stack, "App", {
    marathon,
    id: "/web",
    container: { docker: { image: "nginx:1.27", privileged: true } },
  });

  expect(findings(stack, "Agents")).toEqual([]);
  expect(findings(stack, "App")).toEqual([
    expect.stringContaining("control its agent and read its secrets, through `privileged`"),
  ]);
});

test("an open cluster has no firewall to warn about", () => {
  expect(bypasses({ container: { docker: image() }, networks: [MarathonNetwork.host()] }, {})).toBe(false);
});

test("warns about jobs", () => {
  const { stack, masters } = withDocker();
  const metronome = new MetronomeService(stack, "Metronome", { masters });
  const networks = [MetronomeNetwork.host()];
  new MetronomeJob(stack, "Root", { metronome, id: "root", docker: image(), networks });
  new MetronomeJob(stack, "User", { metronome, id: "user", docker: image({ user: "1000" }), networks });
  expect(findings(stack, "Root")).toEqual([expect.stringContaining(`the job root ${BYPASS}`)]);
  expect(findings(stack, "User")).toEqual([]);
});

test("warns about templates of Jenkins", () => {
  const { stack, masters } = withDocker();
  const agentTemplates = [
    { label: "bridged", dockerImage: "maven" },
    { label: "host", dockerImage: "maven", networking: JenkinsAgentNetworking.HOST },
  ];
  new JenkinsMesos(stack, "Jenkins", {
    masters,
    ...LEAST,
    agentTemplates,
    tls: JenkinsTls.none(),
    nativeJavaLibrary: LIBRARY,
    plugins: ["mesos", "credentials", "metrics"].map((name) => plugin(name, "1.0.0")),
    packages: JenkinsPackages.stable({ version: "2.190.3" }),
  });
  expect(findings(stack, "Jenkins").filter((text) => text.includes(BYPASS))).toEqual([
    expect.stringContaining("the template host "),
  ]);
});
