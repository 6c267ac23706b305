# check_signer LIST FINGERPRINTS: stops if apt rejects the key that signed a repository. apt itself enforces the fingerprints in `signed-by`, but
# it reports only a missing key, and continues with old package lists. This text is part of the user data, so keep it short.
#
# Requires `pinning`, the code that pins a key, with NEW in place of the fingerprint.

check_signer() {
  key=$(apt-get update --no-list-cleanup -o Debug::Acquire::gpgv=1 -o Dir::Etc::SourceParts=- -o Dir::Etc::SourceList="$1" 2>&1 | awk '/] VALIDSIG/{key=$NF} /^W.*GOODSIG/{print key;key=""}')
  step="checking $1: the key must be $2, got $key; verify it with its owner, then set ${pinning%NEW*}$key${pinning#*NEW}"
  [ -z "$key" ]
}
