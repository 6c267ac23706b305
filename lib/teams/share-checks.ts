import { Construct } from "constructs";
import { checkLater } from "../core/check-later";
import { ConfigurationError, ErrorDetails } from "../core/errors";
import { WarningDetails } from "../core/warning-ids";
import { isAcknowledged } from "../core/warnings";
import { MarathonApi } from "../marathon/marathon-api";
import { isVersion2 } from "../traefik/daemon/traefik-binary";
import { PlatformSecrets } from "./covered-secrets";
import { MesosTeamProps } from "./mesos-team-props";
import { OwnedNames } from "./team-share";

const SHARED_BACKEND = "team-shares-backend";

/** The teams of one Marathon. It keeps their shares apart from each other, and from the platform's own definitions. */
export class Shares extends Construct {
  public static of(marathon: Construct, api: MarathonApi): Shares {
    return (marathon.node.tryFindChild("Shares") as Shares | undefined) ?? new Shares(marathon, api);
  }

  private readonly teams: OwnedNames[] = [];
  private platformSecrets?: PlatformSecrets;

  private constructor(
    marathon: Construct,
    private readonly api: MarathonApi,
  ) {
    super(marathon, "Shares");
    checkLater(marathon, () => ({ errors: this.hostErrors() }));
  }

  public add(team: Construct, owned: OwnedNames, props: MesosTeamProps): void {
    for (const other of this.teams) {
      const overlap = overlapOf(owned, other) ?? overlapOf(other, owned);
      if (overlap !== undefined) {
        throw new ConfigurationError(team.node.path, {
          what: `${overlap.property} must not overlap the share of the team ${other.name}`,
          got: overlap.value,
          fix: "choose values of which neither includes the other",
        });
      }
    }
    this.teams.push(owned);

    checkLater(team, () => ({
      errors: [this.idError(owned, props), this.proxyError(props), this.backendError(team, owned, props)],
      warnings: warningsOf(props),
    }));
    checkLater(team, () => (this.platformSecrets ??= new PlatformSecrets(this)).coveredBy(team, owned));
  }

  /** A deployment of the root group would remove the team's applications. */
  private idError({ name }: OwnedNames, { metronome }: MesosTeamProps): ErrorDetails | undefined {
    const taken =
      this.api.deployed.find(({ id }) => id === "/" || `${id}/`.startsWith(`/${name}/`)) ??
      metronome?._api?.deployed.find(({ id }) => `${id}.`.startsWith(`${name}.`));
    return (
      taken && {
        what: `name must not overlap the ID ${taken.id} of ${taken.scope.node.path}`,
        got: name,
        fix: "choose a different name, or move that definition to the team's stack",
      }
    );
  }

  private proxyError({ traefik }: MesosTeamProps): ErrorDetails | undefined {
    if (this.api.proxies.length <= (traefik === undefined ? 0 : 1)) {
      return undefined;
    }
    return {
      what: "traefik must be the only Traefik of marathon, because each one serves the team's applications",
      fix: traefik === undefined ? "set traefik" : "remove the other Traefik",
    };
  }

  /** Traefik 1 names a backend after its application, with a dash for each slash and dot. */
  private backendError(team: Construct, { name }: OwnedNames, { traefik }: MesosTeamProps): ErrorDetails | undefined {
    if (traefik === undefined || isVersion2(traefik._model.version) || isAcknowledged(team, SHARED_BACKEND)) {
      return undefined;
    }
    const served = this.api.routing.applications.filter((each) =>
      this.api.proxies.some((proxy) => proxy.serve(each).urls.length > 0),
    );
    const taken = served.find(({ id }) => id.replace(/[/.]/g, "-").startsWith(`-${name}-`));
    return (
      taken && {
        what: `with Traefik 1, name must not start the ID ${taken.id}, because the team could take that application's requests`,
        got: name,
        fix: `use Traefik 2, or accept that with Warnings.of(team).acknowledge("${SHARED_BACKEND}")`,
      }
    );
  }

  private hostErrors(): ErrorDetails[] {
    const { proxies, routing } = this.api;
    return routing.applications.flatMap((application) => {
      const urls = proxies.flatMap((proxy) => proxy.serve(application).urls).filter((url) => url.startsWith("http"));
      const rules = Object.entries(application.labels).filter(([label]) => /^traefik\..*\.rule$/i.test(label));
      const hosts = new Set([
        ...urls.map((url) => url.split("/")[2].replace(/:\d+$/, "")),
        ...rules.flatMap(([, rule]) => rule.toLowerCase().match(/[a-z0-9.-]+/g) ?? []),
      ]);
      return [...hosts].flatMap((host) =>
        this.teams
          .filter((team) => ownsHost(team, host))
          .map(({ name }) => ({
            what: `${application.subject} must not have a host name of the team ${name}, which could take its requests`,
            got: host,
            fix: "set a different host in its routes, or change the team's name or hosts",
          })),
      );
    });
  }
}

/** The first value of `inner` that `outer` includes. */
function overlapOf(outer: OwnedNames, inner: OwnedNames): { readonly property: string; readonly value?: string } | undefined {
  const secretsOf = (team: OwnedNames) => [...team.parameterPrefixes, ...team.secretArnPrefixes];
  return [
    { property: "name", value: `${inner.name}-`.startsWith(`${outer.name}-`) ? inner.name : undefined },
    { property: "hosts", value: [...inner.hosts, `${inner.name}-*.${inner.domain}`].find((host) => ownsHost(outer, host)) },
    { property: "publicHosts", value: inner.publicHosts.find((host) => ownsHost(outer, host)) },
    { property: "secrets", value: secretsOf(inner).find((own) => secretsOf(outer).some((each) => own.startsWith(each))) },
  ].find(({ value }) => value !== undefined);
}

function ownsHost({ name, domain, hosts, publicHosts }: OwnedNames, host: string): boolean {
  const isDefault = host.startsWith(`${name}-`) && host.slice(host.indexOf(".") + 1) === domain;
  return (
    isDefault || [...hosts, ...publicHosts].some((each) => (each.startsWith("*.") ? host.endsWith(each.slice(1)) : host === each))
  );
}

function warningsOf({ marathon: { masters } }: MesosTeamProps): WarningDetails[] {
  const open: WarningDetails = {
    id: "team-in-open-cluster",
    what: "the team's tasks can leave its share through the cluster's APIs, because the cluster is not closed",
    fix: "harden it with all steps of ClusterSecurity.closed()",
  };
  const withoutLogs: WarningDetails = {
    id: "team-without-logs",
    what: "the team cannot read the output of its tasks, because it has no access to the agents",
    fix: "set taskLogs of the cluster or the masters",
  };
  return [...(masters._security.closed?.isEnforced === true ? [] : [open]), ...(masters._taskLogs ? [] : [withoutLogs])];
}
