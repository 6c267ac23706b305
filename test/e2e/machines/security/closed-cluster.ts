import { readFileSync, writeFileSync } from "fs";
import { join } from "path";
import { AWS_NAMES } from "../../../fakes/secrets/aws-on-bench";
import { daemonScript } from "../../../fakes/vendors/fake-downloads";
import { eventually } from "../../../support/eventually";
import { newCertificate } from "../../../support/keys/certificate";
import { Machine } from "../../../support/machine";
import { FINISHED, withTaskUser } from "../tasks";

export const DOMAIN = "mesos.example.internal";
export const AUTHORITY = "/etc/mesos/tls/mesos-executor/authority.pem";

/** The row of the manual's table that needs a framework. `lookAround` does not try it. */
const DRIVER = "reach the port of a scheduler's driver";

/** A column of the table in the manual. */
export function documented(cluster: "default" | "closed"): Record<string, boolean> {
  const page = readFileSync(join(__dirname, "../../../../docs/security.md"), "utf8");
  const rows = [...page.matchAll(/^\| (.*?) +\| (yes|no) +\| (yes|no) /gm)].filter((row) => row[1] !== DRIVER);
  return Object.fromEntries(rows.map((row) => [row[1], row[cluster === "default" ? 2 : 3] === "yes"]));
}

/** The certificate of the bench's AWS, and the file for its server. */
export function awsCertificate(folder: string) {
  const certificate = newCertificate(AWS_NAMES);
  const file = join(folder, "aws.pem");
  writeFileSync(file, certificate.certificate + certificate.privateKey, { mode: 0o600 });
  return { ...certificate, file };
}

/** How a framework registers with a cluster that has TLS. */
export interface Identity {
  readonly principal: string;
  readonly secret: string;
  readonly user?: string;
}

const TLS = `env $(python3 -c 'import json; print(*map("=".join, json.load(open("/etc/mesos-agent/executor_environment_variables")).items()))')`;

/** The command that runs a task, for root on an agent's machine. */
export function execute(name: string, command: string, identity?: Identity, cpus = 0.1): string {
  const plain = `mesos-execute --checkpoint --master="$(cat /etc/mesos/zk)" --name=${name} --resources='cpus:${cpus};mem:128' --command='${command}'`;
  return identity === undefined
    ? plain
    : `${TLS} ${withTaskUser(identity.user ?? "tasks")} ${plain} --principal=${identity.principal} --secret=${identity.secret}`;
}

/** Starts a task. Returns a check that its process still runs, and that the leading master knows it. */
export async function startTask(agent: Machine, name: string, adminSecret: string, identity?: Identity) {
  // systemd-run makes one of two dollars.
  await agent.run(`systemd-run --quiet ${execute(name, `echo $$$$ > /var/tmp/${name}; exec sleep infinity`, identity)}`);
  const pid = await eventually(300, () => agent.run(`grep . /var/tmp/${name}`));
  return () =>
    eventually(300, async () => {
      await agent.run(`kill -0 ${pid}`);
      const answer = await agent.run(`curl -skL --location-trusted -u admin:${adminSecret} https://node-1.${DOMAIN}:5050/tasks`);
      expect(JSON.parse(answer).tasks).toContainEqual(expect.objectContaining({ name, state: "TASK_RUNNING" }));
    });
}

/** Runs a task on the only agent of a cluster, and returns what it could do. */
export async function lookAround(agent: Machine, identity?: Identity): Promise<Record<string, boolean>> {
  const scheme = identity === undefined ? "http" : "https";
  const redirect = await agent.run(`curl -sk -o /dev/null -w '%{redirect_url}' ${scheme}://node-1.${DOMAIN}:5050/redirect`);
  const targets = `${new URL(redirect).origin} ${scheme}://${agent.hostname}.${DOMAIN}:5051 node-1.${DOMAIN}:2181`;
  const result = `/var/tmp/seen-by-${scheme}`;
  await agent.run(
    `cat > /usr/local/bin/look-around <<'E'\n${daemonScript("look-around")}E\nchmod 755 /usr/local/bin/look-around`,
  );
  await agent.run(
    `${execute(`look-${scheme}`, `/usr/local/bin/look-around ${targets} > ${result} 2> ${result}.log`, identity)} | ${FINISHED} || ! cat ${result}.log >&2`,
  );
  return JSON.parse(await agent.run(`cat ${result}`));
}

/** Whether a client without a password can add a candidate to the election of the masters. */
export async function isElectionOpen(member: Machine): Promise<boolean> {
  const script = `from kazoo.client import KazooClient as K; c = K("${member.privateIp}"); c.start(); print(any(a.id.id == "anyone" and a.perms > 1 for p in ("/mesos", "/mesos/log_replicas") for a in c.get_acls(p)[0]))`;
  return (await member.run(`python3 -c '${script}'`)).trim() === "True";
}
