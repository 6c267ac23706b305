/** For stacks from 0.6.0 or earlier, whose Marathon had no default for its role, its HTTP port, or `readyForSecrets`. */
import { IConstruct } from "constructs";
import { hadSecurity, Masters } from "./hardened-masters";
import { guardOldDefault, isPartOfMesosCluster } from "./old-defaults";

/** The properties that the program sets. */
interface MarathonProps {
  readonly masters: Masters;
  readonly authentication?: unknown;
  readonly tls?: unknown;
  readonly options?: { readonly mesosRole?: string; readonly disableHttp?: boolean };
}

interface MarathonFacts {
  /** Whether it has the principal and the certificate of a hardened cluster. */
  readonly isClosed: boolean;
  readonly isAdopted: boolean;
  /** Whether adopted hosts have their own role. */
  readonly keepsRole: boolean;
}

export function guardMarathonOptions(marathon: IConstruct, props: MarathonProps, facts: MarathonFacts): void {
  const { masters, authentication, tls, options = {} } = props;
  guardOldDefault(marathon, () => {
    const wasClosed = facts.isClosed && hadSecurity(masters);
    const getsRole = options.mesosRole === undefined && !facts.keepsRole && (wasClosed || authentication !== undefined);
    const losesHttp = options.disableHttp === undefined && tls !== undefined && !wasClosed && !facts.isAdopted;

    const role = {
      effect: `change its role from * to marathon${facts.isAdopted ? " when it moves to the library's machines" : ""}`,
      option: 'mesosRole: "*"',
    };
    const http = { effect: "close the HTTP port that its clients use", option: "disableHttp: false" };
    const changes = [...(getsRole ? [role] : []), ...(losesHttp ? [http] : [])];

    // One row, because both belong into the same property.
    const effect = changes.map((each) => each.effect).join(", and ");
    return [changes.length > 0 && { effect, property: `options: { ${changes.map(({ option }) => option).join(", ")} }` }];
  });
}

interface Traefik {
  readonly construct: IConstruct;
  readonly hasTemplate: boolean;
  /** Whether it reads Marathon through the proxy of a hardened cluster, whose port stays the same. */
  readonly isClosed: boolean;
  /** Whether a deployment updates the machines of Traefik and Marathon, and the firewall between them, without a new default. */
  readonly isUpdated: boolean;
}

/** Call this for each Traefik of a Marathon that leaves `readyForSecrets` unset. */
export function guardTraefikProxy(
  marathon: IConstruct & { readonly masters: Masters },
  { construct, hasTemplate, isClosed, isUpdated }: Traefik,
  hasSecrets: () => boolean,
): void {
  const property = "readyForSecrets: false";
  const { path } = construct.node;
  guardOldDefault(marathon, () => {
    // A `MesosCluster` was ready for secrets, unless its own Traefik had a template.
    if (hasSecrets() || (isPartOfMesosCluster(marathon) && !(hasTemplate && isPartOfMesosCluster(construct)))) {
      return [];
    }
    const changesPort = !(isClosed && hadSecurity(marathon.masters));
    return [
      hasTemplate
        ? { effect: `hide all fields that routing does not need from the template of ${path}`, property }
        : changesPort &&
          !isUpdated && {
            effect: `serve ${path} on a different port, although no deployment updates all of their machines and firewalls`,
            property,
          },
    ];
  });
}
