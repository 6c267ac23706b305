import { Size } from "../core/size";
import { Secret } from "../machine/secrets/secret";
import { IMesosMasters } from "../mesos/cluster";
import { MesosCredential } from "../mesos/security/mesos-credential";
import { IClusterNetwork } from "../network/cluster-network";
import { ConnectionsAttributes } from "../network/security-groups/connections";
import { MachineOptions } from "../nodes/machine-options";
import { INodes } from "../nodes/nodes";
import { JavaRuntime } from "../packages/java-runtime";
import { NativeJavaLibrary } from "../packages/native-java-library";
import { MachineAccess } from "../remote/machine-access";
import { AdoptedDaemonProps } from "../settings/adopted-settings";
import { DaemonProcessProps } from "../settings/process-props";

/** The certificate of a service. Machines create a keystore from it at each boot. Its password never leaves the machine. */
export interface KeyAndCertificate {
  /** Certificate in PEM format, followed by its intermediate certificates. It must include the names of all machines of the service. */
  readonly certificate: Secret;

  /** Private key in PEM format, without a passphrase. */
  readonly privateKey: Secret;
}

/** Properties that all frameworks have. */
export interface FrameworkProps extends FrameworkOptions {
  /** Masters that the framework registers with. */
  readonly masters: IMesosMasters;
}

/** Options that Marathon and Metronome have in common. */
export interface FrameworkOptions extends MachineOptions, DaemonProcessProps, AdoptedDaemonProps {
  /**
   * Whether to hide the variables of tasks from the framework's log and from Traefik. `secretEnv` requires this, and `allowedSecrets`
   * implies it. It grants no access to secrets. Set it to false if a `template` of Traefik reads variables.
   *
   * If variables are hidden, the log cuts off each message at its first variable.
   * A debug level then applies only to the framework's own loggers.
   *
   * @default true
   */
  readonly readyForSecrets?: boolean;

  /**
   * Machines to run on, with one instance on each. Other components can share them. Set options such as `instanceType` on these nodes, not here.
   *
   * @default - the machines of the masters; dedicated machines if `size` is set or the masters are imported
   */
  readonly nodes?: INodes;

  /**
   * Network of dedicated machines.
   *
   * @default - the network of the masters
   */
  readonly network?: IClusterNetwork;

  /**
   * Number of dedicated machines, with one instance on each. One instance leads, and the others are on standby.
   *
   * @default - no dedicated machines; 1 if the masters are imported
   */
  readonly size?: number;

  /**
   * Prefix for the host names of dedicated machines: `marathon` results in marathon-1, marathon-2, and so on.
   *
   * @default - the construct ID in lowercase
   */
  readonly hostnamePrefix?: string;

  /**
   * Name of the systemd service and of its files, such as `marathon-batch`. An adopted service keeps its name with this. If you change it, the
   * next update stops the old service, and starts the new one.
   *
   * @default - `frameworkName`, after the prefix `marathon-` or `metronome-` unless it starts with that word
   */
  readonly serviceName?: string;

  /**
   * The native Mesos library with Java bindings, through which the framework connects to the masters (`MESOS_NATIVE_JAVA_LIBRARY`).
   *
   * @default - the library in the masters' packages if it has Java bindings, otherwise the library in the DC/OS installer, which runs only on amd64
   */
  readonly nativeJavaLibrary?: NativeJavaLibrary;

  /**
   * Java runtime.
   *
   * @default - `JavaRuntime.distribution(8)`; on systems without it, such as Debian 12, Java 8 from the DC/OS installer
   */
  readonly java?: JavaRuntime;

  /**
   * URL of your copy of the DC/OS installer: http, https, or s3. The installer contains the default program, libmesos, and Java. Machines verify
   * that the copy has the SHA-1 of the vendor's file, and never run it. Frameworks that share a machine must use the same URL.
   *
   * @default "https://downloads.dcos.io/dcos/testing/master/dcos_generate_config.sh"
   */
  readonly dcosInstallerUrl?: string;

  /**
   * Heap size of the JVM, reserved at start (`-Xms` and `-Xmx`), at least 64 MiB. All heaps of a machine together must fit into its memory.
   *
   * @default Size.mebibytes(512)
   */
  readonly heapSize?: Size;

  /**
   * More options of the JVM (`JAVA_OPTS`), such as `-XX:+UseG1GC`, without spaces. Set the size of the heap with `heapSize`.
   *
   * @default - none
   */
  readonly javaOpts?: string[];

  /**
   * Port of libprocess, which masters and agents connect to (`LIBPROCESS_PORT`). In a hardened cluster, only masters can.
   *
   * @default - a port that no other service of this library uses: 9090 for Marathon, 9091 for Metronome
   */
  readonly libprocessPort?: number;

  /**
   * Credential for the masters. The masters accept it automatically, unless they are imported.
   *
   * @default - none, which is an error if the masters require authentication
   */
  readonly authentication?: MesosCredential;

  /**
   * IPv4 networks that can access the API and the web UI.
   *
   * @default - none
   */
  readonly operatorCidrs?: string[];

  /**
   * ID of an existing security group. The library adds the rules that the cluster needs. Rules for other outbound traffic are up to you.
   *
   * @default - a new group
   */
  readonly securityGroupId?: string;
}

/** Attributes of an existing framework. */
export interface FrameworkAttributes extends ConnectionsAttributes {
  /** Masters that the framework is registered with. */
  readonly masters: IMesosMasters;

  /** Host names or addresses of the instances. */
  readonly hosts: string[];

  /**
   * Whether the API uses TLS.
   *
   * @default false
   */
  readonly https?: boolean;

  /**
   * How Terraform connects to the machines of the service. A healthy one deploys applications and jobs. Requires `deploymentTarget` or `version`.
   *
   * @default - none; this app cannot deploy to the service
   */
  readonly access?: MachineAccess;

  /**
   * The text `deployment_target` in the output of a service that this library created. It names the machine, the version, and the files with
   * which the machine reaches the API, and contains no secrets. It stays valid when you replace the instance. Copy it again when it changes.
   *
   * @default - none
   */
  readonly deploymentTarget?: string;

  /**
   * Version of a service that this library did not create, such as `1.11.24`. Excludes `deploymentTarget`. Deployments then run over SSH on the
   * first of `hosts`, which needs `/usr/bin/python3`, and send no credentials to the API.
   *
   * @default - the version in `deploymentTarget`
   */
  readonly version?: string;

  /**
   * Network of the instances.
   *
   * @default - the network of the masters, if known
   */
  readonly network?: IClusterNetwork;
}
