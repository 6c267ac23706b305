import { execFileSync } from "child_process";
import { createHash } from "crypto";
import { mkdtempSync, readFileSync, rmSync, writeFileSync } from "fs";
import { tmpdir } from "os";
import { join } from "path";
import { renderCloudConfig } from "../../../../lib/cloud-init/render";
import { renderScript } from "../../../../lib/in-place-update/render-script";
import { DcosDownload, Download, MachineDownload } from "../../../../lib/machine/machine-fragment";
import { OperatingSystem } from "../../../../lib/machine/operating-system";
import { DcosInstaller } from "../../../../lib/packages/dcos-installer";
import { dcosPackage, fakeInstaller, FakeInstaller, sharedLibrary } from "../../../fakes/vendors/fake-installer";
import { Bench, describeMachines, Machine, openVpc } from "../../../support/machine";
import { machineOf } from "../../../support/stacks/one-machine";

const UNIT = "[Service]\nExecStart=/bin/sleep infinity\n[Install]\nWantedBy=multi-user.target\n";

/** Marathon, Metronome, and libmesos from the DC/OS installer. */
function fromInstaller(url?: string): MachineDownload[] {
  const source = new DcosInstaller("Stack/Marathon", url);
  const parts = [source.marathon("/opt/marathon"), source.metronome("/opt/metronome"), source.library("amd64").fragment];
  return parts.flatMap(({ downloads = [] }) => downloads);
}

