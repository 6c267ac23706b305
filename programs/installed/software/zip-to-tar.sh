# zip_to_tar FILE: converts a zip file to a tar file in place, so that all later steps are the same for both. Zip files can contain modes that
# let everyone write, or no modes at all.

zip_to_tar() {
  unzip -qo "$1" -d "$1.d"
  chmod -R go-w,a+rX "$1.d"
  (cd "$1.d" && tar -cf "$1" -- *)
  rm -r "$1.d"
}
