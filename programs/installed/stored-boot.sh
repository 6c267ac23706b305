# boot_from FILE: continues the first boot with this cloud-config, as if it had been the user data. It does not return.
#
# The modules run in cloud-init's own order. As there, a failed one does not stop the next: the new script retries and checks their work.
# The shell is still reading the old script, which cloud-init would overwrite in place.

boot_from() {
  instance=/var/lib/cloud/instance
  install -m 0600 "$1" $instance/stored-cloud-config.txt
  install -m 0600 "$1" $instance/cloud-config.txt
  for module in bootcmd write_files users_groups package_update_upgrade_install; do
    cloud-init single --name $module --frequency always || true
  done
  rm $instance/scripts/runcmd
  cloud-init single --name runcmd --frequency always
  exec sh $instance/scripts/runcmd
}
