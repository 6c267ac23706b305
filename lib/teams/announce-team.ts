import { TeamManifest } from "../contracts/manifests/teams";
import { MarathonService } from "../marathon";
import { MetronomeService } from "../metronome";
import { privateOrigin } from "../traefik/routes";
import { FrameworkTeams } from "../workloads/framework-teams";
import { MesosTeamProps } from "./mesos-team-props";
import { OwnedNames } from "./team-share";

/** Lets the alarms and the platform's commands tell a team's applications and jobs from those of the platform. */
export function announceTeam(owned: OwnedNames, { marathon, metronome, traefik }: MesosTeamProps): void {
  const { name, domain, publicDomain, hosts, publicHosts } = owned;
  const routing = traefik && { domain, publicDomain, ...privateOrigin(traefik._model) };

  announceTo(marathon, { name, routing, hosts, publicHosts });
  if (metronome !== undefined) {
    announceTo(metronome, { name });
  }
}

function announceTo({ nodes, _metrics: framework }: MarathonService | MetronomeService, team: TeamManifest): void {
  FrameworkTeams.of(framework).add(team.name);

  for (const manifest of nodes._machines.services) {
    if ("client" in manifest && manifest.service === framework.serviceName) {
      Object.assign(manifest, { teams: [...(manifest.teams ?? []), team] });
    }
  }
}
