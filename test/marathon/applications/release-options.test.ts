import { TerraformOutput, TerraformVariable, Testing } from "cdktf";
import {
  ComponentOutputs,
  MarathonApplication,
  MarathonGroup,
  MarathonPod,
  MesosAgentPool,
  TraefikDiscovery,
} from "../../../lib";
import { Synthesized } from "../../support/cluster";
import { savedFile } from "../../support/inputs/user-files";
import { newHosts } from "../../support/stacks/hosts";
import { scriptOf, scriptParts } from "../../support/steps/run-step";
import { application, inputOf, marathonWithAccess, WEB } from "./applications";

test("rollback and autoscaled reach the step of each kind, and only autoscaled runs it again", () => {
  const { stack, marathon } = marathonWithAccess();
  const options = { marathon, rollback: true, autoscaled: true };
  const containers = [{ name: "main", exec: { command: { shell: "a" } }, resources: { cpus: 0.1, mem: 32 } }];
  const applications = [
    { id: "/shop/web", cmd: "run" },
    { id: "/shop/db", cmd: "run", autoscaled: false },
  ];
  new MarathonApplication(stack, "Plain", { marathon, ...WEB });
  MarathonApplication.fromFile(stack, "File", savedFile("app.json", '{"id":"file","cmd":"run"}'), options);
  new MarathonGroup(stack, "Group", { ...options, id: "/shop", applications });
  new MarathonPod(stack, "Pod", { ...options, definition: { id: "/pod", containers } });
  const steps = ["Plain", "File", "Group", "Pod"].map((id) => {
    const path = `${id}/Deployment/values/Resource`;
    const { rollback, autoscaled } = JSON.parse(scriptParts(scriptOf(stack, path)).input);
    const triggers = Object.entries(Synthesized.of(stack).resource("null_resource", path).triggers as object);
    return [rollback, autoscaled, triggers.filter(([name]) => /autoscaled|rollback/.test(name))];
  });
  const ofOnly = (id: string) => [true, [id], [["autoscaled instances", `["${id}"]`]]];
  expect(steps).toEqual([[undefined, undefined, []], ...["/file", "/shop/web", "/pod"].map(ofOnly)]);
});

describe("addresses", () => {
  test("are an attribute and an output, also if Traefik is created later", () => {
    const { stack, marathon, application: web } = application();
    new TerraformOutput(stack, "own", { value: `${web.url}/health` });
    const applications = [
      { id: "/shop/web", cmd: "run" },
      { id: "/shop/worker", cmd: "run", portDefinitions: [] },
    ];
    new MarathonGroup(stack, "Group", { marathon, id: "/shop", applications });
    ComponentOutputs.disable(new MarathonApplication(stack, "Hidden", { marathon, id: "/hidden", cmd: "run" }));
    new TraefikDiscovery(stack, "Traefik", { marathon, domain: "marathon" });
    const { own, application_urls: all } = JSON.parse(Testing.synth(stack, true)).output;
    expect(own.value).toBe("http://web-server.marathon/health");
    expect(all).toEqual({ value: { "/web/server": ["http://web-server.marathon"], "/shop/web": ["http://shop-web.marathon"] } });
  });

  test("are a sensitive output if they contain a reference", () => {
    const { stack, marathon } = marathonWithAccess();
    const { stringValue } = new TerraformVariable(stack, "host", { sensitive: true });
    new TraefikDiscovery(stack, "Traefik", { marathon, domain: "marathon" });
    new MarathonApplication(stack, "Web", {
      marathon,
      ...WEB,
      labels: { "traefik.http.routers.web.rule": `Host(\`${stringValue}\`)` },
    });
    const { application_urls: all } = JSON.parse(Testing.synth(stack)).output;
    expect(all).toEqual({ sensitive: true, value: { "/web/server": ["http://${var.host}"] } });
  });

  test("are no output without Traefik, and the attribute is an error", () => {
    const { stack, application: web } = application();
    expect(JSON.parse(Testing.synth(stack, true)).output).not.toHaveProperty("application_urls");
    new TerraformOutput(stack, "own", { value: web.url });
    expect(() => Testing.synth(stack, true)).toThrow(
      /url of the application \/web\/server is unknown, because this app has no Traefik/,
    );
  });
});

test("a refused connection proves a closed port only if the library manages the firewalls of all agents", () => {
  const cluster = application();
  const { stack, masters } = cluster;
  new MesosAgentPool(stack, "Ours", { masters });
  expect(inputOf(cluster)).not.toHaveProperty("mayRefuseMarathon");

  const mixed = application();
  new MesosAgentPool(mixed.stack, "Ours", { masters: mixed.masters });
  new MesosAgentPool(mixed.stack, "Rack", { masters: mixed.masters, nodes: newHosts(mixed.stack, [1]) });
  expect(inputOf(mixed)).toHaveProperty("mayRefuseMarathon", true);
});
