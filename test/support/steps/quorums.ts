/** A daemon's view of the quorum: any `size` of the machines in `among`. */
export interface Quorum {
  readonly among: readonly string[];
  readonly size: number;
}

/** Whether two sets without a common machine can each be a quorum. */
export function canSplit(a: Quorum, b: Quorum): boolean {
  const common = a.among.filter((name) => b.among.includes(name)).length;
  const needs = ({ among, size }: Quorum) => Math.max(0, size - (among.length - common));
  return needs(a) + needs(b) <= common;
}
