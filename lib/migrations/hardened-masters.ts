import { IConstruct } from "constructs";
import { isPartOfMesosCluster } from "./old-defaults";

export interface Masters extends IConstruct {
  readonly _security: { readonly closed?: unknown; readonly isByDefault?: boolean };
}

/** Until 0.6.0, masters without `security` were open, except in a `MesosCluster`. Their program will say `ClusterSecurity.open()` next. */
export function hadSecurity(masters: Masters): boolean {
  const { closed, isByDefault } = masters._security;
  return closed !== undefined && (isByDefault !== true || isPartOfMesosCluster(masters));
}
