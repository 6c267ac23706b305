"""What the documents and the policies of teams need from Systems Manager and IAM."""

from collections.abc import Callable

from moto.core.responses import ActionResult
from moto.iam.exceptions import DeleteConflictException
from moto.iam.models import IAMBackend
from moto.ssm.responses import SimpleSystemManagerResponse
from repairs import repair


def list_document_versions(self: SimpleSystemManagerResponse) -> ActionResult:
    name = self._get_param("Name")
    documents = self.ssm_backend._get_documents(name)
    versions = [
        {"Name": name, "DocumentVersion": version, "IsDefaultVersion": version == documents.default_version}
        for version in reversed(documents.versions)
    ]
    return ActionResult({"DocumentVersions": versions})


def attached_policy_stays(delete: Callable[..., None], self: IAMBackend, policy_arn: str) -> None:
    """moto deletes a policy although it is attached."""
    if any(policy_arn in each.managed_policies for kind in (self.roles, self.users, self.groups) for each in kind.values()):
        raise DeleteConflictException("Cannot delete a policy attached to entities.")
    delete(self, policy_arn)


def install() -> None:
    setattr(SimpleSystemManagerResponse, list_document_versions.__name__, list_document_versions)
    repair(IAMBackend, "delete_policy")(attached_policy_stays)
