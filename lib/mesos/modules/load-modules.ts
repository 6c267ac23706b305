import { GENERATED } from "../../machine/files/formats";
import { jsonText } from "../../machine/files/reference-escapes";
import { MachineFragment } from "../../machine/machine-fragment";
import { serviceDropIn } from "../../machine/services/setup-unit";
import { checkUnique } from "../../settings/check-value";
import { DaemonFeature, FeatureContext } from "../daemon/daemon-feature";
import { LoadedModule, MesosModule } from "./mesos-module";

/** The property `modules`. */
export function modulesFeature(modules: readonly MesosModule[] = []): DaemonFeature<never> {
  return { property: "modules", modules: modules.map(({ _module }) => _module) };
}

/** Returns the features that are on, and adds the flag `modules`, which loads their modules. */
export function addModulesFlag<Flags>(
  { path, service }: Pick<FeatureContext, "path" | "service">,
  candidates: ReadonlyArray<DaemonFeature<Flags> | undefined>,
): Array<DaemonFeature<Flags>> {
  const features = candidates.filter((feature) => feature !== undefined);
  const modules = features.flatMap((feature) => feature.modules ?? []);
  if (modules.length === 0) {
    return features;
  }
  // Mesos supports only one set of parameters for each module.
  checkUnique(path, "names of loaded modules", modules, ({ name }) => name);
  return [
    ...features,
    {
      property: "modules",
      ownFlags: [{ name: "modules", value: modulesText(modules) }],
      configure: () => ({ downloads: modules.flatMap(({ download }) => download ?? []), ...linkedLibraries(service, modules) }),
    },
  ];
}

/** Links to libraries that the packages install elsewhere, created before the daemon starts. Existing files remain. */
function linkedLibraries(service: string, modules: readonly LoadedModule[]): MachineFragment {
  const links = modules.flatMap(({ library, elsewhere }) =>
    elsewhere === undefined || !("file" in library) ? [] : [`L ${library.file} - - - - ${elsewhere}`],
  );
  const path = `/etc/tmpfiles.d/${service}-modules.conf`;
  const dropIn = serviceDropIn(service, "modules", { Service: { ExecStartPre: `/usr/bin/systemd-tmpfiles --create ${path}` } });
  return links.length === 0 ? {} : { files: [{ path, content: [`# ${GENERATED}`, ...links, ""].join("\n") }], dropIns: [dropIn] };
}

/** The protobuf message `Modules` as JSON, with one library on each line. */
function modulesText(modules: readonly LoadedModule[]): string {
  const libraries = new Map<string, LoadedModule[]>();
  for (const module of modules) {
    const key = JSON.stringify(module.library);
    libraries.set(key, [...(libraries.get(key) ?? []), module]);
  }
  const lines = [...libraries.values()].map((group) => jsonText({ ...group[0].library, modules: group.map(toJson) }));
  return `{"libraries":[\n${lines.join(",\n")}\n]}`;
}

function toJson({ name, parameters }: LoadedModule): object {
  const list = Object.entries(parameters).flatMap(([key, value]) => (value === undefined ? [] : [{ key, value }]));
  return list.length === 0 ? { name } : { name, parameters: list };
}
