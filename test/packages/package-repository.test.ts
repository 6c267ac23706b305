import { Token } from "cdktf";
import { OperatingSystem } from "../../lib/machine/operating-system";
import { PackageRepository, RepositoryKey } from "../../lib/packages";
import { KEY } from "../support/keys/signing-key";

const key = RepositoryKey.fromText(KEY);
const { CENTOS_7, DEBIAN_12, UBUNTU_24_04 } = OperatingSystem;

test("uses the codename of the operating system as suite, and the component main", () => {
  const repository = PackageRepository.apt({ uri: "https://mirror.example.com", key });
  expect(repository._installOn("Stack/Mesos", UBUNTU_24_04, [{ name: "mesos" }]).repositories[0]).toEqual({
    kind: "apt",
    name: "mirror-example-com",
    packages: ["mesos"],
    uri: "https://mirror.example.com",
    suite: "noble",
    components: ["main"],
    key: { kind: "text", armored: KEY },
  });
  expect(repository._installOn("Stack/Mesos", DEBIAN_12, [{ name: "mesos" }]).repositories[0]).toMatchObject({
    suite: "bookworm",
  });
});

test("names an apt repository by its address, because apt rejects one repository with two keyrings", () => {
  const named = (props: object, pkg: string) =>
    PackageRepository.apt({ uri: "https://mirror.example.com/Mesos/ubuntu/", key, ...props })._installOn("Stack", UBUNTU_24_04, [
      { name: pkg },
    ]).repositories[0].name;
  expect(named({}, "mesos")).toBe("mirror-example-com-mesos-ubuntu");
  expect(named({}, "marathon")).toBe("mirror-example-com-mesos-ubuntu");
  expect(named({ suite: "marathon" }, "marathon")).toBe("mirror-example-com-mesos-ubuntu-marathon");
  expect(named({ uri: Token.asString({ a: 1 }) }, "marathon")).toBe("marathon");
});

test.each([
  ["a suite", { suite: "stable" }, { suite: "stable", components: ["main"] }],
  ["a flat suite, which has no components", { suite: "./" }, { suite: "./", components: [] }],
  ["components", { components: ["a", "b"] }, { suite: "noble", components: ["a", "b"] }],
])("describes an apt repository with %s", (_, props, expected) => {
  const repository = PackageRepository.apt({ uri: "file:/srv", key, ...props });
  expect(repository._installOn("Stack/Mesos", UBUNTU_24_04, [{ name: "mesos" }]).repositories[0]).toMatchObject(expected);
});

test("limits a yum repository to the installed packages", () => {
  const url = "https://example.com/key";
  const repository = PackageRepository.yum({ baseurl: "https://mirror.example.com/$basearch", key: RepositoryKey.fromUrl(url) });
  expect(repository._installOn("Stack/Mesos", CENTOS_7, [{ name: "mesos", version: "1.1.0-*" }]).repositories[0]).toEqual({
    kind: "yum",
    name: "mesos",
    baseurl: "https://mirror.example.com/$basearch",
    includepkgs: ["mesos-1.1.0-*"],
    key: { kind: "url", url },
  });
});

test("rejects operating systems with the other package format", () => {
  const apt = PackageRepository.apt({ uri: "https://mirror.example.com", key });
  expect(() => apt._installOn("Stack/Mesos", CENTOS_7, [{ name: "mesos" }])).toThrow(
    '[Stack/Mesos] the repository must have packages for CentOS 7, got "PackageRepository.apt()"; use PackageRepository.yum()',
  );
  const yum = PackageRepository.yum({ baseurl: "https://mirror.example.com", key });
  expect(() => yum._installOn("Stack/Mesos", DEBIAN_12, [{ name: "mesos" }])).toThrow(
    '[Stack/Mesos] the repository must have packages for Debian 12, got "PackageRepository.yum()"; use PackageRepository.apt()',
  );
});
