import {
  JavaRuntime,
  MarathonPackages,
  MarathonService,
  MesosPackages,
  MetronomeService,
  NativeJavaLibrary,
  OperatingSystem,
  Secret,
  Size,
} from "../../lib";
import { HOSTNAME, oneMachine } from "../../test/e2e/machines/one-machine";
import { mirror } from "../../test/e2e/machines/software/mirror";
import { FakeDownloads } from "../../test/fakes/vendors/fake-downloads";
import { newCertificate } from "../../test/support/keys/certificate";
import { vendorRepository, VendorRepository, Vpc } from "../../test/support/machine";
import { plannedVpc } from "../../test/support/plan/planned-vpc";

export interface LoadedMachine {
  readonly vpc: Vpc;
  /** Everything that the machine installs. */
  readonly vendor: VendorRepository;
}

/** One machine with ZooKeeper, a master, and both Marathon and Metronome with TLS. Idle fakes replace the two frameworks. */
export async function loadedMachine(fakes: FakeDownloads): Promise<LoadedMachine> {
  const packages = MesosPackages.clusterd({ repository: mirror(await vendorRepository()) });
  const { stack, masters } = oneMachine(OperatingSystem.DEBIAN_12, packages);
  const { certificate, privateKey } = newCertificate([`${HOSTNAME}.mesos.example.internal`]);
  const framework = {
    masters,
    java: JavaRuntime.distribution(17),
    nativeJavaLibrary: NativeJavaLibrary.archive(fakes.archive("libmesos", {}, { "lib/libmesos.so": "a library" })),
    heapSize: Size.mebibytes(128),
    tls: { certificate: Secret.unsafePlainText(certificate), privateKey: Secret.unsafePlainText(privateKey) },
  };
  const marathon = { version: "1.11.24", ...fakes.archive("marathon", { marathon: "marathon-1.5" }) };
  new MarathonService(stack, "Marathon", {
    ...framework,
    packages: MarathonPackages.archive(marathon),
    httpCredentials: { user: "operators", password: Secret.unsafePlainText("password") },
  });
  const metronome = { version: "0.6.70", ...fakes.archive("metronome", { metronome: "run-dump" }) };
  new MetronomeService(stack, "Metronome", { ...framework, archive: metronome });
  return { vpc: plannedVpc(stack), vendor: await vendorRepository({ more: fakes.folder }) };
}
