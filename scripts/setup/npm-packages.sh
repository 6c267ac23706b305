# shellcheck shell=bash
# Checks the version of Node.js, and installs the npm packages if they are missing or outdated. Run or source it in the project's folder.
# The lowest version is that of `engines` in package.json.
if ! node -e 'process.exit(parseInt(process.versions.node) < 26 ? 1 : 0)' 2> /dev/null; then
  echo "Install Node.js 26 or later" >&2
  exit 1
fi
# npm ci would empty the folder that a link points to, which other clones use.
if [ ! -L node_modules ] && { [ ! -e node_modules/.package-lock.json ] || [ package-lock.json -nt node_modules/.package-lock.json ]; }; then
  echo "Installing npm packages" >&2
  # Without install scripts, npm does not build the library.
  npm ci --ignore-scripts --no-progress --no-update-notifier --loglevel=error > /dev/null
fi
