import { IConstruct } from "constructs";
import { guardOldDefault, isPartOfMesosCluster } from "./old-defaults";

interface Facts {
  /** Whether Jenkins has TLS only because its masters do. */
  readonly hasDefaultTls: boolean;
  /** Such masters were open. With `ClusterSecurity.open()`, they lose their TLS again, and so does Jenkins. */
  readonly areMastersHardenedByDefault: boolean;
}

/** Until 0.6.0, Jenkins served plain HTTP unless `tls` was set. */
export function guardJenkinsTls(jenkins: IConstruct, { hasDefaultTls, areMastersHardenedByDefault }: Facts): void {
  guardOldDefault(jenkins, () => [
    hasDefaultTls &&
      !areMastersHardenedByDefault &&
      !isPartOfMesosCluster(jenkins) && {
        effect: "serve only HTTPS on its machine, which changes its address",
        property: "tls: JenkinsTls.none()",
      },
  ]);
}
