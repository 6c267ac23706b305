import { execFileSync } from "child_process";
import { readFileSync, writeFileSync } from "fs";
import { join } from "path";
import { renderScript } from "../../lib/in-place-update/render-script";
import { OperatingSystem } from "../../lib/machine/operating-system";
import { centosRepositories } from "../../lib/machine/software/repository-files";
import { rendered } from "../support/formats/cloud-config";
import { mesosFor } from "../support/inputs/example-fragments";
import { ALL_SYSTEMS, machineOf } from "../support/stacks/one-machine";
import { inFolder } from "../support/tools";

const { CENTOS_7 } = OperatingSystem;
const MIRROR = OperatingSystem.centos7From("https://mirror.example.com");

/** The file in the package centos-release of 7.9, with `centos` on x86_64 and `altarch` on aarch64. */
const stock = (folder = "centos") =>
  ["os", "updates", "extras"]
    .map(
      (name) => `[${name === "os" ? "base" : name}]
name=CentOS-$releasever - ${name}
mirrorlist=http://mirrorlist.centos.org/?release=$releasever&arch=$basearch&repo=${name}&infra=$infra
#baseurl=http://mirror.centos.org/${folder}/$releasever/${name}/$basearch/
gpgcheck=1
gpgkey=file:///etc/pki/rpm-gpg/RPM-GPG-KEY-CentOS-7
`,
    )
    .join("\n");

/** The addresses in a file after two runs of the command. */
function addresses(os: OperatingSystem, text: string): string[] {
  return inFolder((folder) => {
    const file = join(folder, "CentOS-Base.repo");
    writeFileSync(file, text);
    const [program, , ...args] = centosRepositories(os)[0];
    execFileSync(program, [folder, ...args]);
    execFileSync(program, [folder, ...args]);
    return readFileSync(file, "utf8")
      .split("\n")
      .filter((line) => /^(baseurl|mirrorlist)=/.test(line));
  });
}

const served = (host: string, folder = "centos") =>
  ["os", "updates", "extras"].map((name) => `baseurl=${host}/${folder}/$releasever/${name}/$basearch/`);

test.each(["centos", "altarch"])("uses the vault for an unchanged image, in the folder %s", (folder) => {
  expect(addresses(CENTOS_7, stock(folder))).toEqual(served("http://vault.centos.org", folder));
});

test("keeps different addresses of an image", () => {
  const own = stock()
    .replace(/^mirrorlist=/gm, "#mirrorlist=")
    .replace(/^#baseurl=.*$/gm, "$&\nbaseurl=http://10.0.0.5/base");
  expect(addresses(CENTOS_7, own)).toEqual(Array(3).fill("baseurl=http://10.0.0.5/base"));
});

test("replaces the mirror list, the vault, and other mirrors with a mirror", () => {
  const vault = stock()
    .replace(/^mirrorlist=/gm, "#mirrorlist=")
    .replace(/^#baseurl=http:\/\/mirror/gm, "baseurl=http://vault");
  for (const text of [stock(), vault, vault.replace(/vault\.centos\.org/g, "10.0.0.5/mirrors")]) {
    expect(addresses(MIRROR, text)).toEqual(served("https://mirror.example.com"));
  }
});

test("replaces addresses in other folders with a mirror", () => {
  const release = stock()
    .replace(/^mirrorlist=/gm, "#mirrorlist=")
    .replace(/^#baseurl=.*\/centos\/\$releasever/gm, "baseurl=http://vault.centos.org/7.9.2009");
  expect(addresses(MIRROR, release)).toEqual(
    served("https://mirror.example.com").map((address) => address.replace("$releasever", "7")),
  );
});

test("changes the repositories before packages are installed, only on CentOS", () => {
  const [command] = centosRepositories(CENTOS_7);
  expect(rendered(machineOf(CENTOS_7)).bootcmd?.[0]).toEqual(command);
  const script = renderScript(machineOf(CENTOS_7));
  expect(script).toContain("\nredirect_centos_repositories() {\nfind /etc -name ");
  expect(script).toMatch(/then redirect_centos_repositories;[^}]* install_packages;/);
  expect(script).toContain("\nfind /etc -name ");
  expect(ALL_SYSTEMS.filter((os) => centosRepositories(os).length > 0)).toEqual([CENTOS_7]);
});

test("installs the packages for CentOS 7 with a mirror too", () => {
  expect(machineOf(MIRROR, mesosFor(MIRROR)).packages.map(({ name }) => name)).toEqual(["mesos"]);
});

test.each(["mirror.example.com", "https://mirror.example.com/", "https://a.example.com,b", ""])(
  "rejects the mirror %j",
  (url) => {
    expect(() => OperatingSystem.centos7From(url)).toThrow("the mirror must be an http or https URL without a slash");
  },
);
