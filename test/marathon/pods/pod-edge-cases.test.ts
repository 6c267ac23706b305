import { Secret } from "../../../lib";
import { MarathonApi } from "../../../lib/marathon/marathon-api";
import { resolvePod } from "../../../lib/marathon/pods/pod-model";
import { DefinitionFile } from "../../../lib/workloads/definitions/definition-file";
import { casesOf, SECRET } from "../../support/inputs/edge-cases";

const MAIN = { name: "main", resources: { cpus: 1, mem: 64 } };

function pod(fields: object, version = "1.11.24", secretEnv?: Record<string, Secret>) {
  const api = { version, options: { defaultNetworkName: "overlay" } } as MarathonApi;
  const file = new DefinitionFile("Stack/Pod", "definition", "pod");
  return resolvePod("Stack/Pod", file, { id: "pod", containers: [MAIN], ...fields }, api, { secretEnv });
}

const withSidecar = (fields: object) => ({ containers: [MAIN, { ...MAIN, name: "sidecar", ...fields }] });
const withVolumes = (...volumes: Array<Record<string, unknown>>) => ({
  ...withSidecar({ volumeMounts: volumes.map(({ name }) => ({ name, mountPath: name })) }),
  volumes,
});
const { rejects } = casesOf(pod);

rejects("an application", { containers: undefined, cmd: "serve" });
rejects("a wrong ID", { id: "Pod" });
rejects("an old Marathon", {}, "1.3.10");
rejects("a check that Marathon discards", withSidecar({ check: { exec: { command: { shell: "true" } } } }));
rejects("a secret that a container's variable would hide", withSidecar({ environment: { KEY: "a" } }), undefined, {
  KEY: SECRET,
});

test("a plain pod needs only the resources of its container and its executor", () => {
  const { definition, dependencies, workload } = pod({ version: "2020-01-01T00:00:00Z" });

  expect(definition).toEqual({ id: "/pod", containers: [MAIN] });
  expect(dependencies).toEqual([]);
  expect(workload).toMatchObject({
    subject: "the pod /pod",
    instances: 1,
    labels: {},
    image: undefined,
    imageNames: [],
    resources: { cpus: 1.1, mem: 96, disk: 10, gpus: 0 },
    ports: [],
    cniNetworks: [],
    volumes: [],
    upgrade: { property: "scheduling.upgrade", minimumHealthCapacity: 1 },
  });
});

test("a pod needs what each of its containers needs", () => {
  const { workload } = pod({
    ...withSidecar({
      resources: { cpus: 2, mem: 100, disk: 5, gpus: 1 },
      image: { kind: "DOCKER", id: "nginx" },
      endpoints: [
        { name: "a", hostPort: 0 },
        { name: "b", hostPort: 31_000 },
      ],
    }),
    executorResources: { cpus: 0.5 },
    labels: { team: "shop" },
    scaling: { instances: 3 },
    scheduling: { upgrade: { minimumHealthCapacity: 0.5 } },
  });

  expect(workload).toMatchObject({
    instances: 3,
    labels: { team: "shop" },
    image: "mesos",
    imageNames: ["nginx"],
    resources: { cpus: 3.5, mem: 196, disk: 15, gpus: 1 },
    ports: [31_000],
    upgrade: { minimumHealthCapacity: 0.5 },
  });
});

test("an image with its own credentials needs none of the agents", () => {
  const image = { kind: "DOCKER", id: "private", pullConfig: { secret: "pull" } };
  expect(pod({ ...withSidecar({ image }), secrets: { pull: { source: "/pull" } } }).workload.imageNames).toEqual([]);
});

test.each<[string[], object]>([
  [[], withSidecar({ linuxInfo: { seccomp: { unconfined: true } } })],
  [[], withVolumes({ name: "scratch" })],
  [["linux/seccomp"], withSidecar({ linuxInfo: { seccomp: { profileName: "strict.json" } } })],
  [["namespaces/ipc"], { linuxInfo: { ipcInfo: { mode: "PRIVATE" } } }],
  [
    ["volume/secret"],
    { ...withVolumes({ name: "scratch" }, { name: "key", secret: "key" }), secrets: { key: { source: "/key" } } },
  ],
])("needs the isolators %j: %#", (isolators, fields) => {
  expect(pod(fields).workload.isolators).toEqual(isolators);
});

test("persistent volumes need disks, and no spare capacity for a release", () => {
  const { workload } = pod(
    withVolumes(
      { name: "scratch" },
      { name: "a", persistent: { size: 10 } },
      { name: "b", persistent: { type: "mount", size: 20, maxSize: 30, constraints: [["path", "LIKE", "/ssd"]] } },
      { name: "c", persistent: { profileName: "fast", size: 40 } },
    ),
  );

  expect(workload.upgrade).toBeUndefined();
  expect(workload.volumes).toEqual([
    { name: "a", type: "root", size: 10, constraints: [] },
    { name: "b", type: "mount", size: 20, maxSize: 30, constraints: [{ _field: "path", _operator: "LIKE", _value: "/ssd" }] },
    { name: "c", type: "profile", size: 40, constraints: [] },
  ]);
});

test("writes the defaults that Marathon reports, and keeps the other fields", () => {
  const scheduling = {
    placement: { constraints: [{ fieldName: "rack", operator: "LIKE", value: "a" }] },
    unreachableStrategy: { inactiveAfterSeconds: 1, expungeAfterSeconds: 2 },
  };
  const { definition, workload } = pod({ networks: [{}], scaling: { instances: 2 }, scheduling });

  expect(definition).toMatchObject({ networks: [{ name: "overlay" }], scaling: { kind: "fixed", instances: 2 }, scheduling });
  expect(workload.cniNetworks).toEqual(["overlay"]);
  expect(pod({ networks: [{ mode: "host" }] }).definition.networks).toEqual([{ mode: "host" }]);
});

test("adds secrets to the variables of the pod", () => {
  const { definition, secrets } = pod({ environment: { MODE: "live" } }, undefined, { KEY: SECRET });

  expect(definition.environment).toMatchObject({ MODE: "live", KEY: expect.anything() });
  expect(secrets).toEqual([SECRET]);
});
