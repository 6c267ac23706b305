"""Lists and ends Marathon's unfinished releases. It runs on one of Marathon's machines, and each failure is a MarathonError."""

from typing import List

from programs.api.aliases import Json
from programs.api.frameworks.framework_client import FrameworkClient, Unavailable
from programs.api.frameworks.local_marathons import MarathonAway, MarathonError, attempt_at
from programs.api.frameworks.marathon_leader import IS_SLOW, Leader
from programs.api.frameworks.marathon_versions import read_applications
from programs.api.releases.failed_release import roll_back_release
from programs.api.releases.open_releases import open_releases

ENDING_ACTIONS = ["roll back", "cancel"]


class ReleaseClient(object):
    def __init__(self, service, endpoints):
        # type: (str, List[str]) -> None
        self.service = service
        self.endpoints = endpoints

    def releases(self):
        # type: () -> List[Json]
        api = self._connect()
        deployments = api.get("/v2/deployments")
        if not isinstance(deployments, list):
            raise MarathonError("GET /v2/deployments returned no list")
        if not deployments:
            return []

        apps = read_applications(api)
        # Marathon has pods since 1.4.
        return open_releases(deployments, apps, api.get("/v2/pods/::status", []))

    def end(self, action, deployment_id):
        # type: (str, str) -> None
        """Does nothing if the release has finished, or changes the owner of a persistent volume, which a rollback can delete."""
        found = [release for release in self.releases() if release["id"] == deployment_id and not release["hasVolumes"]]
        if not found:
            return

        api = self._connect()
        obstacle = Leader(api).obstacle()
        # A leader that is always slow must not block the fix.
        if obstacle not in (None, IS_SLOW):
            raise MarathonAway("its leader %s" % obstacle)

        try:
            if action == "roll back":
                status, response = roll_back_release(api, found[0])
            else:
                status, response = api.call("DELETE", "/v2/deployments/%s?force=true" % deployment_id)
        except Unavailable as error:
            raise MarathonAway("%s" % error)
        if status not in (200, 202, 404):
            raise MarathonError(api.error_text(status, response))

    def _connect(self):
        # type: () -> FrameworkClient
        """An update can add credentials between two calls. All clients share the choice of an instance."""
        api = FrameworkClient(attempt_at(self.service, self.endpoints))
        api.endpoints = self.endpoints
        return api
