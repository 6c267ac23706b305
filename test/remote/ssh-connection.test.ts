import { TerraformVariable } from "cdktf";
import { Duration, MachineAccess, OperatingSystem, SshAccessOptions } from "../../lib";
import { sshConnection } from "../../lib/remote/ssh-connection";
import { newStack } from "../support/cluster";
import { KEY } from "../support/keys/signing-key";

const CA = "ssh-ed25519 AAAACA";
const NODE = "ecdsa-sha2-nistp256 AAAANODE root@node-1\nssh-ed25519 AAAANODE root@node-1\n";

const connection = (ssh: SshAccessOptions, hostname: string | undefined = "node-1") =>
  sshConnection(ssh, { host: "10.0.0.1", hostname, operatingSystem: OperatingSystem.DEBIAN_12 });

/** The file of known hosts that Terraform writes. */
const fileOf = (host: string, key: string | undefined) => `@cert-authority ${host} ${key}`.split("\n");

describe("Terraform's SSH connection", () => {
  test("uses the image's user, the SSH agent, and a timeout of five minutes by default", () => {
    expect(connection({})).toEqual({
      type: "ssh",
      host: "10.0.0.1",
      user: "admin",
      timeout: "300s",
      scriptPath: ".ssh/mesos-constructs-%RAND%.sh",
    });
  });

  test("verifies only the keys of the machine", () => {
    const { hostKey } = connection({ port: 2222, hostKeys: { "node-1": NODE } });
    expect(fileOf("10.0.0.1:2222", hostKey)).toEqual([
      "@cert-authority 10.0.0.1:2222 ssh-ed25519 AAAANODE",
      "@cert-authority 10.0.0.1:2222 ecdsa-sha2-nistp256 AAAANODE",
    ]);
    expect(connection({ hostKeys: { "node-1": NODE } }, "node-2").hostKey).toBeUndefined();
  });

  test("verifies signed keys in addition to the machine's own keys", () => {
    const ssh = { hostKeys: { "node-1": NODE }, hostCertificateAuthority: CA };
    expect(fileOf("10.0.0.1:22", connection(ssh).hostKey).pop()).toBe(`@cert-authority 10.0.0.1:22 ${CA}`);
    expect(connection(ssh, "node-2").hostKey).toBe(CA);
  });

  test("uses the port of the bastion, and verifies the bastion with both files", () => {
    const bastion = { host: "bastion.example.com", hostKey: "ecdsa-sha2-nistp256 AAAABASTION" };
    const made = connection({ port: 2222, privateKeyPath: "~/key", hostKeys: { "node-1": NODE }, bastion });
    const line = "@cert-authority bastion.example.com:22 ecdsa-sha2-nistp256 AAAABASTION";
    expect(made).toMatchObject({
      privateKey: '${file(pathexpand(self.id == "" ? "" : "~/key"))}',
      bastionHost: "bastion.example.com",
      bastionPort: 22,
      bastionPrivateKey: made.privateKey,
    });
    expect(fileOf("bastion.example.com:22", made.bastionHostKey)).toEqual([line]);
    // If the bastion has an ECDSA key, Terraform does not ask it for the type in the first line.
    expect(fileOf("bastion.example.com:22", made.hostKey)).toEqual([
      "@cert-authority bastion.example.com:22 ssh-ed25519 AAAANODE",
      "@cert-authority 10.0.0.1:2222 ecdsa-sha2-nistp256 AAAANODE",
      line,
    ]);
    // A machine without known keys must not be checked against the keys of its bastion.
    expect(connection({ bastion })).toMatchObject({ hostKey: undefined, bastionHostKey: bastion.hostKey });
  });
});

