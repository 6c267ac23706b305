import { TerraformStack } from "cdktf";
import {
  ClusterSecurity,
  JenkinsMesos,
  JenkinsTls,
  MachineAccess,
  MachineImage,
  MarathonService,
  MesosMasters,
  MetronomeService,
  NativeJavaLibrary,
  Secret,
  TraefikDiscovery,
} from "../../../lib";
import { MACHINES, withWorkers } from "../deployed-stack";

const archive = (name: string) => ({ url: `https://example.com/${name}.tar.gz`, sha256: "a".repeat(64) });

function addMetronome(stack: TerraformStack): MesosMasters {
  const masters = stack.node.findChild("Masters") as MesosMasters;
  const nativeJavaLibrary = NativeJavaLibrary.archive(archive("libmesos"));
  new MetronomeService(stack, "Metronome", {
    masters,
    nativeJavaLibrary,
    archive: { version: "0.6.48", ...archive("metronome") },
  });
  return masters;
}

/** A hardened cluster with SSH, Marathon, Metronome, and a pool with `scaling`. */
export function closedPlatform(stack: TerraformStack): void {
  withWorkers({}, { masters: { security: ClusterSecurity.closed({ parameters: "/c" }) } })(stack);
  addMetronome(stack);
}

/** The closed platform with `taskLogs`. */
export function loggingPlatform(stack: TerraformStack): void {
  const security = ClusterSecurity.closed({ parameters: "/c" });
  withWorkers({}, { masters: { security, taskLogs: { logGroupPrefix: "/mesos/prod" } } })(stack);
}

/** The closed platform with a Jenkins that has the password and the certificate of `addJenkins()`. */
export function closedJenkins(stack: TerraformStack): void {
  closedPlatform(stack);
  const masters = stack.node.findChild("Masters") as MesosMasters;
  new JenkinsMesos(stack, "Jenkins", {
    masters,
    administrator: { password: JenkinsMesos.generatedPassword(masters, "jenkins") },
    tls: JenkinsTls.fromCluster(),
    agentTemplates: [{ label: "mesos" }],
    httpPort: 8090,
    ...MACHINES,
  });
}

/** An open cluster with Systems Manager, Marathon, Metronome, Jenkins, Traefik, and a pool with `scaling`. */
export function managedPlatform(stack: TerraformStack): void {
  const machines = { access: MachineAccess.systemsManager(), image: MachineImage.ami("ami-1") };
  withWorkers(machines, machines)(stack);
  const masters = addMetronome(stack);
  const administrator = { password: Secret.fromParameter("/jenkins") };
  new JenkinsMesos(stack, "Jenkins", {
    masters,
    administrator,
    agentTemplates: [{ label: "mesos" }],
    httpPort: 8090,
    ...machines,
  });
  new TraefikDiscovery(stack, "Traefik", {
    marathon: stack.node.findChild("Marathon") as MarathonService,
    domain: "marathon",
    ...machines,
  });
}
