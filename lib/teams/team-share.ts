import { Construct } from "constructs";
import { TEAM_NAME } from "../contracts/teams/published";
import { TeamShare } from "../contracts/teams/share";
import { checkLater } from "../core/check-later";
import { ConfigurationError } from "../core/errors";
import { lastingId } from "../core/lasting-path";
import { nameFromId } from "../core/names";
import { SecretReference } from "../machine/secrets/secret";
import { LABEL } from "../marathon/applications/routes/route-model";
import { ecrRepositoryOf } from "../mesos/agents/images/image-repository";
import { checkValue } from "../settings/check-value";
import { literal, text } from "../settings/value-types";
import { checkPublicHost, missingRecord } from "../traefik/network/public-hosts";
import { decidesAtRunTime } from "../traefik/routes";
import { locationOf, resolveAllowedSecrets } from "../workloads/secrets/allowed-secrets";
import { MesosTeamProps } from "./mesos-team-props";

/** The names that belong to one team. */
export type OwnedNames = Pick<
  TeamShare,
  "name" | "domain" | "publicDomain" | "hosts" | "publicHosts" | "parameterPrefixes" | "secretArnPrefixes"
>;

export const NAME = literal(
  text(TEAM_NAME, "up to 32 lowercase letters, digits, and single dashes, starting with a letter", "shop"),
);
const CLUSTER_NAME = literal(text(new RegExp(`^${LABEL}$`), "up to 63 lowercase letters, digits, and dashes", "prod"));
const HOST = literal(
  text(new RegExp(`^(\\*\\.)?${LABEL}(\\.${LABEL})*$`), "a lowercase host name, which can start with *.", "shop.example.com"),
);

/** Checks the properties of a team. Returns its names, and its secrets as references with wildcards. */
export function resolveShare(team: Construct, props: MesosTeamProps): { owned: OwnedNames; secrets: SecretReference[] } {
  const { path } = team.node;
  const { name = nameFromId(lastingId(team)), clusterName, hosts = [], publicHosts = [], marathon, metronome, traefik } = props;
  checkValue(path, { name }, NAME);
  checkValue(path, { clusterName }, CLUSTER_NAME);
  checkValue(path, { hosts, publicHosts }, HOST);
  checkRepositories(path, props);
  checkTraefik(path, props);
  const publicHttps = traefik?._model.publicHttps;
  checkLater(team, () => ({
    warnings: publicHosts.map((host) => publicHttps && missingRecord(team, publicHttps, host, "a name in publicHosts")),
  }));
  if (metronome !== undefined && metronome.masters !== marathon.masters) {
    const what = "metronome must have the same masters as marathon";
    throw new ConfigurationError(path, { what, got: metronome.node.path, fix: "create one team for each cluster" });
  }

  const reserved = marathon.masters._security.closed?.options.parameters;
  const secrets = props.secrets === undefined ? [] : resolveAllowedSecrets(path, props.secrets, reserved, "secrets");
  const prefixesOf = (kind: SecretReference["kind"]) => [
    ...new Set(secrets.filter((each) => each.kind === kind).map((each) => locationOf(each).slice(0, -"*".length))),
  ];
  const owned = {
    name,
    domain: traefik?.domain ?? "",
    publicDomain: traefik?._model.publicHttps?.domainName ?? "",
    hosts,
    publicHosts,
    parameterPrefixes: prefixesOf("parameter"),
    secretArnPrefixes: prefixesOf("secretsManager"),
  };
  return { owned, secrets };
}

/** Pools would silently get no access for a reference that is not recognizably a repository. */
function checkRepositories(path: string, { ecrRepositories = [] }: MesosTeamProps): void {
  const invalid = ecrRepositories.find((url) => ecrRepositoryOf(url) !== url);
  if (invalid !== undefined) {
    throw new ConfigurationError(path, {
      what: "each item of ecrRepositories must be the URL of an ECR repository, without a tag and a wildcard",
      got: invalid,
      fix: "use repositoryUrl of an EcrRepository, or a literal such as 123456789012.dkr.ecr.eu-west-1.amazonaws.com/shop",
    });
  }
}

function checkTraefik(path: string, { traefik, marathon, hosts = [], publicHosts = [] }: MesosTeamProps): void {
  const error = (what: string, fix: string, got?: string) => new ConfigurationError(path, { what, got, fix });
  const model = traefik?._model;
  if (traefik === undefined && hosts.length > 0) {
    throw error("hosts require traefik", "set traefik, or remove hosts");
  }
  if (traefik !== undefined && traefik.marathon !== marathon) {
    throw error("traefik must serve the team's marathon", "use the Traefik of that Marathon", traefik.node.path);
  }
  if (model !== undefined && (decidesAtRunTime(model) || model.marathon.groupsAsSubDomains === true)) {
    throw error(
      "traefik of a team must not have a template, constraints, or groupsAsSubDomains, because they change the addresses of applications",
      "remove that option of Traefik",
    );
  }

  for (const host of publicHosts) {
    if (model?.publicHttps === undefined) {
      throw error("publicHosts require a traefik with publicHttps", "set publicHttps of Traefik, or use `hosts`", host);
    }
    const refusal = checkPublicHost(model.publicHttps, host, "publicHosts");
    if (refusal !== undefined) {
      throw new ConfigurationError(path, refusal);
    }
  }
}
