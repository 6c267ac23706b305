import { X509Certificate } from "crypto";
import { eventually } from "../../../support/eventually";
import { printFigure } from "../figures";
import { Operator, PARAMETER_STORE, Run } from "../operator";
import { RunningCluster } from "../running-cluster";
import { AUTHORITY, DOMAIN, startTask } from "./closed-cluster";

export interface RotationProps {
  /** A hardened cluster with the prefix /c, ZooKeeper and masters on node-1 to node-3, and one agent. */
  readonly running: RunningCluster<never>;
  /** The values that the cluster started with. */
  readonly parameters: Readonly<Record<string, string>>;
}

const NODES = ["node-1", "node-2", "node-3"];
const AGENT = "agents-0001";

/** Tests of `rotate`. They need a cluster without tasks. */
export function describeRotation(props: () => RotationProps): void {
  let operator: Operator;

  beforeAll(() => {
    operator = new Operator(props().running, PARAMETER_STORE);
  });
  afterAll(() => operator?.remove());

  const observe = (name: string, body: (run: Run) => Promise<void>) =>
    test(name, () => props().running.bench.keepingLogs(name, () => operator.work(body)));
  const machine = (hostname: string) => props().running.machine(hostname);
  const oldAuthority = () => new X509Certificate(props().parameters["/c/tls/authority"]);

  async function rotate(run: Run, expected: number, ...args: string[]): Promise<string> {
    const start = Date.now();
    const { status, stdout, stderr } = await run("rotate", ...args);
    expect(status === expected ? "" : `${status} ${stdout}${stderr}`).toBe("");
    expect(Object.values(props().parameters).filter((value) => (stdout + stderr).includes(value))).toEqual([]);
    printFigure(`rotate ${args.join(" ")}: ${Math.round((Date.now() - start) / 1000)} s`);
    return stdout;
  }

  function startTaskAsAdmin(name: string): Promise<() => Promise<void>> {
    const secret = props().parameters["/c/principals/admin"];
    return startTask(machine(AGENT), name, secret, { principal: "admin", secret });
  }

  /** The daemons that serve a certificate of the first authority. */
  async function withOldCertificate(): Promise<string[]> {
    const found = [...NODES, AGENT].map(async (hostname) => {
      const address = `${hostname}.${DOMAIN}:${hostname === AGENT ? 5051 : 5050}`;
      const served = await machine(hostname).run(`openssl s_client -connect ${address} < /dev/null 2> /dev/null | openssl x509`);
      return new X509Certificate(served).verify(oldAuthority().publicKey) ? [hostname] : [];
    });
    return (await Promise.all(found)).flat();
  }

  const trusted = async () => (await machine(AGENT).run(`cat ${AUTHORITY}`)).match(/-----BEGIN[^]*?END CERTIFICATE-----/g) ?? [];

  observe("rotate keeps the old authority for an old task", async (run) => {
    const taskRuns = await startTaskAsAdmin("before");
    expect(await rotate(run, 2, "--authority", "--yes")).toContain("agents-0001: before");
    await taskRuns();
    expect(await withOldCertificate()).toEqual([AGENT]);
    expect(await trusted()).toHaveLength(2);
  });

  observe("rotate removes the old authority after that task, and keeps a newer task", async (run) => {
    const agent = machine(AGENT);
    await agent.run('kill "$(cat /var/tmp/before)"');
    await eventually(120, () => agent.run("! grep -qsa MESOS_EXECUTOR_I[D]= /proc/[0-9]*/environ"));
    const taskRuns = await startTaskAsAdmin("after");
    expect(await rotate(run, 0, "--yes")).toContain("The cluster trusts only the new CA.");
    await taskRuns();
    expect(await withOldCertificate()).toEqual([]);
    const [authority, ...others] = await trusted();
    expect([new X509Certificate(String(authority)).subject === oldAuthority().subject, others]).toEqual([false, []]);
  });
}