describe("MachineAccess.ssh()", () => {
  const bastion = { host: "bastion.example.com" };
  const keys = (of: string) => `${of}\\[0\\] must be a public key such as "ssh-ed25519 AAAA..."`;

  test.each<[string, SshAccessOptions, string]>([
    ["a private key", { hostKeys: { "node-1": "-----BEGIN OPENSSH PRIVATE KEY-----\nb3Bl" } }, keys("hostKeys of node-1")],
    ["a fingerprint", { hostKeys: { "node-1": "SHA256:AAAA" } }, keys("hostKeys of node-1")],
    [
      "a line of a file of known hosts",
      { hostCertificateAuthority: `@cert-authority * ${CA}` },
      keys("hostCertificateAuthority"),
    ],
    ["an OpenPGP key", { bastion: { ...bastion, hostKey: KEY } }, keys("bastion.hostKey")],
    ["empty", { bastion: { ...bastion, hostKey: "\n" } }, keys("bastion.hostKey")],
  ])("rejects a host key that is %s", (_, options, message) => {
    expect(() => MachineAccess.ssh(options)).toThrow(new RegExp(`^\\[MachineAccess.ssh\\] ${message}, got "(?!.*b3Bl)`));
  });

  test.each<[string, SshAccessOptions, string]>([
    ["the host of the bastion is empty", { bastion: { host: "" } }, 'bastion.host must be a name without spaces, got ""'],
    ["the host of the bastion has a space", { bastion: { host: "a b" } }, "bastion.host must be a name without spaces"],
    [
      "the user of the bastion has two lines",
      { bastion: { ...bastion, user: "a\nb" } },
      "bastion.user must be a name without spaces",
    ],
    [
      "the port of the bastion is invalid",
      { bastion: { ...bastion, port: 70_000 } },
      "bastion.port must be a whole number from 1 to 65535",
    ],
    ["the user is empty", { user: "" }, "user must be a name without spaces"],
    ["the user has a space", { user: "a b" }, "user must be a name without spaces"],
    ["the port is zero", { port: 0 }, "port must be a whole number from 1 to 65535, got 0"],
    ["the path of the key is blank", { privateKeyPath: " " }, "privateKeyPath must be the path of a file"],
    ["the timeout is zero", { timeout: Duration.seconds(0) }, "timeout must be a Duration of whole seconds, at least 1"],
    [
      "the timeout is half a second",
      { timeout: Duration.milliseconds(500) },
      "timeout must be a Duration of whole seconds, at least 1",
    ],
  ])("is an error if %s", (_, options, message) => {
    expect(() => MachineAccess.ssh(options)).toThrow(`[MachineAccess.ssh] ${message}`);
  });

  test("accepts values that are known after apply", () => {
    const variable = new TerraformVariable(newStack(), "value", {});
    const { stringValue: user, numberValue: port } = variable;
    const privateKeyPath = "/home/some one/key";
    expect(() => MachineAccess.ssh({ user, port, privateKeyPath, bastion: { host: user, port } })).not.toThrow();
  });

  test.each([0, 2.5])("rejects a healthTimeout of %s seconds", (seconds) => {
    const healthTimeout = Duration.seconds(seconds);
    expect(() => MachineAccess.ssh({ healthTimeout })).toThrow(
      `[MachineAccess.ssh] healthTimeout must be a Duration of whole seconds, at least 1, got ${healthTimeout}`,
    );
    expect(() => MachineAccess.systemsManager({ healthTimeout })).toThrow(/^\[MachineAccess.systemsManager\] healthTimeout/);
  });

  test("rejects hostKeys without a key of the bastion", () => {
    const hostKeys = { "node-1": NODE };
    expect(() => MachineAccess.ssh({ hostKeys, bastion })).toThrow(
      "[MachineAccess.ssh] hostKeys needs a host key of the bastion bastion.example.com, or its connections are not verified; " +
        "set bastion.hostKey, or a hostCertificateAuthority that signs its key",
    );
    expect(() => MachineAccess.ssh({ hostKeys, bastion, hostCertificateAuthority: CA })).not.toThrow();
  });
});
