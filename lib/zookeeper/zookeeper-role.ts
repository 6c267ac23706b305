import gte from "semver/functions/gte";
import { ELECTION_PORT, QUORUM_PORT, quorumOf } from "../contracts/voters/members";
import { GENERATED, javaProperties, systemdArgument, systemdUnit } from "../machine/files/formats";
import { combineFragments, MachineFragment, MachineRole } from "../machine/machine-fragment";
import { OperatingSystem } from "../machine/operating-system";
import { MachineFacts } from "../machine/placeholders";
import { secretFile } from "../machine/secrets/secret-files";
import { sandbox } from "../machine/services/sandbox";
import { CONFIGURATION_DIRECTORY } from "../packages/zookeeper-packages";
import {
  checkStaysSecure,
  HostSettings,
  keptDirectory,
  keptOn,
  withKept,
  withKeptFlags,
  withKeptOptions,
} from "../settings/kept-settings";
import { processFragment } from "../settings/pass-through";
import { firstSnapshot } from "./first-snapshot";
import { electionKeepAlive } from "./idle-elections";
import { leaderRetrySettings } from "./leader-retries";
import { JAAS_FILE, jaasFile, quorumAuthenticationSettings } from "./quorum-authentication";
import { DEFAULT_DATA_DIR, ZooKeeperMember, ZooKeeperModel } from "./zookeeper-model";

const LOG_DIRECTORY = "/var/log/zookeeper";
const USER = "zookeeper";

/** One member of an ensemble. */
export function zooKeeperRole(name: string, os: OperatingSystem, model: ZooKeeperModel, hasVolume = true): MachineRole {
  const logins = quorumAuthenticationSettings(model.quorumAuthentication).map(([key, value]) => ({ name: key, value }));
  checkStaysSecure(name, model.kept, logins);
  return {
    name,
    configure: (machine) => {
      const host = keptOn(model.kept, machine.hostname);
      const role = combineFragments(
        configure(os, { ...model, dataDir: keptDirectory(host, "dataDir") ?? model.dataDir }, machine, host, hasVolume),
        electionKeepAlive(os, model).fragment,
        processFragment("zookeeper", model.process),
      );
      const secrets = host.secretJavaOpts.map((secret, index) => [optionVariable(index), [secret]]);
      return withKept(name, "zookeeper", host, role, Object.fromEntries(secrets));
    },
  };
}

/** The variable with a secret option of Java, because all users can read the unit. */
function optionVariable(index: number): string {
  return `SECRET_JAVA_OPTION_${index}`;
}

function configure(
  os: OperatingSystem,
  model: ZooKeeperModel,
  machine: MachineFacts,
  host: HostSettings,
  hasVolume: boolean,
): MachineFragment {
  const { user = USER } = host;

  const config = { path: `${CONFIGURATION_DIRECTORY}/zoo.cfg`, content: zooCfg(os, model, host) };
  const secretLines = Object.entries(host.secretFlags).flatMap(([key, secret]) => [
    `${key}=`,
    { secret: secret._reference },
    "\n",
  ]);

  const member = model.members.find(({ hostname }) => hostname === machine.hostname) as ZooKeeperMember;
  const { voters, leaving, dataDir } = model;
  const { hasLogback = false, ...software } = model.installed;
  return {
    ...software,
    users: host.user === undefined ? [{ name: USER, home: DEFAULT_DATA_DIR }] : [],
    directories: [
      { path: CONFIGURATION_DIRECTORY, mode: "0755", owner: "root", purge: true },
      { path: LOG_DIRECTORY, mode: "0750", owner: user },
    ],
    files: [
      ...(secretLines.length === 0 ? [config] : []),
      { path: `${CONFIGURATION_DIRECTORY}/myid`, content: `${member.myId}\n` },
      hasLogback
        ? { path: `${CONFIGURATION_DIRECTORY}/logback.xml`, content: LOGBACK }
        : { path: `${CONFIGURATION_DIRECTORY}/log4j.properties`, content: LOG4J },
      ...firstSnapshot(model, host).files,
    ],
    secretFiles: [
      ...(model.quorumAuthentication === undefined ? [] : [jaasFile(model.quorumAuthentication, user)]),
      ...(secretLines.length === 0 ? [] : [secretFile("zookeeper", user, config.path, [config.content, ...secretLines])]),
    ],
    units: [{ name: "zookeeper.service", content: unit(os, model, host) }],
    services: [{ name: "zookeeper", state: "started" }],
    volumes: [
      {
        name: "zookeeper",
        mountPoint: dataDir,
        mode: "0750",
        owner: user,
        before: "zookeeper",
        // The default directory can contain a workDir, which could not move without losing its data.
        ...(dataDir === DEFAULT_DATA_DIR ? {} : { refusesNesting: true }),
      },
    ],
    ports: [
      { port: model.clientPort, what: "ZooKeeper clients" },
      { port: QUORUM_PORT, what: "ZooKeeper quorum", fixed: true },
      { port: ELECTION_PORT, what: "ZooKeeper leader election", fixed: true },
    ],
    heaps: [{ what: "ZooKeeper", size: model.heapSize }],
    health: [
      {
        kind: "zookeeper",
        service: "zookeeper",
        host: machine.privateIp,
        others: model.members.filter((other) => other !== member).map(({ fqdn }) => fqdn),
        members: memberIds(voters),
        ...(leaving.length === 0 ? {} : { leaving: leaving.map(({ fqdn }) => fqdn) }),
        port: model.clientPort,
        // Until all members have the new configuration, some still count the votes of leaving members.
        quorum: quorumOf(voters.length) + leaving.length,
        words: model.hasOldMembers === true ? ["srvr"] : model.fourLetterWords,
        ...(hasVolume || dataDir === DEFAULT_DATA_DIR ? {} : { dataDir }),
      },
    ],
  };
}

