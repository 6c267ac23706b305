# Leaves only one version of a Systems Manager document, on the computer that runs Terraform. Requires aws-cli.sh, and the variables DOCUMENT
# and VERSION.

documents() {
  aws_cli ssm "$@" --name "$DOCUMENT" --region "$REGION" --output text ||
    fail "cannot delete the old versions of $DOCUMENT, which have the team's former share; correct the error above, and deploy again"
}

delete_old_versions() {
  [ "$VERSION" != 1 ] || return 0
  # The provider sets the default in a separate call, which it does not repeat after a failure.
  documents update-document-default-version --document-version "$VERSION" > /dev/null
  versions=$(documents list-document-versions --query 'DocumentVersions[].[DocumentVersion]')
  for each in $versions; do
    [ "$each" = "$VERSION" ] || documents delete-document --document-version "$each"
  done
}
