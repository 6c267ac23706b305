# For machines whose packages come from the user's bucket.
install_mirrored_packages() {
  names=$(sed -n 's/^package //p' "$CHANGED")
  [ -n "$names" ] || return 0
  replace_below /usr/local/sbin/s3-copy
  replace_below /usr/local/sbin/mirrored-packages
  step="downloading packages from the mirror"
  # shellcheck disable=SC2086 # the names contain no spaces
  /usr/local/sbin/mirrored-packages $names
  # shellcheck disable=SC2034 # yum.sh reads it
  mirrored=/var/cache/mirrored-packages
  install_packages
  /usr/local/sbin/mirrored-packages
}
