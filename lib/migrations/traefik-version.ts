import { IConstruct } from "constructs";
import { guardOldDefault, isPartOfMesosCluster } from "./old-defaults";

interface Settings {
  readonly binary?: { readonly version?: string };
  readonly publicHttps?: unknown;
  readonly tcpPorts?: readonly number[];
}

/** Until 0.6.0, Traefik was 1.7.33, unless one of its properties required 2.11. */
export function guardTraefikVersion(traefik: IConstruct, { binary, publicHttps, tcpPorts = [] }: Settings): void {
  const ranVersion1 = binary?.version === undefined && publicHttps === undefined && tcpPorts.length === 0;
  guardOldDefault(traefik, () => [
    ranVersion1 &&
      !isPartOfMesosCluster(traefik) && {
        effect: "run Traefik 2.11, which ignores the labels of Traefik 1.7",
        property: 'binary: { version: "1.7.33" }',
      },
  ]);
}
