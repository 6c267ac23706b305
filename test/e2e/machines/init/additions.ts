/** What a user might add to the project on the first day. */

export const IMPORT_IMAGE = `set -e
cd "$(mktemp -d)"
apt-get -qq download busybox-static
dpkg-deb --extract busybox-static_*.deb root
ln -s busybox root/bin/sh
echo 'Welcome to the shop' > root/index.html
tar -C root -c . | sudo docker import --change 'CMD ["/bin/busybox", "httpd", "-f", "-p", "8080"]' - shop:1`;

/** The caller serves what it has fetched from the shop. It has no health check setting, and exits at once on SIGTERM. */
export const APPLICATIONS = `const shop = cluster.addApplication("Shop", { image: "shop:1", port: 8080, healthCheckPath: "/" });

cluster.addApplication("Caller", {
  cmd: "curl -fsS --retry 9 -o index.html shop.my-cluster.apps.internal && echo $RELEASE >> index.html && python3 -m http.server $PORT0",
  env: { RELEASE: "first" },
  instances: 2,
  dependencies: [shop],
});`;
