#!/bin/bash
# key.sh FOLDER: creates a key for signing packages. Writes secret.asc, public.asc, and an expired copy, expired.asc, to FOLDER.
set -euo pipefail
GNUPGHOME=$(mktemp -d)
export GNUPGHOME
trap 'gpgconf --kill all; rm -rf "$GNUPGHOME"' EXIT
mkdir -p "$1"
gpg --batch --quiet --passphrase '' --quick-generate-key 'Test repository' rsa3072 sign never
gpg --batch --armor --export > "$1/public.asc"
gpg --batch --armor --export-secret-keys > "$1/secret.asc"
fingerprint=$(gpg --batch --with-colons --list-keys | awk -F: '/^fpr/ { print $10; exit }')
gpg --batch --quiet --passphrase '' --quick-set-expire "$fingerprint" seconds=1
gpg --batch --armor --export > "$1/expired.asc"
