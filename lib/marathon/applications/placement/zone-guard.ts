import { Construct } from "constructs";
import { TerraformStack } from "../../../core/terraform";
import { isUnresolved } from "../../../machine/unresolved";
import { realZoneCount } from "../../../mesos/agents/offers/agent-zones";
import { Asset } from "../../../record/asset";
import { recordedEntries, shrinkingPools } from "../../../record/comparison";
import { lossName } from "../../../record/consent";
import { digest } from "../../../record/entries";
import { deployFirst, refuseInterruption } from "../../../record/interruption";
import { Condition, StackRecord } from "../../../record/stack-record";
import { Agents, fewestValues } from "../../../workloads/placement/agent-values";
import type { ApplicationModel } from "../application-model";
import { agentsFor, derivedZoneGroups, Service } from "./workload-checks";

type Application = Pick<ApplicationModel, "id" | "workload" | "canSpread">;

/** An application with the zones of its agents. */
interface Placed extends Application {
  readonly agents: readonly Agents[];
  /** The number of zones in a new deployment, from which the library derives its constraints. */
  readonly plannedZones: number;
  /** Terraform expression of the number of zones after the apply. */
  readonly realZones: string;
}

const KIND = "spread applications";
const TURN_OFF = "spreadOverZones: false";

/** Refuses a plan in which the library's own constraints on zones would leave instances without an agent. */
export class ZoneGuard {
  private readonly applications: Application[] = [];
  private readonly stack: TerraformStack;

  /** @param spreads undefined without `resilientApplications` */
  public constructor(
    private readonly marathon: Construct,
    private readonly service: Service,
    public readonly spreads: boolean | undefined,
  ) {
    this.stack = TerraformStack.of(marathon);
    const record = StackRecord.of(marathon);
    record.protect(() => (spreads === undefined ? [] : [this.asset()]));
    record.require(() => this.conditions());
  }

  /** An application of a different stack must not change this one. */
  public add(scope: Construct, applications: readonly Application[]): void {
    if (TerraformStack.of(scope) === this.stack) {
      this.applications.push(...applications.filter(({ id }) => !isUnresolved(id)));
    }
  }

  private place(application: Application): Placed {
    const agents = agentsFor(this.service, application.workload).filter((each) => fewestValues([each], "zone") !== undefined);
    const plannedZones = fewestValues(agents, "zone") ?? 0;
    const pools = agents.map(({ pool }) => pool);
    const realZones = plannedZones < 2 ? undefined : realZoneCount(this.stack, pools);
    return { ...application, agents, plannedZones, realZones: realZones ?? String(plannedZones) };
  }

  private isSpread({ canSpread, plannedZones }: Placed): boolean {
    return this.spreads === true && canSpread === true && plannedZones > 1;
  }

  private get poolKeys(): string[] {
    return this.service.masters._pools.all
      .filter((pool) => TerraformStack.of(pool) === this.stack)
      .map((pool) => digest(lossName(pool)));
  }

  /** Tells the next plan which applications have the constraint. The first part keeps the entry in the record if none has. */
  private asset(): Asset {
    const ids = this.applications.filter((each) => this.isSpread(this.place(each))).map(({ id }) => id);
    const value = this.poolKeys.sort().join();
    return { rule: "informs", kind: KIND, owner: this.marathon, loss: "", parts: [KIND, ...ids], value };
  }

  private conditions(): Condition[] {
    const byZones = new Map<string, Placed[]>();
    for (const each of this.spreads === undefined ? [] : this.applications.map((application) => this.place(application))) {
      byZones.set(each.realZones, [...(byZones.get(each.realZones) ?? []), each]);
    }
    return [
      ...[...byZones].flatMap(([zones, placed]) => (Number(zones) > 1 ? [] : this.inOneZone(zones, placed))),
      ...this.applications.flatMap((each) => this.withTooFewGroups(each)),
    ];
  }

  /** Applications are deployed after the drains, so their old constraint counts as well as their new one. */
  private inOneZone(zones: string, placed: readonly Placed[]): Condition[] {
    const blocksDrain = this.blocksDrain(placed);
    const example = placed.find((each) => this.isSpread(each));
    const ofDrain = this.refuse(
      `alltrue([${zones} < 2, ${blocksDrain}])`,
      "drain agents until one zone remains, where the deployed constraint zone:MAX_PER allows only half of an application's instances",
      deployFirst("Marathon", TURN_OFF),
    );
    const ofRelease =
      example &&
      this.refuse(
        `alltrue([${zones} < 2, !(${blocksDrain})])`,
        `spread applications such as ${example.id} over zones, but their agents stay in one zone`,
        `Add as many agents as the network has zones, or set this property of Marathon:\n\n  ${TURN_OFF}`,
      );
    return [...ofDrain, ...(ofRelease ?? [])];
  }

  /** Terraform expression that is true if agents leave while one of the applications has the constraint. */
  private blocksDrain(placed: readonly Placed[]): string {
    const entries = recordedEntries(KIND, lossName(this.marathon));
    const wasSpread = `length(setintersection(keys(entry.parts), ${JSON.stringify(placed.map(({ id }) => digest(id)))})) > 0`;
    const losesPool = `length(setsubtract(compact(split(",", entry.value)), ${JSON.stringify(this.poolKeys)})) > 0`;
    const byEntry = `anytrue([for entry in ${entries} : ${wasSpread} && (${losesPool} || length(${shrinkingPools()}) > 0)])`;

    // A record without this entry has only the sizes of the pools.
    const hasZones = ({ pool }: Agents) => (pool._nodes?._machines.network?.availabilityZones.length ?? 0) > 1;
    const couldSpread = placed.some(({ canSpread, agents }) => canSpread === true && agents.some(hasZones));
    const bySize = `anytrue([for old in ${shrinkingPools()} : alltrue([for new in old.heirs : new.count < 2])])`;
    return couldSpread ? `(length(${entries}) > 0 ? ${byEntry} : ${bySize})` : byEntry;
  }

  private withTooFewGroups(application: Application): Condition[] {
    const needed = derivedZoneGroups(this.service, application.workload);
    const zones = needed < 2 ? "0" : this.place(application).realZones;
    if (!Number.isNaN(Number(zones))) {
      return [];
    }
    return this.refuse(
      `${zones} < ${needed}`,
      `make ${application.id} wait for ${needed} zones, but its agents stay in \${${zones}}`,
      "Add as many agents as the network has zones, or pass the real number to groupBy().",
    );
  }

  private refuse(when: string, harm: string, advice: string): Condition[] {
    return refuseInterruption({ owner: this.marathon, consent: "spread", when, harm, advice });
  }
}
