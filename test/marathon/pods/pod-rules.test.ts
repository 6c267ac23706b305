import { MarathonPod } from "../../../lib";
import { marathonWithAccess } from "../applications/applications";

const { stack, marathon } = marathonWithAccess();
let count = 0;

function create(container: object, pod: object = {}): MarathonPod {
  const main = { name: "main", resources: { cpus: 1, mem: 64 }, endpoints: [{ name: "http", hostPort: 0 }], ...container };
  count++;
  return new MarathonPod(stack, `Pod${count}`, { marathon, definition: { id: `/pod${count}`, containers: [main], ...pod } });
}

const http = { endpoint: "http" };
const mounted = { volumeMounts: [{ name: "data", mountPath: "data" }] };
const volumes = [{ name: "data", persistent: { size: 10 } }];

test.each([
  [{ healthCheck: { http, intervalSeconds: 5 } }, {}, /must be less than intervalSeconds, which is 5, got "20 by default"/],
  [{ healthCheck: { http, timeoutSeconds: 60 } }, {}, "must be less than intervalSeconds, which is 60, got 60"],
  [{ healthCheck: { http, tcp: http } }, {}, "exactly one of http, tcp, and exec"],
  [{ healthCheck: { tcp: { endpoint: "web" } } }, {}, 'got "web"; use http'],
  [{}, { scheduling: { backoff: { backoff: 3e7, maxLaunchDelay: 3e7 } } }, "at most 248 days with this backoff"],
  [{ name: "Main" }, {}, "the names of containers"],
  [{ endpoints: [{ name: "a" }, { name: "a" }] }, {}, "the names of endpoints"],
  [{ endpoints: [{ name: "a", containerPort: 80 }] }, { networks: [{ mode: "host" }] }, "not allowed in the network mode host"],
  [{}, { networks: [{ name: "overlay" }] }, "required in the network mode container"],
  [{ resourceLimits: { mem: 32 } }, {}, "resourceLimits.mem in the container main"],
  [{ resourceLimits: { mem: 64 } }, { legacySharedCgroups: true }, "exclude each other"],
  [mounted, {}, "must use the names in volumes"],
  [{}, { volumes }, "must each be mounted"],
  [mounted, { volumes, scheduling: { upgrade: { minimumHealthCapacity: 0 } } }, "must be 0 with persistent volumes"],
  [mounted, { volumes, scheduling: { unreachableStrategy: { inactiveAfterSeconds: 1 } } }, "must be disabled"],
  [{}, { secrets: { db: { source: "/db" } } }, "require Marathon's feature secrets"],
])("rejects what Marathon refuses: %j %j", (container, pod, message) => {
  expect(() => create(container, pod)).toThrow(message);
});

test("accepts a short interval with a shorter timeout", () => {
  expect(() => create({ healthCheck: { http, intervalSeconds: 5, timeoutSeconds: 4 } })).not.toThrow();
});
