# apt runs this in place of gpgv. It accepts a good signature of a pinned key whatever the key's date, and leaves all other decisions to gpgv.
# Requires `pinned`, the files of the pinned keys. This text is part of the user data, so keep it short.
#
# The date protects little: whoever steals a primary key can also extend it. But a vendor who forgets it would stop every new machine.
#
# apt passes a copy of an armored file, with .gpg after its name. A different file can have that name, so the signer must also be in ours. apt or
# export_key enforces the fingerprints.
#
# gpgv reports a key that is both expired and revoked only as expired, and Debian 12 can lack gpg. So awk reads the packets (RFC 4880, 4.2). Each
# key (tag 6) or subkey (14) starts a part, whose signatures (2) contain its ID. A signature of type 32 revokes a key, and one of type 40 a subkey.

own=
for word; do for file in $pinned; do
  case ${word##*/} in "${file##*/}" | "${file##*/}.gpg") own="$own $file" ;; esac
done; done
case "$own:$*" in ?*:*'--status-fd 3 '*) ;; *) exec gpgv "$@" ;; esac
status=$(gpgv "$@" 3>&1 >&2)
code=$?
for file in $own; do
  case $file in *.asc) awk '/^[=-]/{x=/^-----BEGIN/} x>1; x&&!NF{x=2}' "$file" | base64 -d ;; *) cat "$file" ;; esac
done | od -An -v -tu1 | status=$status awk '{ for (i = 1; i <= NF; i++) byte[total++] = $i }
END {
  at = 0
  while (at < total) {
    tag = byte[at++]; size = width = 0
    if (tag < 192) { width = 2 ^ (tag % 4); tag = int(tag / 4) % 16 }
    else { tag -= 192; size = byte[at++]; if (size == 255) { size = 0; width = 4 } else if (size > 191) size = size * 256 + byte[at++] - 48960 }
    while (width--) size = size * 256 + byte[at++]
    part += tag == 6 || tag == 14
    if (tag == 2) has[part, byte[at + 1 + (byte[at] == 3)]] = 1
    while (size-- > 0 && at < total) hex[part] = hex[part] sprintf("%02X", byte[at++])
  }
  count = split(ENVIRON["status"], lines, "\n")
  for (i = count; i; i--) {
    last = split(lines[i], field, " ")
    if (field[2] == "VALIDSIG") { signer = substr(field[3], 25); key = substr(field[last], 25) }
    if (field[2] != "EXPKEYSIG" || !key || !index(field[3], signer)) continue
    known = revoked = 0
    for (part in hex) {
      known += index(hex[part], key)
      revoked += has[part, 32] && index(hex[part], key) || has[part, 40] && signer != key && index(hex[part], signer)
    }
    if (known) sub(/EXPKEYSIG/, revoked ? "REVKEYSIG" : "GOODSIG", lines[i])
  }
  for (i = 1; i <= count; i++) print lines[i]
}' >&3
exit $code