describeMachines("a machine with downloads", () => {
  let folder: string;
  let installer: FakeInstaller;
  beforeAll(() => {
    folder = mkdtempSync(join(tmpdir(), "downloads-"));
    writeFileSync(join(folder, "plugin.jar"), "not really a jar");
    execFileSync(
      "sh",
      ["-c", "mkdir -p marathon-1/bin && echo run > marathon-1/bin/marathon && tar -czf marathon-1.tgz marathon-1"],
      {
        cwd: folder,
      },
    );
    execFileSync("sh", ["-c", "chmod 777 marathon-1/bin/marathon && python3 -m zipfile -c marathon-1.zip marathon-1"], {
      cwd: folder,
    });
    execFileSync("tar", ["-cJf", "marathon-1.tar.xz", "marathon-1"], { cwd: folder });
    installer = fakeInstaller(folder);
    writeFileSync(join(folder, "marathon.tar.xz"), dcosPackage({ "marathon/bin/marathon": "from its own file\n" }));
  });
  afterAll(() => rmSync(folder, { recursive: true, force: true }));

  const download = (name: string, path: string, kind: Download["kind"], changes: Partial<Download> = {}): Download => ({
    url: `http://packages.example.com/vendor/${name}`,
    sha256: createHash("sha256")
      .update(readFileSync(join(folder, name)))
      .digest("hex"),
    path,
    kind,
    ...changes,
  });

  /** A machine that starts a service after its downloads. */
  const machineWith = (downloads: MachineDownload[]) =>
    machineOf(OperatingSystem.DEBIAN_12, {
      downloads,
      users: [{ name: "marathon", home: "/opt" }],
      units: [{ name: "marathon.service", content: UNIT }],
      services: [{ name: "marathon", state: "started" }],
    });

  const script = (downloads: MachineDownload[]) => installer.substitute(renderScript(machineWith(downloads)));

  /** Boots a machine that would start a service after its downloads. */
  async function booted(
    downloads: MachineDownload[],
    look: (machine: Machine, bench: Bench) => Promise<void>,
    isBroken = false,
  ): Promise<void> {
    const vpc = installer.substituteIn(openVpc([{ hostname: "zk-1", userData: renderCloudConfig(machineWith(downloads)) }]));
    const bench = await Bench.start(vpc, { vendor: { folder, uri: "", publicKey: "" } });
    try {
      await bench.keepingLogs("downloads", async () => {
        await bench.powerOn();
        const [machine] = bench.machines;
        if (isBroken) {
          machine.expectBrokenBoot();
        }
        await machine.cloudInitEnded();
        await machine.settled();
        await look(machine, bench);
      });
    } finally {
      await bench.stop();
    }
  }

  const failed: typeof booted = (downloads, look) => booted(downloads, look, true);

  /** Like `booted`, for a machine that has had an update, because the next update compares with what that one recorded. */
  const updated: typeof booted = (downloads, look) =>
    booted(downloads, async (machine, bench) => {
      expect(await machine.run(script(downloads))).toContain("nothing to change");
      await look(machine, bench);
    });

  test.concurrent("installs files and archives before services start, and removes obsolete downloads", () =>
    updated(
      [
        download("plugin.jar", "/opt/plugins/plugin.jar", "file", { owner: "marathon", mode: "0640" }),
        download("marathon-1.tgz", "/opt/marathon", "archive"),
      ],
      async (machine) => {
        expect(await machine.run("cat /opt/plugins/plugin.jar; stat -c ' %a %U' /opt/plugins/plugin.jar")).toBe(
          "not really a jar 640 marathon\n",
        );
        expect(await machine.run("cat /opt/marathon/bin/marathon; stat -c %U /opt/marathon/bin/marathon; ls /var/cache")).toMatch(
          /^run\nroot\n(?![^]*[0-9a-f]{64})/,
        );
        expect((await machine.services()).marathon).toEqual({ enabled: "enabled", active: "active", sub: "running" });
        await machine.run("echo theirs > /opt/plugins/theirs.jar");
        expect(await machine.run(renderScript(machineWith([])))).toMatch(
          /removing \/opt\/plugins\/plugin.jar\n[^]*removing \/opt\/marathon\n[^]*changed\n$/,
        );
        expect(await machine.run("find /opt -mindepth 1 | sort")).toBe("/opt/plugins\n/opt/plugins/theirs.jar\n");
      },
    ),
  );

  test.concurrent("replaces a downloaded file with an archive that contains the same path", () =>
    updated([download("plugin.jar", "/opt/marathon/bin/marathon", "file")], async (machine) => {
      await machine.run(renderScript(machineWith([download("marathon-1.tgz", "/opt/marathon", "archive")])));
      expect(await machine.run("cat /opt/marathon/bin/marathon")).toBe("run\n");
    }),
  );

  test.concurrent("unpacks zip and xz archives at the first boot and in updates", () => {
    const archives = (below: string) =>
      ["zip", "tar.xz"].map((type) => download(`marathon-1.${type}`, `${below}/${type}`, "archive"));
    return updated(archives("/opt"), async (machine) => {
      const look = (below: string) => machine.run(`cd ${below} && cat */bin/marathon && stat -c '%a %U' zip/bin/marathon`);
      expect(await look("/opt")).toBe("run\nrun\n755 root\n");
      await machine.run(script(archives("/opt/new")));
      expect(await look("/opt/new")).toBe("run\nrun\n755 root\n");
    });
  });

  test.concurrent("downloads the DC/OS installer only if a directory from it is missing, and then once", () =>
    updated(fromInstaller(), async (machine, bench) => {
      const fetches = () => bench.requests.filter((path) => path.includes("dcos_generate_config")).length;
      const files = () => machine.run("find /opt -type f | sort");
      const complete = await files();
      expect(await machine.run(script(fromInstaller("http://packages.example.com/copy.sh")))).toContain("nothing to change");
      expect(fetches()).toBe(1);

      await machine.run(script([download("marathon-1.tgz", "/opt/marathon", "archive")]));
      expect(await files()).toBe("/opt/marathon/bin/marathon\n");

      const mismatch = await machine.try(script(fromInstaller()).replaceAll(installer.sha1, "0".repeat(40)));
      expect(mismatch.output).toContain(`stopped while checking the SHA-1 of ${installer.url}`);
      expect(await files()).toBe("/opt/marathon/bin/marathon\n");

      expect(await machine.run(script(fromInstaller()))).toContain("restarting marathon");
      expect({ files: await files(), fetches: fetches() }).toEqual({ files: complete, fetches: 3 });

      const { url, sha256 } = download("marathon.tar.xz", "", "archive");
      const [marathon, ...others] = fromInstaller() as DcosDownload[];
      await machine.run(script([{ ...marathon, packages: [{ name: "marathon", url, sha256, installerSha1: "" }] }, ...others]));
      expect(await machine.run("find /opt/marathon -type f | xargs cat")).toBe("from its own file\n");
      expect(fetches()).toBe(3);

      await machine.run("rm -r /opt/metronome; mount -t tmpfs -o size=2g tmpfs /mnt; cp -a /var/lib/mesos-constructs/. /mnt");
      const full = await machine.try(`mount --bind /mnt /var/lib/mesos-constructs\n${script(fromInstaller())}`);
      expect(full.output).toMatch(/stopped while checking that \S+ has 3 GiB free for the DC\/OS installer/);
      expect(fetches()).toBe(3);
    }),
  );

  test.concurrent("starts no services if the DC/OS installer has a different SHA-1", () =>
    failed(fromInstaller("http://packages.example.com/vendor/plugin.jar"), async (machine) => {
      expect(await machine.run("journalctl -u cloud-final -o cat | grep ^mesos-constructs:")).toContain(
        "stopped while checking the SHA-1 of http://packages.example.com/vendor/plugin.jar; no service was started.",
      );
      expect((await machine.services()).marathon).toMatchObject({ enabled: "masked", active: "inactive" });
      expect(await machine.run("ls /opt")).toBe("");
    }),
  );

  test.concurrent("names the libraries that libmesos lacks", () => {
    writeFileSync(join(folder, "mesos.tar.xz"), dcosPackage({ "lib/libmesos-java.so": sharedLibrary("libq.so.1") }));
    const { url, sha256 } = download("mesos.tar.xz", "", "archive");
    const library = fromInstaller()[2] as DcosDownload;
    return failed([{ ...library, packages: [{ name: "mesos", url, sha256, installerSha1: "" }] }], async (machine) => {
      expect(await machine.run("journalctl -u cloud-final -o cat | grep ^mesos-constructs:")).toContain(
        "stopped while checking the archive in /opt/dcos/lib: libmesos needs libq.so.1, which this machine lacks; add it to the image",
      );
    });
  });

  test.concurrent.each([
    [
      { sha256: "0".repeat(64) },
      "checking the SHA-256 of http://packages.example.com/vendor/plugin.jar; no service was started.",
    ],
    [
      { url: "http://packages.example.com/vendor/none.jar" },
      "downloading http://packages.example.com/vendor/none.jar; no service was started. curl: .*404",
    ],
  ])("starts no services and prints the reason: %j", (wrong, line) =>
    failed([download("plugin.jar", "/opt/plugin.jar", "file", wrong)], async (machine) => {
      expect(await machine.run("journalctl -u cloud-final -o cat | grep ^mesos-constructs:")).toMatch(
        new RegExp(`^mesos-constructs: stopped while ${line}`, "m"),
      );
      expect((await machine.services()).marathon).toMatchObject({ enabled: "masked", active: "inactive" });
      expect((await machine.try("ls /opt/plugin.jar")).status).toBe(2);
    }),
  );
});
