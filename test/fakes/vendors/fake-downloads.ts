import { execFileSync } from "child_process";
import { createHash } from "crypto";
import { chmodSync, cpSync, mkdirSync, mkdtempSync, readFileSync, rmSync, writeFileSync } from "fs";
import { tmpdir } from "os";
import { basename, dirname, join } from "path";
import { eventually } from "../../support/eventually";
import { Machine } from "../../support/machine";

const DAEMONS = join(__dirname, "../daemons");

/** Two stacks may build the same archive, and both checksums must match the served file. */
const REPRODUCIBLE = ["--sort=name", "--mtime=@0", "-I", "gzip -n"];

/** An archive or a file that machines download, as users name it. */
export interface Download {
  readonly url: string;
  readonly sha256: string;
}

/** How a service's program was started, as its fake recorded it. */
export interface Started {
  readonly arguments: readonly string[];
  readonly environment: Readonly<Record<string, string>>;
  readonly user: string;
  readonly directory: string;
  readonly noFile: number;
  readonly ambientCapabilities: string;
  readonly openFiles: readonly string[];
  /** Files that its arguments and variables name, as its user sees them. */
  readonly files: Readonly<
    Record<string, { readonly mode?: string; readonly owner?: string; readonly text?: string; readonly error?: string }>
  >;
}

/** A folder of archives and packages with fake programs from `test/fakes/daemons`. A bench's web server serves it below /vendor. */
export class FakeDownloads {
  public readonly folder = mkdtempSync(join(tmpdir(), "fake-downloads-"));

  /** A compressed tar with one top directory, whose programs in `bin` are scripts from `test/fakes/daemons`. */
  public archive(
    name: string,
    programs: Readonly<Record<string, string>>,
    more: Readonly<Record<string, string>> = {},
  ): Download {
    const top = join(this.folder, name);
    const put = (path: string, content: string, mode: number) => {
      mkdirSync(join(top, path, ".."), { recursive: true });
      writeFileSync(join(top, path), content);
      chmodSync(join(top, path), mode);
    };
    cpSync(join(DAEMONS, "dump-start"), join(top, "bin/dump-start"), { recursive: true });
    Object.entries(programs).forEach(([program, script]) =>
      put(`bin/${program}`, readFileSync(join(DAEMONS, script), "utf8"), 0o755),
    );
    Object.entries(more).forEach(([path, content]) => put(path, content, 0o644));
    execFileSync("tar", ["-C", this.folder, ...REPRODUCIBLE, "-cf", join(this.folder, `${name}.tgz`), name]);
    rmSync(top, { recursive: true });
    return this.download(`${name}.tgz`);
  }

  /** A file with this content. */
  public file(name: string, content: string | Buffer): Download {
    writeFileSync(join(this.folder, name), content);
    return this.download(name);
  }

  /** A compressed tar of a folder on this computer. */
  public archiveOf(folder: string): Download {
    const name = `${basename(folder)}.tgz`;
    execFileSync("tar", ["-C", dirname(folder), "-I", "gzip -1", "-cf", join(this.folder, name), basename(folder)]);
    return this.download(name);
  }

  /** A .deb package with files or copies of folders, and a script that runs after its installation. */
  public package(
    name: string,
    version: string,
    files: Readonly<Record<string, string | { readonly folder: string }>>,
    postinst = "",
    depends = "",
    recommends = "",
  ): void {
    const root = mkdtempSync(join(tmpdir(), "fake-package-"));
    mkdirSync(join(root, "DEBIAN"));
    const fields = [`Package: ${name}`, `Version: ${version}`, "Architecture: all", "Maintainer: tests", "Description: fake"];
    const relations = [depends && `Depends: ${depends}`, recommends && `Recommends: ${recommends}`].filter(Boolean);
    writeFileSync(join(root, "DEBIAN/control"), [...fields, ...relations, ""].join("\n"));
    writeFileSync(join(root, "DEBIAN/postinst"), `#!/bin/sh\nset -e\n${postinst}\n`);
    chmodSync(join(root, "DEBIAN/postinst"), 0o755);
    for (const [path, content] of Object.entries(files)) {
      mkdirSync(join(root, path, ".."), { recursive: true });
      if (typeof content !== "string") {
        cpSync(content.folder, join(root, path), { recursive: true, verbatimSymlinks: true });
        continue;
      }
      writeFileSync(join(root, path), content);
      chmodSync(join(root, path), content.startsWith("#!") ? 0o755 : 0o644);
    }
    execFileSync("dpkg-deb", [
      "--root-owner-group",
      "-Zgzip",
      "-z1",
      "--build",
      root,
      join(this.folder, `${name}_${version}_all.deb`),
    ]);
    rmSync(root, { recursive: true });
  }

  public remove(): void {
    rmSync(this.folder, { recursive: true, force: true });
  }

  private download(name: string): Download {
    const sha256 = createHash("sha256")
      .update(readFileSync(join(this.folder, name)))
      .digest("hex");
    return { url: `http://packages.example.com/vendor/${name}`, sha256 };
  }
}

/** The text of a script in `test/fakes/daemons`. */
export function daemonScript(name: string): string {
  return readFileSync(join(DAEMONS, name), "utf8");
}

/** A program that records how a service started it. */
export function recordingProgram(service: string): string {
  return daemonScript("dump-start").replace("sys.argv[1], sys.argv[2:]", `"${service}", sys.argv[1:]`);
}

/** What Jenkins' package needs besides its program. */
export const JENKINS_UNIT = `[Unit]
Description=fake
[Service]
Type=notify
NotifyAccess=main
ExecStart=/usr/bin/jenkins
User=jenkins
Group=jenkins
Environment="JENKINS_HOME=/var/lib/jenkins"
WorkingDirectory=/var/lib/jenkins
Environment="JAVA_OPTS=-Djava.awt.headless=true"
Environment="JENKINS_PORT=8080"
[Install]
WantedBy=multi-user.target
`;

export const JENKINS_POSTINST =
  "id jenkins 2> /dev/null || useradd --system --user-group --home-dir /var/lib/jenkins jenkins; install -d -o jenkins /var/lib/jenkins";

/** How a service was last started. */
export async function started(machine: Machine, service: string): Promise<Started> {
  // The service has a private /tmp.
  const read = `cat "/proc/$(systemctl show -p MainPID ${service} | cut -d = -f 2)/root/tmp/started-${service}.json"`;
  const dump = await eventually(300, () => machine.run(read));
  return JSON.parse(dump) as Started;
}
