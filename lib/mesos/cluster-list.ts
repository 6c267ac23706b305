/** A list through which the constructs of a cluster find each other in any order of creation. */
export class ClusterList<Item> {
  private readonly items: Item[] = [];
  private readonly visits: Array<(item: Item) => void> = [];

  /** The items so far. */
  public get all(): Item[] {
    return [...this.items];
  }

  public add(item: Item): void {
    this.items.push(item);
    this.visits.forEach((visit) => visit(item));
  }

  /** Visits existing items now, and later ones when they are added. */
  public forEach(visit: (item: Item) => void): void {
    this.visits.push(visit);
    this.items.forEach((item) => visit(item));
  }
}
