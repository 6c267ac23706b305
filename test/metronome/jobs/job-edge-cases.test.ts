import {
  Duration,
  MetronomeConcurrencyPolicy,
  MetronomeJobOptions,
  MetronomeNetwork,
  MetronomeRestartPolicy,
  MetronomeSchedule,
  Size,
} from "../../../lib";
import { checkJobMaps, jobRequirements, jobTexts, resolveJob } from "../../../lib/metronome/jobs/job-model";
import { hasExpired } from "../../../lib/metronome/jobs/schedule-model";
import { casesOf, testValues } from "../../support/inputs/edge-cases";

const IMAGE = { image: "alpine" };
const KEY_VOLUME = { secrets: { key: "/key" }, volumes: [{ containerPath: "key", secret: "key" }] };
const [FRONT, BACK] = ["front", "back"].map((name) => MetronomeNetwork.container(name));

const job = (options: Partial<MetronomeJobOptions>, version = "0.6.70", dependencies?: string[]) =>
  resolveJob("Stack/Job", { id: "cleanup", cmd: "clean", ...options }, version, dependencies);

describe("a job", () => {
  const { accepts, rejects } = casesOf(job);

  testValues("id", (id) => job({ id }), { valid: ["a", "ab--cd-ef.gh--ij-kl.m"], invalid: ["-a", "a-", "a..b", "A", undefined] });
  testValues("containerPath", (containerPath) => job({ volumes: [{ containerPath, hostPath: "/srv" }] }), {
    valid: ["/data"],
    invalid: ["var/data", "/", "//a"],
  });

  rejects("dependencies with a schedule", { schedule: { cron: "0 4 * * *" } }, undefined, ["backup"]);
  rejects("two containers", { docker: IMAGE, ucr: IMAGE });
  rejects("cmd with args", { args: ["clean"] });
  rejects("a missing command", { cmd: undefined });
  rejects("GPUs in the Docker engine", { gpus: 1, docker: IMAGE });
  rejects("an unused secret", { secrets: { key: "/key" } });
  rejects("a deadline with a fraction", {
    restart: { policy: MetronomeRestartPolicy.ON_FAILURE, activeDeadline: Duration.seconds(1.5) },
  });
  rejects("networks of different modes", { ucr: IMAGE, networks: [FRONT, MetronomeNetwork.host()] });
  rejects("two networks in the Docker engine", { docker: IMAGE, networks: [FRONT, BACK] });
  rejects("a network without a container", { networks: [FRONT] });
  rejects("a repeated network", { ucr: IMAGE, networks: [FRONT, FRONT] });
  rejects("a volume without a source", { volumes: [{ containerPath: "/data" }] });
  rejects("a secret volume in the Docker engine", { ...KEY_VOLUME, docker: IMAGE });
  rejects("a volume with an unknown secret", { ...KEY_VOLUME, secrets: {} });
  rejects("a secret volume without a path", { ...KEY_VOLUME, volumes: [{ containerPath: "", secret: "key" }] });
  casesOf(checkJobMaps).rejects("a wrong label without an ID", "Stack/Job", { labels: { a: {} as never } });

  accepts("args without cmd", { cmd: undefined, args: ["--all"], docker: IMAGE });
  accepts("the host's network without a container", { networks: [MetronomeNetwork.host()] });
  accepts("one network and a host volume in the Docker engine", {
    cmd: undefined,
    docker: IMAGE,
    networks: [FRONT],
    volumes: [{ containerPath: "/data", hostPath: "/srv" }],
  });
  accepts("GPUs, secrets, and two networks in a container of Mesos", {
    ...KEY_VOLUME,
    cmd: undefined,
    ucr: IMAGE,
    gpus: 1,
    networks: [FRONT, BACK],
  });

  test("can name a server in its command, its variables, and Docker's parameters", () => {
    const docker = { ...IMAGE, parameters: [{ key: "env", value: "d" }] };

    expect(jobTexts({ id: "job", cmd: "a", args: ["b"], env: { HOST: "c" }, docker })).toEqual(["a", "b", "c", "d"]);
    expect(jobTexts({ id: "job" }).join("")).toBe("");
  });

  test.each<[Partial<MetronomeJobOptions>, object]>([
    [
      {},
      {
        subject: "the job cleanup",
        resources: { cpus: 1, mem: 128 },
        volumes: [],
        image: undefined,
        imageNames: [],
        cniNetworks: [],
      },
    ],
    [{ mem: Size.gibibytes(1), disk: Size.gibibytes(2) }, { resources: { mem: 1024, disk: 2048 } }],
    [
      { ucr: IMAGE, networks: [FRONT] },
      { image: "mesos", imageNames: ["alpine"], cniNetworks: ["front"] },
    ],
    [
      { docker: IMAGE, networks: [FRONT] },
      { image: "docker", imageNames: ["alpine"], cniNetworks: [] },
    ],
  ])("needs agents with its resources, its image, and its networks: %#", (options, expected) => {
    expect(jobRequirements({ id: "cleanup", ...options })).toMatchObject(expected);
  });
});

describe("a schedule", () => {
  const schedule = (options: Partial<MetronomeSchedule>, version?: string) =>
    job({ schedule: { cron: "0 4 * * *", ...options } }, version);
  const { accepts, rejects } = casesOf(schedule);

  testValues("id", (id) => schedule({ id }), { valid: ["ab", "every-5"], invalid: ["a", "-ab", "ab-"] });
  testValues("timeZone", (timeZone) => schedule({ timeZone }), { valid: ["CET", "ROK"], invalid: ["EST"] });
  testValues("timezone on an old Metronome", (timezone) => schedule({ timezone }, "0.4.0"), {
    valid: ["EST", "HST", "MST", "ROC"],
    invalid: ["Moon"],
  });
  testValues("startingDeadline", (seconds) => schedule({ startingDeadline: Duration.seconds(seconds) }), {
    valid: [1],
    invalid: [0],
  });

  rejects("two different time zones", { timeZone: "UTC", timezone: "CET" });
  rejects("FORBID on an old Metronome", { concurrencyPolicy: MetronomeConcurrencyPolicy.FORBID }, "0.3.4");
  rejects("a day that never comes", { cron: "0 4 30 2 *" });
  rejects("two kinds of days that never coincide", { cron: "0 4 1 * 1#2" }, "0.4.0");
  rejects("a yearly run", { cron: "0 4 1 1 *" });

  accepts("either kind of day on the oldest Metronome", { cron: "0 4 1 * 1#2" }, "0.2.3");
  accepts("a schedule whose last year has passed", { cron: "0 4 * * * 2020" }, "0.4.0");
  accepts("a yearly run that is disabled", { cron: "0 4 1 1 *", enabled: false });

  test.each([
    ["30 14 * * * 2020", true],
    ["30 14 * * * 2020-2099", false],
    ["0 4 30 2 *", false],
  ])("%s has expired: %s", (cron, expected) => {
    expect(hasExpired(cron)).toBe(expected);
  });
});
