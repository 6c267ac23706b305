import { IMesosMasters } from "./cluster";

interface Entries<Item> {
  readonly items: Item[];
  readonly visits: Array<(item: Item) => void>;
}

/** A list for each cluster, through which constructs find each other in any order of creation. */
export class ClusterList<Item> {
  private readonly clusters = new WeakMap<IMesosMasters, Entries<Item>>();

  public add(masters: IMesosMasters, item: Item): void {
    const { items, visits } = this.entriesOf(masters);
    items.push(item);
    visits.forEach((visit) => visit(item));
  }

  /** Visits existing items now, and later ones when they are added. */
  public forEach(masters: IMesosMasters, visit: (item: Item) => void): void {
    const { items, visits } = this.entriesOf(masters);
    visits.push(visit);
    items.forEach((item) => visit(item));
  }

  private entriesOf(masters: IMesosMasters): Entries<Item> {
    const entries = this.clusters.get(masters) ?? { items: [], visits: [] };
    this.clusters.set(masters, entries);
    return entries;
  }
}
