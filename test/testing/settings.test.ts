import { TerraformVariable, Testing } from "cdktf";
import {
  Duration,
  MachineAccess,
  MarathonApplication,
  MarathonGroup,
  MarathonPod,
  MesosLoggingLevel,
  MesosMaintenance,
  MesosQuota,
  MesosReservation,
  MesosResources,
  MesosRoleWeight,
  MetronomeJob,
  MetronomeService,
  SynthesizedCluster,
} from "../../lib";
import { namedTexts } from "../../lib/testing/printing/yaml-text";
import { application, marathonWithAccess, Options, WEB } from "../marathon/applications/applications";

const VALUES = {
  cmd: "serve",
  instances: 2,
  variable: "one",
  healthPath: "/",
  groupCpus: 0.1,
  podMemory: 32,
  cron: "0 * * * *",
  quota: 20,
  weight: 2,
  reserved: "cpus:1",
  start: "2030-01-01T00:00:00Z",
  level: 1,
};

function everything(changed: Partial<typeof VALUES> = {}) {
  const values = { ...VALUES, ...changed };
  const { stack, marathon, masters, pool } = marathonWithAccess();
  pool("Agents", { access: MachineAccess.ssh({ strictHostKeyChecking: false }) });
  const agent = "agents-0001.mesos.example.internal";
  new MarathonApplication(stack, "Web", {
    marathon,
    id: "/web",
    cmd: values.cmd,
    instances: values.instances,
    env: { FIRST: values.variable, SECOND: "two" },
    healthChecks: [{ path: values.healthPath }],
  });
  const applications = [
    { id: "/shop/queue", cmd: "queue", cpus: values.groupCpus },
    { id: "/shop/worker", cmd: "work" },
  ];
  new MarathonGroup(stack, "Shop", { marathon, id: "/shop", applications });
  const containers = [{ name: "main", exec: { command: { shell: "run" } }, resources: { cpus: 0.1, mem: values.podMemory } }];
  new MarathonPod(stack, "Pod", { marathon, definition: { id: "/pod", containers } });
  const metronome = new MetronomeService(stack, "Metronome", { masters });
  new MetronomeJob(stack, "Report", { metronome, id: "report", cmd: "report", schedule: { id: "hourly", cron: values.cron } });
  new MesosQuota(stack, "Quota", { masters, role: "dev", limits: { cpus: values.quota } });
  new MesosRoleWeight(stack, "Weight", { masters, role: "dev", weight: values.weight });
  new MesosReservation(stack, "Reservation", { masters, role: "db", agent, resources: MesosResources.parse(values.reserved) });
  new MesosMaintenance(stack, "Maintenance", { masters, windows: [{ machines: [agent], start: values.start }] });
  new MesosLoggingLevel(stack, "Logging", { masters, level: values.level, duration: Duration.minutes(5) });
  return stack;
}

const linesOf = (changed?: Partial<typeof VALUES>) =>
  namedTexts(SynthesizedCluster.fromStack(everything(changed)).settings).split("\n");

const textOf = (options: Partial<Options>) =>
  SynthesizedCluster.fromStack(application({ ...WEB, ...options }).stack).settings.App;

const NAMES = ["Logging", "Maintenance", "Pod", "Quota", "Report", "Reservation", "Shop", "Web", "Weight"];

test("shows every kind of setting by its construct path, with one value per line", () => {
  const { settings } = SynthesizedCluster.fromStack(everything());
  expect(Object.keys(settings)).toEqual(NAMES);
  expect(settings.Weight).toBe("role: dev\nweight: 2\n");
  expect(settings.Web).toContain("env:\n  FIRST: one\n  SECOND: two\nhealthChecks:\n  - path: /\n");
  expect(settings.Shop).toContain("/shop/queue:\n  cmd: queue\n  cpus: 0.1\n");
});

test("finds the settings in JSON without construct paths", () => {
  expect(Object.keys(SynthesizedCluster.fromJson(Testing.synth(everything())).settings)).toEqual(NAMES);
});

describe("one changed value changes one line", () => {
  const before = linesOf();
  test.each(
    Object.entries({
      cmd: "serve --fast",
      instances: 3,
      variable: "uno",
      healthPath: "/health",
      groupCpus: 0.2,
      podMemory: 64,
      cron: "5 * * * *",
      quota: 30,
      weight: 3,
      reserved: "cpus:2",
      start: "2031-01-01T00:00:00Z",
      level: 2,
    }),
  )("%s", (name, value) => {
    const after = linesOf({ [name]: value });
    expect(after).toHaveLength(before.length);
    expect(after.filter((line, index) => line !== before[index])).toEqual([expect.stringContaining(String(value))]);
  });
});

test.each([
  ["[ -e ${HOME} ] && run", 'cmd: "[ -e ${HOME} ] && run"\n'],
  ["first\nsecond", "cmd: |-\n  first\n  second\n"],
  [`run ${"x ".repeat(200)}end`, `cmd: run ${"x ".repeat(200)}end\n`],
])("shows text as it is: %#", (cmd, expected) => {
  expect(textOf({ cmd })).toContain(expected);
});

test("shows references by their names", () => {
  const { stack, marathon } = marathonWithAccess();
  const variable = (name: string) => new TerraformVariable(stack, name, {});
  new MarathonApplication(stack, "App", {
    marathon,
    ...WEB,
    cmd: `serve ${variable("mode").stringValue}`,
    env: { URL: `https://${variable("host").stringValue}/"a"` },
  });
  const text = SynthesizedCluster.fromStack(stack).settings.App;
  expect(text).toContain("cmd: serve ${var.mode}\n");
  expect(text).toContain('  URL: https://${var.host}/"a"\n');
});
