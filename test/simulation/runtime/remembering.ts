const MAX_RESULTS = 5000;

/** Caches the results of a pure function. */
export function remembering(compute: (input: string) => string): (input: string) => string {
  const results = new Map<string, string>();
  return (input) => {
    if (results.size > MAX_RESULTS) {
      results.clear();
    }
    const result = results.get(input) ?? compute(input);
    results.set(input, result);
    return result;
  };
}
