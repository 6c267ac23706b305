import { frameworkUnit } from "../frameworks/framework-role";
import { registrationOf } from "../frameworks/registration";
import { HealthCheck, httpHealthCheck } from "../machine/health-check";
import { combineFragments, MachineFragment, MachineRole } from "../machine/machine-fragment";
import { OperatingSystem } from "../machine/operating-system";
import { MachineFacts } from "../machine/placeholders";
import { serviceDropIn, setupUnit } from "../machine/services/setup-unit";
import { libprocessCertificate } from "../mesos/security/libprocess-tls";
import { FORK_PROCESSES } from "../packages/java-launch";
import { schedulerEnvironment, STATE_DIRECTORY } from "./scheduler-environment";
import { SchedulerModel } from "./scheduler-model";

/** Returns what a user's scheduler adds to the machines that run an instance. */
export function schedulerRole(name: string, os: OperatingSystem, model: SchedulerModel, script: string): MachineRole {
  return {
    name,
    configure: (machine) => (model.fqdns.includes(machine.fqdn) ? configure(name, os, model, script, machine) : {}),
  };
}

function configure(
  name: string,
  os: OperatingSystem,
  model: SchedulerModel,
  script: string,
  machine: MachineFacts,
): MachineFragment {
  const { service, frameworkName, program, port, libprocessPort, cluster } = model;
  const directory = `/opt/${service}`;
  const start = `/usr/local/sbin/start-${service}`;

  const { environmentFiles, fragment } = schedulerEnvironment(name, model, machine);
  const certificate = libprocessCertificate(
    { operatingSystem: os, libprocessTls: cluster.libprocessTls },
    service,
    service,
    machine,
  );

  const unit = frameworkUnit(os, {
    description: `Mesos framework ${frameworkName}`,
    documentation: "https://mesos.apache.org/documentation/latest/app-framework-development-guide/",
    user: service,
    environmentFiles,
    workingDirectory: directory,
    execStart: start,
  });

  return combineFragments(
    program?._installIn(directory) ?? {},
    fragment,
    certificate,
    stateOwner(os, model),
    javaOptions(model),
    {
      packages: model.packages?.map((each) => ({ name: each })),
      users: [{ name: service, home: "/nonexistent" }],
      directories: [{ path: directory, mode: "0755", owner: "root" }],
      files: [{ path: start, mode: "0755", content: script }],
      units: [{ name: `${service}.service`, content: unit }],
      services: [{ name: service, state: "started" }],
      // A new name runs a new mount unit, which passes the files to the new user.
      volumes: model.dataVolume && [
        { name: service, mountPoint: STATE_DIRECTORY, mode: "0700", owner: service, before: service },
      ],
      ports: Object.entries({ port, libprocessPort }).flatMap(([property, value]) =>
        value === undefined ? [] : { port: value, what: `${property} of the framework ${frameworkName}` },
      ),
      health: [
        {
          ...healthCheck(model, machine),
          registration: cluster.isOnMasters
            ? registrationOf(model.role, model.authentication, cluster.masterUrls?.[0])
            : undefined,
        },
      ],
    },
  );
}

/** For a scheduler with the distribution's Java. Java 8 ignores the variable, and the user's `environment` overrides it. */
function javaOptions({ service, packages = [] }: SchedulerModel): MachineFragment {
  const dropIn = serviceDropIn(service, "java", { Service: { Environment: `JDK_JAVA_OPTIONS=${FORK_PROCESSES}` } });
  const hasJava = packages.some((name) => /openjdk|^default-(jre|jdk)/.test(name));
  return hasJava ? { dropIns: [dropIn] } : {};
}

/** Existing hosts have no mount unit that passes the state of a renamed framework to its new user. */
function stateOwner(os: OperatingSystem, { service, dataVolume, cluster }: SchedulerModel): MachineFragment {
  if (dataVolume === undefined || !cluster.isOnExistingHosts) {
    return {};
  }
  return setupUnit(os, service, {
    unit: `state-of-${service}`,
    dropIn: "state",
    description: `Owner of ${STATE_DIRECTORY}`,
    // The slash follows a link to a different disk. Links inside the directory are not followed.
    execStart: [`/bin/chown -R ${service}:${service} ${STATE_DIRECTORY}/`],
    capabilities: ["CAP_CHOWN", "CAP_DAC_READ_SEARCH"],
  });
}

function healthCheck({ service, scheme, port, healthCheckPath: path }: SchedulerModel, machine: MachineFacts): HealthCheck {
  if (port === undefined) {
    return { kind: "process", service };
  }
  return path === undefined
    ? { kind: "port", service, host: machine.privateIp, port }
    : httpHealthCheck(service, machine, { scheme, port, path });
}
