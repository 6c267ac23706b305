import { join } from "path";
import { TerraformVariable } from "cdktf";
import { MarathonApplication, MarathonContainerType, MarathonGroup, MesosCluster, Warnings } from "../../lib";
import { keepsShell } from "../../lib/workloads/needs/shell-signals";
import { newStack, warningsWithId } from "../support/cluster";
import { savedDirectory } from "../support/inputs/user-files";
import { needsCluster } from "./needs-cluster";

const ID = "cmd-without-exec";
const container = { docker: { image: "shop:1" } };

test.each([
  "python3 -m celery worker",
  "migrate && serve",
  "bundle exec puma",
  "bash -c 'migrate; exec serve'",
  'echo "a; exec b"; serve',
  "serve # then; exec it",
  "exec 2>&1; serve",
  "exec > log; serve",
  "exec serve 2>&1 | tee log",
  "cat jobs | exec serve",
  "exec serve & wait",
  "exec migrate && serve",
  "exec cd app; serve",
  "exec A=b serve",
  "$JAVA_HOME/bin/java -jar shop.jar",
  "serve \\\n  exec now",
])("Dash stays with %j", (cmd) => expect(keepsShell(cmd, "python:3.12")).toBe(true));

test.each([
  "",
  "exec serve",
  "exec \\\n  'my server' 2>&1",
  "migrate&&exec serve",
  "migrate || exec serve",
  "# It's a server.\nexec serve 'a'",
  'A="b c" D=e exec serve',
  "helper & exec serve",
  "if [ -e a ]; then exec serve; fi",
  "case $MODE in web) exec serve ;; esac",
  "trap 'kill $!' TERM; serve & wait",
  ". ./start.sh",
  'eval "$START"',
  "$START",
  "cat > a <<END\nit's\nEND\nexec serve 'a'",
])("%j gets no warning", (cmd) => expect(keepsShell(cmd, "python:3.12")).toBe(false));

test.each([
  ["python:3.12-alpine3.20", "cd app && serve", false],
  ["busybox", "serve", false],
  ["registry.example.com/ubi9/python-312", "serve", false],
  ["alpine", "serve | tee log", true],
  ["alpine", "serve & wait", true],
  ["alpine", "while :; do work; done", true],
  ["ubiquity:1", "serve", true],
])("in %s, the shell of %j stays: %s", (image, cmd, stays) => expect(keepsShell(cmd, image)).toBe(stays));

test("warns about an application, a member of a group, and a file, until the user acknowledges it", () => {
  const { stack, marathon, addApplication } = needsCluster();
  const web = { id: "/group/web", cmd: "serve", container };
  const file = join(savedDirectory({ "a.json": JSON.stringify({ ...web, id: "/file" }) }), "a.json");
  addApplication("Shop", { container, cmd: `serve ${new TerraformVariable(stack, "port", {}).stringValue}` });
  new MarathonGroup(stack, "Group", { marathon, id: "/group", applications: [web] });
  MarathonApplication.fromFile(stack, "File", file, { marathon });
  expect(warningsWithId(stack, ID)).toEqual(
    ["/shop", "/group/web", "/file"].map((id) =>
      expect.stringMatching(`cmd of the application ${id} .* no SIGTERM .*; write exec`),
    ),
  );

  Warnings.of(stack).acknowledge(ID);
  expect(warningsWithId(stack, ID)).toEqual([]);
});

test("does not warn without Docker or a known cmd, with an init process, or about a job", () => {
  const { stack, addApplication, addJob } = needsCluster();
  addApplication("Plain");
  addApplication("Ucr", { container: { ...container, type: MarathonContainerType.MESOS } });
  addApplication("Args", { container, cmd: undefined, args: ["serve"] });
  addApplication("Unknown", { container, cmd: new TerraformVariable(stack, "cmd", {}).stringValue });
  addApplication("Init", { container: { docker: { image: "shop:1", parameters: [{ key: "init", value: "true" }] } } });
  addJob("Report", container);
  expect(warningsWithId(stack, ID)).toEqual([]);
});

test("warns about a team's application", () => {
  const stack = newStack("shop");
  const cluster = MesosCluster.fromClusterAttributes(stack, "Cluster", { clusterName: "prod", teamName: "shop" });
  cluster.addApplication("Good", { image: "shop:1", cmd: "exec work" });
  cluster.addApplication("Worker", { image: "shop:1", cmd: "work" });
  expect(warningsWithId(stack, ID)).toEqual([expect.stringContaining("/shop/worker")]);
});
