# export_key FILE FINGERPRINTS OPTION TARGET: writes the keys of a file to the target if all of them are pinned. Otherwise prints the reason.
#
# For systems whose package manager cannot select keys. gpg drops subkeys that their primary key did not sign. An export by fingerprint would
# not be safe: it also matches a foreign key that lists the pinned key as a subkey.
#
# Requires `pinning`, the code that pins a key, with NEW in place of the fingerprint.

export_key() (
  home=$(mktemp -d) || exit
  trap 'rm -rf "$home"' EXIT
  gpg="gpg -q --batch --homedir $home"
  $gpg --import "$1"
  keys=$($gpg --with-colons --fingerprint | awk -F: '/^pub/{p=1} /^fpr/&&p{print $10;p=0}' | grep . || echo none)
  for key in $keys; do
    case ,$2, in *,$key,*) continue ;; esac
    advice="verify it with its owner, then set ${pinning%NEW*}$(echo "$keys" | paste -sd , | sed 's/,/", "/g')${pinning#*NEW}"
    [ "$key" != none ] || advice='correct its address'
    echo "checking $4: the key must be $2, got $key; $advice"
    exit 1
  done
  $gpg "$3" --export > "$4"
)
