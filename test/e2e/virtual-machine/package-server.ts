import { execFile } from "child_process";
import { once } from "events";
import { mkdirSync, readFileSync, symlinkSync } from "fs";
import { readFile } from "fs/promises";
import { createServer, Server } from "http";
import { AddressInfo } from "net";
import { basename, join } from "path";
import { promisify } from "util";
import { runScript } from "../../support/machine/process";
import { signingKey } from "../../support/machine/vendor";
import { copyZooKeeper } from "../../support/machine/zookeeper-release";
import { Options } from "./options";

/** The name under which the machine reaches the server. */
export const PACKAGE_HOST = "packages.example.com";

/** The only server that the machine can reach. It has Mesos and ZooKeeper in /vendor, and relays /archive to the mirror of a cloud image. */
export class PackageServer {
  public static async start(folder: string, { mesosDeb, cloudImage }: Options): Promise<PackageServer> {
    const [debs, vendor, key] = [join(folder, "debs"), join(folder, "vendor"), await signingKey()];
    mkdirSync(debs);
    symlinkSync(mesosDeb, join(debs, basename(mesosDeb)));
    const env = { DEBS: debs, KEY: key, MORE: "", START_ON_INSTALL: "no" };
    await runScript("apt-repository.sh", [vendor], { env, timeoutSeconds: 300 });
    copyZooKeeper(vendor);

    const content = async (url: string): Promise<Buffer> => {
      const [, area, ...path] = new URL(url, `http://${PACKAGE_HOST}`).pathname.split("/");
      return area === "archive" && cloudImage !== undefined
        ? download([cloudImage.mirror, ...path].join("/"))
        : readFile(join(vendor, basename(decodeURIComponent(url))));
    };
    const server = createServer(({ url = "" }, response) => {
      content(url).then(
        (bytes) => response.end(bytes),
        () => response.writeHead(404).end(),
      );
    });
    await once(server.listen(0, "127.0.0.1"), "listening");
    return new PackageServer(server, readFileSync(join(key, "public.asc"), "utf8"));
  }

  /** The URL of the repository with Mesos, as the machine sees it. */
  public readonly uri = `http://${PACKAGE_HOST}/vendor`;

  private constructor(
    private readonly server: Server,
    public readonly publicKey: string,
  ) {}

  public get port(): number {
    return (this.server.address() as AddressInfo).port;
  }

  public stop(): void {
    this.server.close().closeAllConnections();
  }
}

/** Uses curl, because it knows this computer's proxy and certificates. */
async function download(url: string): Promise<Buffer> {
  const args = ["--fail", "--silent", "--location", "--globoff", "--retry", "3", url];
  return (await promisify(execFile)("curl", args, { encoding: "buffer", maxBuffer: 2 ** 30 })).stdout;
}
