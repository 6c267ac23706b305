/**
 * Terraform 1.7 added `removed` blocks, and `for_each` in `import` blocks. With this constraint, an older version asks for an upgrade
 * instead of reporting a syntax error.
 */
export const REQUIRED_VERSION = { terraform: { required_version: ">= 1.7" } };

/** The part of a stack that removes resources from the state without destroying them. OpenTofu accepts this form since 1.10. */
export function removedBlocks(addresses: readonly string[]): Record<string, unknown> {
  const removed = addresses.map((from) => ({ from, lifecycle: { destroy: false } }));
  return removed.length === 0 ? {} : { removed, ...REQUIRED_VERSION };
}
