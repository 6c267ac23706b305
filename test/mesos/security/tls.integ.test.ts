import { writeFileSync } from "fs";
import { join } from "path";
import { Duration, MachineCertificates, MarathonService, MesosTls } from "../../../lib";
import { SynthesizedMachine } from "../../../lib/testing";
import { archive, LIBRARY } from "../../marathon/marathons";
import { describeUnless } from "../../support/describe-unless";
import { settingsOf } from "../../support/formats/unit-file";
import { inFolder, missingTools, output } from "../../support/tools";
import { authority, cluster, machines } from "./tls.fixtures";

/** Runs the commands of a certificate unit in a folder. */
function certificate(machine: SynthesizedMachine, holder: string, use: (folder: string) => void): void {
  inFolder((folder) => {
    const openssl = (...args: string[]) => output("openssl", args, { cwd: folder });
    openssl(
      "req",
      "-x509",
      "-newkey",
      "rsa:2048",
      "-nodes",
      "-subj",
      "/CN=authority",
      "-addext",
      "keyUsage=critical,keyCertSign",
      "-keyout",
      "authority-key.pem",
      "-out",
      "authority.pem",
    );
    const { content } = machine.file(`/etc/mesos/tls/${holder}/openssl.cnf`);
    writeFileSync(
      join(folder, "openssl.cnf"),
      content.replace(/\$\{each\.key\}/g, "agents-0001").replace(/\$\{[^}]*\}/g, "10.20.0.5"),
    );
    const unit = machine.file(`/usr/local/lib/systemd/system/${holder}-certificate.service`).content;
    expect(settingsOf(unit, "Service", "WorkingDirectory")).toEqual([`/etc/mesos/tls/${holder}`]);
    // Twice, because it runs at every boot.
    for (const command of [...settingsOf(unit, "Service", "ExecStart"), ...settingsOf(unit, "Service", "ExecStart")]) {
      const [program, ...args] = command.split(" ");
      if (program !== "/bin/chown") {
        output(program, args, { cwd: folder });
      }
    }
    use(folder);
  });
}

describeUnless(missingTools("openssl"), "the certificate of a machine", () => {
  test.each([
    ["masters-1", "mesos-master", "masters-1.mesos.example.internal", "400"],
    ["agents", "mesos-executor", "agents-0001.mesos.example.internal", "444"],
  ])("of %s has its name and address, and is signed by the authority", (name, holder, fqdn, mode) => {
    const tls = MesosTls.mutual(MachineCertificates.fromAuthority({ ...authority, validity: Duration.days(30) }));
    certificate(machines(cluster({ tls }))(name), holder, (folder) => {
      const openssl = (...args: string[]) => output("openssl", args, { cwd: folder });
      const verify = (...args: string[]) =>
        openssl("verify", "-x509_strict", "-CAfile", "authority.pem", ...args, "certificate.pem");
      expect(verify("-verify_hostname", fqdn, "-purpose", "sslserver")).toBe("certificate.pem: OK\n");
      expect(verify("-verify_ip", "10.20.0.5", "-purpose", "sslclient")).toBe("certificate.pem: OK\n");
      expect(() => verify("-verify_hostname", "other.mesos.example.internal")).toThrow("hostname mismatch");
      expect(() => verify("-verify_ip", "10.20.0.6")).toThrow("IP address mismatch");
      expect(() => openssl("x509", "-in", "certificate.pem", "-noout", "-checkend", String(29 * 86_400))).not.toThrow();
      expect(() => openssl("x509", "-in", "certificate.pem", "-noout", "-checkend", String(31 * 86_400))).toThrow();
      const publicKey = openssl("x509", "-in", "certificate.pem", "-noout", "-pubkey");
      expect(openssl("pkey", "-in", "key.pem", "-pubout")).toBe(publicKey);
      expect(output("stat", ["-c", "%a", "key.pem", "certificate.pem"], { cwd: folder })).toBe(`${mode}\n444\n`);
    });
  });

  test("exists before its service starts", () => {
    const made = cluster();
    new MarathonService(made.stack, "Marathon", {
      masters: made.masters,
      nativeJavaLibrary: LIBRARY,
      size: 1,
      packages: archive(),
    });
    const machine = machines(made)("marathon");
    const unit = machine.file("/usr/local/lib/systemd/system/marathon-certificate.service").content;
    expect(settingsOf(unit, "Unit", "Before")).toEqual(["marathon.service"]);
    expect(settingsOf(unit, "Service", "ExecStart").pop()).toBe("/bin/chown marathon key.pem");
    const dropIn = machine.file("/etc/systemd/system/marathon.service.d/marathon-certificate.conf").content;
    expect(settingsOf(dropIn, "Unit", "Requires")).toEqual(["marathon-certificate.service"]);
    expect(settingsOf(dropIn, "Unit", "After")).toEqual(["marathon-certificate.service"]);
    const secrets = machine.file("/etc/systemd/system/marathon-certificate.service.d/secrets.conf").content;
    expect(settingsOf(secrets, "Unit", "Requires")).toEqual(["secrets.service"]);
  });
});
