import { MachineContentProps, OperatingSystem, PackageRepository, RepositoryKey } from "../../../lib";
import { ref, Token } from "../../../lib/core/terraform";
import { MachineRole } from "../../../lib/machine/machine-fragment";
import { notOnTheMachines, resolveContent } from "../../../lib/nodes/content/content-model";
import { contentRole } from "../../../lib/nodes/content/content-role";
import { casesOf, SECRET, testValues } from "../../support/inputs/edge-cases";
import { MACHINE } from "../../support/stacks/one-machine";

const PATH = "Stack/Content";
const DOWNLOAD = { url: "https://files.example.com/tool.tar.gz", sha256: "a".repeat(64), path: "/opt/tool" };
const VOLUME = { deviceName: "/dev/sdp", mountPoint: "/data" };
const DROP_IN = { unit: "docker.service", name: "limits.conf", content: "[Service]\nNice=5\n" };
const KEY = { path: "/etc/tool/key", secret: SECRET };

const content = (props: Partial<MachineContentProps>) =>
  resolveContent(PATH, OperatingSystem.DEBIAN_12, props as MachineContentProps);
const machine = (props: Partial<MachineContentProps>, components: MachineRole[] = []) =>
  contentRole(PATH, content(props), components).configure(MACHINE);
const { rejects } = casesOf(content);

testValues<unknown>("lists", (users) => content({ users: users as never }), {
  valid: [[]],
  invalid: [Token.asList(ref("var.users")), ref("var.users")],
});
testValues<unknown>("maps", (sysctls) => content({ sysctls: sysctls as never }), {
  valid: [{}],
  invalid: [Token.asStringMap(ref("var.map")), ref("var.map"), "a=b"],
});

rejects("a relative directory", { directories: [{ path: "data" }] });
rejects("a temporary directory", { directories: [{ path: "/tmp/data" }] });
rejects("a wrong owner of a directory", { directories: [{ path: "/data", owner: "a b" }] });
rejects("a wrong mode of a directory", { directories: [{ path: "/data", mode: "4755" }] });
rejects("a wrong user", { users: [{ name: "a b" }] });
rejects("a relative home", { users: [{ name: "tool", home: "tool" }] });
rejects("a wrong package", { packages: [{ name: "jq=1.6" }] });
rejects("a wrong version", { packages: [{ name: "jq", version: ">1" }] });
rejects("a unit without its suffix", { dropIns: [{ ...DROP_IN, unit: "docker" }] });
rejects("a drop-in without its suffix", { dropIns: [{ ...DROP_IN, name: "limits" }] });
rejects("a wrong port", { ports: [0] });
rejects("a repeated port", { ports: [9100, 9100] });
rejects("a wrong checksum", { downloads: [{ ...DOWNLOAD, sha256: "abc" }] });
rejects("a wrong mode of a download", { downloads: [{ ...DOWNLOAD, mode: "rwx" }] });
rejects("the mode of an archive", { downloads: [{ ...DOWNLOAD, unpack: true, mode: "0755" }] });
rejects("the owner of an archive", { downloads: [{ ...DOWNLOAD, unpack: true, owner: "tool" }] });
rejects("a wrong kernel parameter", { sysctls: { swappiness: "1" } });
rejects("a kernel parameter with two lines", { sysctls: { "vm.swappiness": "1\n2" } });
rejects("the root device", { volumes: [{ ...VOLUME, deviceName: "/dev/sda" }] });
rejects("a relative mount point", { volumes: [{ ...VOLUME, mountPoint: "data" }] });
rejects("a mount point in the library's state", { volumes: [{ ...VOLUME, mountPoint: "/var/lib/mesos-constructs/data" }] });
rejects("a wrong mode of a volume", { volumes: [{ ...VOLUME, mode: "rwx" }] });
rejects("a wrong owner of a volume", { volumes: [{ ...VOLUME, owner: "a b" }] });
rejects("a repeated device", { volumes: [VOLUME, { ...VOLUME, mountPoint: "/logs" }] });
rejects("a directory at a mount point", { volumes: [VOLUME], directories: [{ path: "/data" }] });

test("explains a component on other machines", () => {
  expect(notOnTheMachines(PATH, "Stack/Agents").message).toMatchSnapshot();
});

test("completes defaults and short modes", () => {
  const fragment = machine({
    directories: [{ path: "/srv/tool" }],
    users: [{ name: "tool" }],
    downloads: [
      { ...DOWNLOAD, unpack: true },
      { ...DOWNLOAD, path: "/opt/file", mode: "750", owner: "tool" },
    ],
    sysctls: { "vm.swappiness": 1, "vm.overcommit_memory": undefined } as never,
    volumes: [{ ...VOLUME, mode: "700" }],
    ports: [9100],
  });

  expect(fragment).toMatchObject({
    directories: [{ path: "/srv/tool", mode: "0755", owner: "root" }],
    users: [{ name: "tool", home: "/nonexistent" }],
    downloads: [
      { kind: "archive", check: "true" },
      { kind: "file", mode: "0750", owner: "tool" },
    ],
    sysctls: [{ name: "vm.swappiness", value: "1" }],
    volumes: [{ name: "sdp", mode: "0700" }],
    ports: [{ port: 9100, what: PATH }],
  });
});

test("a repository is added once, and not for other packages", () => {
  const repository = PackageRepository.apt({
    uri: "https://apt.example.com",
    key: RepositoryKey.fromUrl("https://apt.example.com/key.asc"),
  });
  const own = [
    { name: "tool", repository },
    { name: "tool-data", repository },
  ];
  const { repositories } = machine({ packages: [...own, { name: "jq" }] });

  expect(repositories).toHaveLength(1);
  expect(repositories).toEqual(machine({ packages: own }).repositories);
});

test("volumes and secrets without a service get a unit that needs them at every boot", () => {
  expect(machine({ volumes: [VOLUME], files: [KEY] })).toMatchObject({
    units: [{ name: "machine-content.service", content: expect.stringMatching(/Description=Volumes[^]*ExecStart=\/bin\/true/) }],
    services: [{ name: "machine-content", state: "started", inputs: [] }],
    volumes: [{ before: ["machine-content"] }],
    secretFiles: [{ before: ["machine-content"] }],
  });
  expect(machine({ ports: [9100] }).services ?? []).toEqual([]);
});

test("a component starts after the content's units, and restarts if they change", () => {
  const unit = (name: string, type: string) => ({
    name,
    content: `[Service]\nType=${type}\nRemainAfterExit=yes\nExecStart=/opt/tool\n[Install]\nWantedBy=multi-user.target\n`,
  });
  const agent: MachineRole = {
    name: "Stack/Agents",
    configure: () => ({
      services: [
        { name: "mesos-agent", state: "started" },
        { name: "zookeeper", state: "masked" },
      ],
    }),
  };
  const props = {
    before: [agent as never],
    files: [KEY],
    units: [unit("tool.service", "simple"), unit("prepare.service", "oneshot")],
  };

  const { services, dropIns, serviceInputs } = machine(props, [agent]);

  expect({ services, dropIns, serviceInputs }).toMatchSnapshot();
});
