import { OPERATOR_FILE } from "../../../../lib/mesos/security/authentication-features";
import { Machine } from "../../../support/machine";
import { Operator } from "../operator";
import { DOMAIN } from "../security/closed-cluster";

/** The role whose quota the stack limits to `QUOTA_CPUS`. */
export const QUOTA_ROLE = "analytics";
export const QUOTA_CPUS = 4;

/** What a hardened cluster has deployed. */
export interface DriftScenario {
  readonly operator: Operator;
  /** A machine with a master, Marathon, and Metronome. */
  readonly node: Machine;
  /** The password of Marathon's user `admin`. */
  readonly password: string;
  /** An application with one instance, which can have two. */
  readonly application: string;
  readonly job: string;
  /** The file of a flag. */
  readonly flag: { readonly machine: Machine; readonly path: string; readonly service: string };
}

/** Changes four things by hand, and lets `drift` find and repair them. Returns everything that the command has printed. */
export async function driftAndRepair({ operator, node, password, application, job, flag }: DriftScenario): Promise<string> {
  const call = (port: number, path: string, options = "") =>
    node.run(`curl -fsSkL --location-trusted -m 60 ${options} 'https://${node.hostname}.${DOMAIN}:${port}${path}'`);
  const json = (body: object) => `-H 'Content-Type: application/json' -d '${JSON.stringify(body)}'`;
  const marathon = (options = "") => call(8443, `/v2/apps${application}`, `-u 'admin:${password}' ${options}`);
  const { principal, secret } = JSON.parse(await node.run(`cat ${OPERATOR_FILE}`));
  const tls = "--cert /etc/mesos/tls/mesos-master/certificate.pem --key /etc/mesos/tls/mesos-master/key.pem";
  const mesos = (body: object) => call(5050, "/api/v1", `-u '${principal}:${secret}' ${tls} ${json(body)}`);
  const startOf = () => flag.machine.run(`systemctl show -p ExecMainStartTimestampMonotonic ${flag.service}`);
  const [value, started] = [(await flag.machine.run(`cat ${flag.path}`)).trim(), await startOf()];

  await marathon(`-X PUT ${json({ instances: 2 })}`);
  await call(9942, `/v1/jobs/${job}?stopCurrentJobRuns=true`, "-X DELETE");
  await mesos({ type: "UPDATE_QUOTA", update_quota: { quota_configs: [{ role: QUOTA_ROLE, limits: { cpus: { value: 9 } } }] } });
  await flag.machine.run(`echo edited > ${flag.path}`);

  let printed = "";
  await operator.work(async (run) => {
    const found = await run("drift", "--json");
    expect([found.status, found.status === 2 ? JSON.parse(found.stdout) : found]).toEqual([
      2,
      {
        clean: false,
        differences: [
          { kind: "file", name: flag.path, machine: flag.machine.hostname, changes: [`"(hidden)" -> "${value}"`] },
          { kind: "quota", name: `of role ${QUOTA_ROLE}`, changes: [`limit cpus 9 -> ${QUOTA_CPUS}`] },
          { kind: "application", name: application, changes: ["instances: 2 -> 1"] },
          { kind: "job", name: job, changes: ["missing"] },
        ],
        unmanaged: [],
        unchecked: [],
      },
    ]);
    expect([await flag.machine.run(`cat ${flag.path}`), await startOf()]).toEqual(["edited\n", started]);
    const repaired = await run("drift", "--repair", "--yes");
    expect(repaired.status === 0 ? repaired.stdout : repaired).toMatch(/The cluster is as it was deployed\.\n$/);
    const second = await run("drift");
    expect([second.status, second.stdout]).toEqual([0, ""]);
    printed = [found, repaired, second].map(({ stdout, stderr }) => stdout + stderr).join("");
  });

  expect(JSON.parse(await marathon()).app.instances).toBe(1);
  expect(JSON.parse(await call(9942, `/v1/jobs/${job}?embed=schedules`)).schedules).toHaveLength(1);
  expect(JSON.parse(await mesos({ type: "GET_QUOTA" })).get_quota.status.configs).toMatchObject([
    { role: QUOTA_ROLE, limits: { cpus: { value: QUOTA_CPUS } } },
  ]);
  expect((await flag.machine.run(`cat ${flag.path}`)).trim()).toBe(value);
  expect(await startOf()).not.toBe(started);
  return printed;
}
