"""Lists and ends Marathon's unfinished releases. It runs on one of Marathon's machines, and each failure is a MarathonError."""

from typing import List

from programs.api.aliases import Json
from programs.api.framework_client import FrameworkClient, Unavailable
from programs.api.local_marathons import MarathonAway, MarathonError, attempt_at
from programs.api.marathon_leader import Leader
from programs.api.open_releases import open_releases

# Without `force`, Marathon starts a deployment of the previous definitions.
FORCE_OF_ACTION = {"roll back": "false", "cancel": "true"}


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

        apps = api.get("/v2/apps?embed=apps.counts&embed=apps.taskStats")["apps"]
        # Marathon has pods since 1.4.
        return open_releases(deployments, apps, api.get("/v2/pods/::status", []))

    def end(self, action, deployment_id):
        # type: (str, str) -> None
        """Does nothing if the release has finished, or changes the owner of a persistent volume, which a rollback can delete."""
        if not any(release["id"] == deployment_id and not release["hasVolumes"] for release in self.releases()):
            return

        api = self._connect()
        # A single attempt cannot wait, so this raises MarathonAway unless the leader is ready.
        Leader(api).had_to_wait()
        try:
            status, response = api.call("DELETE", "/v2/deployments/%s?force=%s" % (deployment_id, FORCE_OF_ACTION[action]))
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
