# Follows mirrored-packages.sh on machines with apt. It makes the folder a repository, so that apt resolves dependencies and follows its pins.
# The repository needs no signature, because each file has matched its checksum.

for deb in *.deb; do
  [ -e "$deb" ] || exit 0
  dpkg-deb -f "$deb" | grep .
  printf 'Filename: ./%s\nSize: %s\nSHA256: %s\n\n' "$deb" "$(stat -c %s "$deb")" "${deb%.deb}"
done > Packages
echo "deb [trusted=yes] file:$folder ./" > "$list"
