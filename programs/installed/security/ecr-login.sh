# ecr-login DIRECTORY REGISTRY...: writes current ECR tokens to DIRECTORY/netrc. If ECR does not respond, a registry keeps its previous token.
set -eu
umask 077
cd "$1"
shift

status=0
for registry in "$@"; do
  token=$(echo "$registry" | docker-credential-ecr-login get | sed -n 's/.*"Secret":"\([^"]*\)".*/\1/p')
  if [ -n "$token" ]; then
    echo "machine $registry login AWS password $token" > "$registry"
  else
    echo "ecr-login: got no token for $registry; see $PWD/log/ecr-login.log" >&2
    touch "$registry"
    status=1
  fi
done
cat "$@" > netrc.new
mv netrc.new netrc
exit "$status"
