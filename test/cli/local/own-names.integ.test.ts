import { chmodSync, readFileSync } from "fs";
import { join } from "path";
import { EMULATOR } from "../../../cli/commands/local/images";
import { savedDirectory } from "../../support/inputs/user-files";
import { output } from "../../support/tools";

const python = (folder: string, ...words: string[]) =>
  output("python3", ["-B", ...words], { env: { ...process.env, PYTHONPATH: join(EMULATOR, folder) } });

test("the gateway keeps requests for the cluster's names in the cluster", () => {
  const answers = {
    "https://shop.example.org/cart": "200 https order",
    "https://Shop.example.org.:443/": "200 https order",
    "http://shop.example.org/cart": "301 https://shop.example.org/cart",
    "http://admin.example.org/": "200 http order",
    "https://removed.apps.example.com/": "200 https order",
    "https://ci.apps.example.com/": "502 down",
    "https://registry.apps.example.com/": "403 outside",
    "https://shop.example.org/java.tgz": "403 outside",
    "https://otherapps.example.com/": "403 outside",
  };
  const pem = output("openssl", "req -x509 -newkey rsa:2048 -nodes -keyout - -subj /CN=gateway".split(" "));
  const file = join(savedDirectory({ "gateway.pem": pem }), "gateway.pem");

  expect(JSON.parse(python("cloud", join(__dirname, "own-requests.py"), file, ...Object.keys(answers)))).toEqual(answers);
});

test("the computer reaches the names of teams, but no other site", () => {
  const sites = [
    { host: "search-*.prod.internal", team: "search", isHttps: false },
    { host: "ci.example.com", isHttps: true },
  ];
  const script = `import json, sys, own_names
own_names.needs["sites"] = json.loads(sys.argv[1])
print(json.dumps([own_names.team_site_of(host) for host in sys.argv[2:]]))`;
  const hosts = ["search-web.prod.internal", "blog-web.prod.internal", "ci.example.com"];

  expect(JSON.parse(python("cloud", "-c", script, JSON.stringify(sites), ...hosts))).toEqual([sites[0], null, null]);
});

test("the resolver turns off its built-in zones", () => {
  const configuration = python("machines", "-c", "import resolver; print(resolver.unbound({'records': [], 'zones': []}))");
  expect(configuration).toContain('local-zone: "test." nodefault');
});

test.each([
  ["-H socket run -e SSL_CERT_FILE=own shop", /^-H socket run -v \S+:(\S+):ro -e SSL_CERT_FILE=\1 .* -e SSL_CERT_FILE=own shop$/],
  ["-H socket exec shop npm run", /^-H socket exec shop npm run$/],
])("only new containers get the gateway's CA: docker %s", (words, expected) => {
  const files = {
    "sbin/docker": readFileSync(join(EMULATOR, "cloud/trusting-docker.sh"), "utf8"),
    "bin/docker": '#!/bin/sh\necho "$@"',
  };
  const folder = savedDirectory(files);
  Object.keys(files).forEach((path) => chmodSync(join(folder, path), 0o755));
  const env = { PATH: `${folder}/sbin:${folder}/bin` };

  expect(output(join(folder, "sbin/docker"), words.split(" "), { env }).trim()).toMatch(expected);
});