/** Identifies members by host name and ID: a member with a new ID is a new member. */
export function memberIds(members: readonly ZooKeeperMember[]): string[] {
  return members.map(({ hostname, myId }) => `${hostname} ${myId}`);
}

/** Returns the configuration file of one member. */
function zooCfg(os: OperatingSystem, model: ZooKeeperModel, host: HostSettings): string {
  const lines: ReadonlyArray<readonly [string, string | number | boolean]> = [
    ["dataDir", model.dataDir],
    ["clientPort", model.clientPort],
    ...model.settings,
    // The admin server would occupy port 8080. ZooKeeper before 3.5 ignores this key.
    ["admin.enableServer", false],
    // ZooKeeper before 3.4.10 answers all commands and ignores this key.
    ["4lw.commands.whitelist", model.fourLetterWords.includes("*") ? "*" : model.fourLetterWords.join(", ")],
    ...electionKeepAlive(os, model).settings,
    ...leaderRetrySettings(os, model),
    ...quorumAuthenticationSettings(model.quorumAuthentication),
    ...model.members.map(({ fqdn, myId }) => [`server.${myId}`, `${fqdn}:${QUORUM_PORT}:${ELECTION_PORT}`] as const),
    ...weights(model),
    ...model.extraConfig,
  ];
  const all = withKeptFlags(
    host,
    lines.map(([name, value]) => ({ name, value })),
  );
  return javaProperties(all.map(({ name, value }) => [name, value]));
}

/** Leaving members get no weight. They follow and are never elected, and still acknowledge writes to members that count them. */
function weights({ members, leaving }: ZooKeeperModel): Array<readonly [string, string | number]> {
  return leaving.length === 0
    ? []
    : [["group.1", members.map(({ myId }) => myId).join(":")], ...leaving.map(({ myId }) => [`weight.${myId}`, 0] as const)];
}

