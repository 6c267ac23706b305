/** Returns the value of a key. If the map lacks it, this creates and stores it first. */
export function getOrCreate<Key, Value>(map: Map<Key, Value>, key: Key, create: () => NoInfer<Value>): Value {
  const value = map.get(key) ?? create();
  map.set(key, value);
  return value;
}

/** Groups items whose keys have the same JSON, in the order of their first items. */
export function groupsOf<Item>(items: readonly Item[], keyOf: (item: Item) => unknown): Item[][] {
  const groups = new Map<string, Item[]>();
  items.forEach((item) => getOrCreate(groups, JSON.stringify(keyOf(item)), () => []).push(item));
  return [...groups.values()];
}

export function largestFirst<Item>(groups: readonly Item[][]): Item[][] {
  return [...groups].sort((a, b) => b.length - a.length);
}
