import type { FrameworkManifest } from "../../lib/contracts/manifests/operations";
import { ClusterMachine } from "../cluster/cluster-machine";
import { Obstacle } from "../failure";
import { NoAnswer, Reading, required } from "../health/reading";
import { Operation } from "../operation/operation";
import { guardedCall } from "../rolling/guarded-call";
import { bootSeconds, poll } from "../rolling/waiting";
import { shortList } from "../terminal/formats";
import { ReleaseCheck } from "../voters/release-check";
import { changeDaemons, hostsWith, OldHost, servicesOf } from "./old-hosts";
import { MoveRecord, Progress } from "./progress";
import { readWorkload, silentMasters, Workload } from "./workload";

type Frameworks = Progress["frameworks"];

/** The frameworks and proxies on the old hosts. */
export class OldFrameworks {
  /** The names of the frameworks that have instances on old hosts, and successors in the program. */
  private readonly names: readonly string[];

  /** @param successors the program's Marathons and Metronomes */
  public constructor(
    private readonly hosts: readonly OldHost[],
    private readonly masters: readonly ClusterMachine[],
    successors: readonly FrameworkManifest[],
  ) {
    const services = hosts.flatMap((host) => servicesOf("services", host));
    this.names = successors.filter(({ service }) => services.includes(service)).map(({ frameworkName }) => frameworkName);
  }

  /** Waits until each framework has a known ID. A framework between two leaders is not connected. */
  public async identify(known: Frameworks): Promise<Frameworks> {
    const obstacleIn = (answer: Reading<Workload>) => this.missingId(known, answer);
    const answer = await poll(() => readWorkload(this.masters, []), obstacleIn, bootSeconds(this.masters[0]));
    return this.idsIn(known, required(answer));
  }

  /** Stops the old frameworks and proxies. If no new instances take over the frameworks' IDs, it starts the old ones again. */
  public async handOver(operation: Operation, record: MoveRecord, releases: ReleaseCheck): Promise<void> {
    const hosts = hostsWith("services", this.hosts);
    if (hosts.length === 0) {
      return;
    }
    // The program can have gained the successor of a framework since the move began.
    await record.save({ frameworks: await this.identify(record.progress.frameworks) });
    const seconds = bootSeconds(this.masters[0]);
    const read = () => readWorkload(this.masters, []);
    const obstacleIn = (answer: Reading<Workload>) => (answer instanceof NoAnswer ? silentMasters(answer) : releases.obstacle());
    await guardedCall(operation, record.guarding({ read, obstacleIn, seconds }), async () => {
      try {
        await changeDaemons("stop", "services", hosts);
        await poll(read, (answer) => this.missingSuccessor(record.progress.frameworks, answer), seconds);
      } catch (error) {
        // The tasks need a scheduler, unless a different run has continued the move meanwhile.
        if (!(await record.isOvertaken().catch(() => false))) {
          await changeDaemons("start", "services", hosts);
        }
        throw error;
      }
    });
  }

  private idsIn(known: Frameworks, { frameworks }: Workload): Frameworks {
    const found = this.names
      .filter((name) => !known.some((framework) => framework.name === name))
      .flatMap((name) => {
        const namesakes = frameworks.filter((framework) => framework.name === name);
        return namesakes.filter(({ host, isConnected }) => isConnected && (namesakes.length === 1 || this.isOld(host)));
      });
    return [...known, ...found.map(({ id, name }) => ({ id, name }))];
  }

  private missingId(known: Frameworks, answer: Reading<Workload>): Obstacle | undefined {
    if (answer instanceof NoAnswer) {
      return silentMasters(answer);
    }
    const identified = this.idsIn(known, answer).map(({ name }) => name);
    const absent = this.names.filter((name) => !identified.includes(name));
    const fix = "check that one of its old instances runs, leads, and has this `frameworkName`, and run this command again";
    return absent.length === 0
      ? undefined
      : { what: `the framework ${shortList(absent)} to connect, so that its ID is known`, fix };
  }

  private missingSuccessor(frameworks: Frameworks, answer: Reading<Workload>): Obstacle | undefined {
    const listed = answer instanceof NoAnswer ? [] : answer.frameworks;
    // The masters can still list a scheduler that has just stopped.
    const successors = listed.filter(({ host, isConnected }) => isConnected && !this.isOld(host));
    const absent = frameworks.filter(({ id }) => !successors.some((framework) => framework.id === id));
    const fix =
      "the old instances run again, so give the new ones the same zkPath, name, role, and principal, and run this command again";
    const names = shortList(absent.map(({ name, id }) => `${name} (${id})`));
    return absent.length === 0 ? undefined : { what: `a new instance to take over ${names}`, fix };
  }

  private isOld(host: string): boolean {
    return this.hosts.some(({ machine }) => [machine.address, machine.fqdn, machine.hostname].includes(host));
  }
}