function unit(os: OperatingSystem, model: ZooKeeperModel, host: HostSettings): string {
  const { dataDir, heapSize, installed, javaOpts, quorumAuthentication } = model;
  const heap = heapSize.toJvm();
  const options = [
    `-Xms${heap}`,
    `-Xmx${heap}`,
    // Exit when out of memory so that systemd restarts the server. A hung server would keep its vote.
    // Java 7 lacks the direct option.
    os._facts.javaVersions.includes(7) ? "-XX:OnOutOfMemoryError=kill -9 %p" : "-XX:+ExitOnOutOfMemoryError",
    ...(quorumAuthentication === undefined ? [] : [`-Djava.security.auth.login.config=${JAAS_FILE}`]),
    // ZooKeeper 3.9 turns FIPS mode on, and since 3.9.4 that mode refuses DIGEST-MD5. Distributions can backport the check.
    ...(quorumAuthentication !== undefined && gte(installed.version, "3.9.0") ? ["-Dzookeeper.fips-mode=false"] : []),
    ...javaOpts,
  ];

  const java = [
    "/usr/bin/java",
    ...withKeptOptions(host, options).map(systemdArgument),
    ...host.secretJavaOpts.map((_, index) => `\${${optionVariable(index)}}`),
    `-cp ${installed.classPath.join(":")}`,
    "org.apache.zookeeper.server.quorum.QuorumPeerMain",
    `${CONFIGURATION_DIRECTORY}/zoo.cfg`,
  ];

  return systemdUnit({
    Unit: {
      Description: "Apache ZooKeeper",
      Documentation: "https://zookeeper.apache.org/doc/current/zookeeperAdmin.html",
      After: "network-online.target",
      Wants: "network-online.target",
    },
    Service: {
      ...(host.user === undefined ? { User: USER, Group: USER } : { User: host.user }),
      WorkingDirectory: dataDir,
      // ZooKeeper reads its ID from the data directory, and the volume can be new.
      ExecStartPre: [
        `/usr/bin/install -m 0644 ${CONFIGURATION_DIRECTORY}/myid ${dataDir}/myid`,
        ...electionKeepAlive(os, model).execStartPre,
        ...firstSnapshot(model, host).execStartPre,
      ],
      ExecStart: java.join(" "),
      // The JVM's exit status after SIGTERM.
      SuccessExitStatus: 143,
      Restart: "always",
      RestartSec: 5,
      LimitNOFILE: 16_384,
      ...(host.user === undefined ? sandbox(os) : {}),
    },
    Install: { WantedBy: "multi-user.target" },
  });
}

/** Writes everything to rotating files, and warnings also to the journal. */
const LOG4J = `# ${GENERATED}
log4j.rootLogger=INFO, ROLLINGFILE, CONSOLE
log4j.appender.ROLLINGFILE=org.apache.log4j.RollingFileAppender
log4j.appender.ROLLINGFILE.File=${LOG_DIRECTORY}/zookeeper.log
log4j.appender.ROLLINGFILE.MaxFileSize=10MB
log4j.appender.ROLLINGFILE.MaxBackupIndex=10
log4j.appender.ROLLINGFILE.layout=org.apache.log4j.PatternLayout
log4j.appender.ROLLINGFILE.layout.ConversionPattern=%d{ISO8601} [myid:%X{myid}] - %-5p [%t:%C{1}@%L] - %m%n
log4j.appender.CONSOLE=org.apache.log4j.ConsoleAppender
log4j.appender.CONSOLE.Threshold=WARN
log4j.appender.CONSOLE.layout=org.apache.log4j.PatternLayout
log4j.appender.CONSOLE.layout.ConversionPattern=[myid:%X{myid}] - %-5p [%t:%C{1}@%L] - %m%n
`;

/** The same for Logback, which otherwise writes every debug message to the journal. */
const LOGBACK = `<!-- ${GENERATED} -->
<configuration>
  <appender name="FILE" class="ch.qos.logback.core.rolling.RollingFileAppender">
    <file>${LOG_DIRECTORY}/zookeeper.log</file>
    <rollingPolicy class="ch.qos.logback.core.rolling.FixedWindowRollingPolicy">
      <fileNamePattern>${LOG_DIRECTORY}/zookeeper.log.%i</fileNamePattern>
      <maxIndex>10</maxIndex>
    </rollingPolicy>
    <triggeringPolicy class="ch.qos.logback.core.rolling.SizeBasedTriggeringPolicy"><maxFileSize>10MB</maxFileSize></triggeringPolicy>
    <encoder><pattern>%d{ISO8601} [myid:%X{myid}] - %-5p [%t:%C{1}@%L] - %m%n</pattern></encoder>
  </appender>
  <appender name="CONSOLE" class="ch.qos.logback.core.ConsoleAppender">
    <filter class="ch.qos.logback.classic.filter.ThresholdFilter"><level>WARN</level></filter>
    <encoder><pattern>[myid:%X{myid}] - %-5p [%t:%C{1}@%L] - %m%n</pattern></encoder>
  </appender>
  <root level="INFO"><appender-ref ref="FILE"/><appender-ref ref="CONSOLE"/></root>
</configuration>
`;
