import { readFileSync } from "fs";
import { TerraformStack } from "cdktf";
import { JenkinsMesos, JenkinsMesosProps, MesosMasters, ZooKeeperEnsemble } from "../../../lib";
import { UPDATE_CENTER } from "../../fakes/vendors/update-center";
import { VendorServers } from "../../fakes/vendors/vendor-servers";
import { LEAST } from "../../jenkins/jenkinses";
import { newNetwork } from "../../support/cluster";
import { newCertificate } from "../../support/keys/certificate";
import { Project } from "../../support/projects/project";

export const UNLOCKED = /pluginNames must be locked for Jenkins .*; run `.* lock-plugins` now/;

/** A project with a Jenkins, and a fake update center. */
export class PluginProject extends Project {
  public readonly servers = new VendorServers(newCertificate([new URL(UPDATE_CENTER).host]));

  public async serve(): Promise<this> {
    Object.assign(this.environment, await this.servers.start(this.folder));
    return this;
  }

  /** Synthesizes the stack, and returns the URLs of the plugins that the machine downloads. */
  public plugins(props: Partial<JenkinsMesosProps>, extend?: (stack: TerraformStack) => void): string[] {
    const { node } = this.synthesize((stack) => {
      const zooKeeper = new ZooKeeperEnsemble(stack, "ZooKeeper", { network: newNetwork(stack), size: 1 });
      const masters = new MesosMasters(stack, "Masters", { zooKeeper, size: 1 });
      new JenkinsMesos(stack, "Jenkins", { masters, ...LEAST, lockFile: this.lockFile, ...props });
      extend?.(stack);
    });
    return (node.findChild("Jenkins") as JenkinsMesos).nodes._machines.software.downloads.map(({ url }) => url);
  }

  public get lockText(): string {
    return readFileSync(this.lockFile, "utf8");
  }

  public override remove(): void {
    this.servers.stop();
    super.remove();
  }
}
