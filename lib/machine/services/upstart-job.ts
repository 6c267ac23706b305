import { TOKEN } from "../../core/tokens";
import { GENERATED, shellQuote } from "../files/formats";

/** Settings of `sandbox()` that upstart lacks. Synthesis warns about them. */
export const MISSING_SANDBOX = ["CapabilityBoundingSet", "PrivateDevices", "PrivateTmp", "ProtectHome", "ProtectSystem"];

/** The settings and values that jobs support. All others are an error. */
const COMMON = [
  `(${MISSING_SANDBOX.join("|")})=.*`,
  "(Description|Environment|EnvironmentFile|ExecStart|ExecStartPre|User|Group|UMask)=.+",
  "WorkingDirectory=/[^%]*",
  "Limit(NOFILE|MEMLOCK)=\\d+",
  "Requires=[\\w-]+\\.service",
  "WantedBy=multi-user.target",
  // Jobs start after the boot scripts, which wait for the network.
  "(After|Wants)=network-online.target",
  // These change only logs and reports. upstart does not manage cgroups.
  "(Documentation|SuccessExitStatus|SyslogIdentifier|Delegate)=.*",
];
const DAEMON = ["Restart=always", "RestartSec=\\d+", "KillMode=process", "ExecStopPost=-.+"];
const ONESHOT = ["Type=oneshot", "RemainAfterExit=yes", "ConditionPathExists=!?/[\\w./-]+"];

/** Empty while a job prepares its daemon. Afterwards it has the start time and the process ID, for upstart-systemctl.sh. */
const STARTED = '"/run/$UPSTART_JOB.started"';

type Reject = (setting: string) => never;

/**
 * Translates the settings of a systemd service to a job for upstart 1.12.
 *
 * @param settings the lines of the unit and its drop-ins, such as `User=zookeeper`
 * @param reject throws the error for a setting without a translation
 */
export function upstartJob(settings: readonly string[], reject: Reject): string {
  const isOneshot = settings.includes("Type=oneshot");
  const supported = new RegExp(`^(${[...COMMON, ...(isOneshot ? ONESHOT : DAEMON)].join("|")})$`);
  settings.filter((setting) => !supported.test(setting)).forEach(reject);
  if (isOneshot && !settings.includes("RemainAfterExit=yes")) {
    reject("RemainAfterExit=no");
  }

  const all = (key: string) => settings.filter((line) => line.startsWith(`${key}=`)).map((line) => line.slice(key.length + 1));
  const last = (key: string) => all(key).slice(-1);
  const owner = [...last("User"), ...last("Group")].join(":");
  const commands = (key: string) => all(key).map((command) => shellCommand(command, owner, () => reject(`${key}=${command}`)));

  const environment = [
    ...last("WorkingDirectory").map((path) => `cd ${shellQuote(path)}`),
    ...last("User").map((user) => `export USER=${shellQuote(user)} LOGNAME=${shellQuote(user)}`),
    ...all("Environment").map((text) => `export ${shellWords(text, () => reject(`Environment=${text}`)).join(" ")}`),
    ...all("EnvironmentFile").map((path) =>
      path.startsWith("/") ? `set -a; . ${shellQuote(path)}; set +a` : reject(`EnvironmentFile=${path}`),
    ),
  ];

  const preparation = [
    ...all("Requires").flatMap((unit) => startRequired(unit.replace(/\.service$/, ""))),
    ...all("ConditionPathExists").map((path) => `[ ${path.replace(/^!?/, "$& -e ").trim()} ] || exit 0`),
    ...environment,
    ...commands("ExecStartPre"),
  ];

  // A failure in post-stop would end the respawns.
  const afterExit = all("ExecStopPost")
    .map((command) => shellCommand(command.slice(1), owner, () => reject(`ExecStopPost=${command}`)))
    .flatMap((command) => ["(", ...[...environment, command].map((line) => `  ${line}`), ") || true"]);

  const daemon = () => [
    ...last("Restart").flatMap(() => ["respawn", "respawn limit unlimited"]),
    "kill timeout 90",
    ...script("pre-start script", [`: > ${STARTED}`]),
    // The preparation is part of the main process, because upstart does not retry after a failure in pre-start.
    ...script("script", [
      ...preparation,
      `echo "$(/bin/cat /proc/uptime) $$" > ${STARTED}`,
      `exec ${commands("ExecStart").join()}`,
    ]),
    ...script("post-stop script", [
      ...afterExit,
      ...last("RestartSec").map((seconds) => `if initctl status "$UPSTART_JOB" | grep -q start/; then sleep ${seconds}; fi`),
      // upstart signals the process group when it stops a job, but not after a crash. Executors of Mesos have their own groups.
      ...(all("KillMode").length > 0
        ? []
        : [`if read -r _ _ group < ${STARTED}; then kill -KILL "-$group" 2> /dev/null || true; fi`]),
    ]),
  ];

  return [
    `# ${GENERATED}`,
    ...last("Description").map((text) => `description "${text.replace(/["\\]/g, "")}"`),
    ...last("WantedBy").flatMap(() => ["start on stopped rc RUNLEVEL=[2345]", "stop on runlevel [016]"]),
    ...last("UMask").map((mask) => `umask ${mask}`),
    ...["nofile", "memlock"].flatMap((name) =>
      last(`Limit${name.toUpperCase()}`).map((limit) => `limit ${name} ${limit} ${limit}`),
    ),
    // A job without a main process counts as running after its pre-start.
    ...(isOneshot ? script("pre-start script", [...preparation, ...commands("ExecStart")]) : daemon()),
    "",
  ].join("\n");
}

/** upstart runs scripts with `sh -e`. */
function script(stanza: string, lines: readonly string[]): string[] {
  return lines.length === 0 ? [] : ["", stanza, ...lines.map((line) => `  ${line}`), "end script"];
}

/** `initctl start` fails without waiting if a different job has already requested the start. */
function startRequired(job: string): string[] {
  return [
    `initctl start -q ${job} 2> /dev/null || while initctl status ${job} | grep -q 'start/[^r]'; do sleep 1; done`,
    `initctl status ${job} | grep -q start/running || { echo "${job} failed; see /var/log/upstart/${job}.log"; exit 1; }`,
  ];
}

/** Avoids the stanza `setuid`, because only root can read secret variables and start required jobs. */
function shellCommand(command: string, owner: string, reject: () => never): string {
  // Prefixes, variables, and systemd's own programs have no translation.
  if (!command.startsWith("/") || /\$(?!\()|systemd|systemctl/.test(command.replaceAll("$$", "").replace(TOKEN, ""))) {
    reject();
  }
  const [program, ...args] = shellWords(command.replaceAll("$$", "$"), reject);
  const asOwner = `/sbin/start-stop-daemon --start --pidfile /dev/null --chuid ${shellQuote(owner)} --chdir . --startas ${program} --`;
  return [owner === "" ? program : asOwner, ...args].join(" ");
}

/** Splits text like systemd, and quotes the words for a shell. Rejects specifiers and escapes. */
function shellWords(text: string, reject: () => never): string[] {
  if (/[%\\]/.test(text.replaceAll("%%", ""))) {
    reject();
  }
  const words = text.replaceAll("%%", "%").match(/("[^"]*"|'[^']*'|\S)+/g) ?? [];
  return words.map((word) => shellQuote(word.replace(/"([^"]*)"|'([^']*)'/g, "$1$2")));
}
