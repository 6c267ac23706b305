import { Duration, Secret } from "../../../lib";
import { readVerdicts } from "../../support/services/verdicts";
import { machine, SHA256, withMarathon } from "../marathons";

const secret = Secret.fromParameter("/marathon/secret");
const jars = [{ url: "https://files.example.com/auth.jar", sha256: SHA256 }];
const plugins = { auth: { plugin: "com.example.Auth", implementation: "com.example.BasicAuth" } };

/** Recorded starts, the properties that would repeat them, and a part of the error. */
const REJECTED: ReadonlyArray<readonly [ids: string, props: object, error: string]> = [
  ["env-unknown env-unknown-empty argv-unknown", { options: { colour: "red" } }, "colour"],
  ["help", { options: { help: true } }, "help"],
  ["version", { options: { version: true } }, "version"],
  ["zk-no-path", { zkPath: "" }, "zkPath"],
  ["zk-trailing-slash", { zkPath: "/marathon/" }, "zkPath"],
  ["disable-http-no-keystore", { options: { disableHttp: true } }, "requires tls"],
  ["plugin-dir-without-conf", { plugins: { jars, plugins: {} } }, "one plugin"],
  ["plugin-conf-without-dir plugin-dir-missing", { plugins: { jars: [], plugins } }, "one jar"],
  ["features-unknown", { options: { enableFeatures: ["colours"] } }, "colours"],
  ["features-maintenance-mode", { options: { enableFeatures: ["maintenance_mode"] } }, "maintenance_mode"],
  ["deprecated-unknown", { options: { deprecatedFeatures: ["api_heavy_events"] } }, "api_heavy_events"],
  ["default-accepted-resource-roles", { options: { defaultAcceptedResourceRoles: ["*"] } }, "defaultAcceptedResourceRoles"],
  ["accepted-roles-behaviour-unknown", { options: { acceptedResourceRolesDefaultBehavior: "some" } }, '"some"'],
  ["mesos-role-invalid", { options: { mesosRole: "a/b c" } }, '"a/b c"'],
  ["mesos-role-dot", { options: { mesosRole: ".." } }, '".."'],
  ["new-group-role-unknown", { options: { newGroupEnforceRole: "all" } }, '"all"'],
  ["gpu-behaviour-unknown", { options: { gpuSchedulingBehavior: "sometimes" } }, '"sometimes"'],
  ["number-word", { options: { failoverTimeout: "week" } }, "failoverTimeout"],
  ["number-negative", { options: { failoverTimeout: -1 } }, "failoverTimeout"],
  ["number-decimal", { options: { failoverTimeout: Duration.seconds(1.5) } }, "failoverTimeout"],
  ["local-ports-reversed", { options: { localPortMin: 20_000, localPortMax: 10_000 } }, "localPortMin"],
  ["authentication-without-principal", { authentication: { secret } }, "principal"],
  ["authentication-secret-and-file", { options: { mesosAuthenticationSecret: "x" } }, "mesosAuthenticationSecret"],
  ["removed-event-subscriber", { options: { eventSubscriber: "http_callback" } }, "eventSubscriber"],
  ["versions-cache-too-small", { options: { maxRunningDeployments: 300, groupVersionsCacheSize: 500 } }, "twice"],
  ["metrics-statsd-no-host", { statsd: { host: "" } }, "statsd.host"],
  ["http-port-0", { httpPort: 0 }, "httpPort"],
  ["credentials-without-colon credentials-by-own-variable", { httpCredentials: { user: "admin" } }, "password"],
  ["credentials-empty-name", { httpCredentials: { user: "", password: secret } }, "httpCredentials.user"],
  [
    "credentials-colon-and-at-in-password",
    { httpCredentials: { user: "a", password: Secret.unsafePlainText("p:w@x") } },
    "colon",
  ],
];

const UNIT = "/usr/local/lib/systemd/system/marathon.service";
const VARIABLES = "/etc/default/marathon";
const SECRETS = "/etc/mesos-constructs/secrets.json";

/** Recorded starts that no property can repeat, and the content of a file that prevents them. */
const PREVENTED: ReadonlyArray<readonly [ids: string, file: string, content: RegExp]> = [
  ["no-master master-zk-no-path master-http master-https master-empty", VARIABLES, /^MARATHON_MASTER=.?zk:\/\/\S+:2181\/mesos/m],
  ["no-zk zk-no-port zk-no-scheme", SECRETS, /MARATHON_ZK=..zk:\/\/state:.*:2181\/marathon/s],
  ["zk-password-at", SECRETS, /marathonZkVariable/],
  ["argv-ha-false env-and-argv-same env-and-argv-master argv-twice argv-stray-word", UNIT, /^ExecStart=\S+$/m],
  ["env-ha-false", VARIABLES, /^(?!.*MARATHON_HA=).*MARATHON_DISABLE_HA=["']*\n/s],
  ["toggle-both toggle-with-value", VARIABLES, /^(?!.*DISABLE_CHECKPOINT).*MARATHON_CHECKPOINT=["']*\n/s],
  ["keystore-missing", "/etc/systemd/system/marathon.service.d/keystore.conf", /Requires=marathon-keystore/],
  ["keystore-wrong-password keystore-no-password", UNIT, /^EnvironmentFile=\/etc\/marathon\/tls\/environment/m],
  ["plugin-conf-broken", "/etc/marathon/plugins.json", /^\{\s*"plugins":.*\}\s*$/s],
  ["authentication-file-missing", SECRETS, /\/etc\/marathon\/mesos-secret/],
  ["credentials-empty-password", UNIT, /^ExecStartPre=.*must not be empty/m],
];

test.each(REJECTED)("rejects the options of %s", (_, props, error) => {
  expect(() => withMarathon(props)).toThrow(error);
});

test("rejects the options of http-port-used", () => {
  expect(() => machine({ httpPort: 2181 })).toThrow("2181");
});

test("writes the other options in a form that Marathon starts with", () => {
  const master = machine({
    options: { ha: false, checkpoint: true },
    authentication: { principal: "marathon", secret },
    zkAuthentication: { username: "state", password: secret },
    httpCredentials: { user: "admin", password: secret },
    tls: { certificate: secret, privateKey: secret },
    plugins: { jars, plugins },
  });
  expect(PREVENTED.filter(([, file, content]) => !content.test(master.file(file).content))).toEqual([]);
});

describe("the recorded starts of Marathon", () => {
  test("have a test if they failed or logged an error", () => {
    const starts = readVerdicts<{ id: string; starts: boolean; logs_error: boolean; note?: string }>("marathon-starts");
    const tested = ["http-port-used", ...[...REJECTED, ...PREVENTED].flatMap(([ids]) => ids.split(" "))];
    const failed = starts.filter((start) => !start.starts || start.logs_error || start.note !== undefined);
    expect(failed.map(({ id }) => id).filter((id) => !tested.includes(id))).toEqual([]);
  });
});
