import { existsSync, writeFileSync } from "fs";
import { join } from "path";
import { TerraformStack } from "cdktf";
import { SynthesizedCluster, SynthesizedMachine } from "../../lib";
import { EXCEPTION_WITHOUT_VARIABLES, withoutVariables } from "../../lib/frameworks/log-secrets";
import { withMetronome } from "../metronome/metronomes";
import { describeUnless } from "../support/describe-unless";
import { inFolder, missingTools, output } from "../support/tools";
import { withMarathon } from "./marathons";

const JARS = ["logback-classic", "logback-core", "slf4j-api"].map((name) => `/usr/share/java/${name}.jar`);

/** Definitions print like case classes of Scala, and launches in the text format of Protobuf. */
const LOGGER = String.raw`
import org.slf4j.*;
public class Log {
  public static void main(String[] args) {
    Logger logger = LoggerFactory.getLogger("mesosphere.marathon.Any");
    logger.info("Synced /web: Map(A -> EnvVarString(hunter2)\nhunter2)), more");
    logger.info("Operations on 1:\ncommand {\n  environment {\n    variables {\n      name: \"A\"\n      value: \"hunter2\"\n");
    logger.info("Sent {\"id\":\"/web\",\"env\":{\"A\":\"hunter2\"}}");
    logger.error("Failed", new Error("outer", new Error("Job(EnvVarValue(hunter2))")));
    logger.debug("Scale EnvVarString(hunter2)");
    LoggerFactory.getLogger("org.eclipse.jetty.io").debug("filled <<<hunter2>>>");
    LoggerFactory.getLogger("mesosphere.marathon.core.task.jobs.impl.OverdueInstancesActor$Support").info("Killing overdue");
    logger.warn("Last message");
    ((ch.qos.logback.classic.LoggerContext) LoggerFactory.getILoggerFactory()).stop();
  }
}`;

const props = { allowedSecrets: { parameterPaths: ["/apps"] } };
const machineOf = ({ stack }: { stack: TerraformStack }) => SynthesizedCluster.fromStack(stack).machines[0];

describeUnless([...missingTools("java"), ...JARS.filter((jar) => !existsSync(jar))], "the real Logback", () => {
  test.each([
    ["marathon", { options: { loggingLevel: "debug" } }, withMarathon, ["Scale (variables hidden)", "Killing overdue"]],
    ["metronome", {}, withMetronome, []],
    [
      "metronome",
      { logback: { level: "DEBUG", pattern: "%n%red(%m)" } },
      withMetronome,
      ["Scale (variables hidden)", "Killing overdue"],
    ],
  ])("cuts the messages and exceptions of %s with %j at their first variable", (service, more, create, verbose) => {
    const { content } = machineOf(create({ ...props, ...(more as object) })).file(`/etc/${service}/logback.xml`);
    const log = inFolder((cwd) => {
      writeFileSync(join(cwd, "logback.xml"), content);
      writeFileSync(join(cwd, "Log.java"), LOGGER);
      return output("java", ["-cp", JARS.join(":"), "-Dlogback.configurationFile=logback.xml", "Log.java"], { cwd });
    });
    expect(log).not.toMatch(/hunter2|nopex|PARSER_ERROR/);
    expect(log.match(/(A -> | {2}|"\/web",|Job\(|Scale )\(variables hidden\)|outer|Killing overdue|Last message/g)).toEqual([
      ...["A -> (variables hidden)", "  (variables hidden)", '"/web",(variables hidden)', "outer", "Job((variables hidden)"],
      ...verbose,
      "Last message",
    ]);
  });
});

test.each([
  ["udp", "<host>10.20.0.9</host><port>5000</port>"],
  ["tcp", "<destination>10.20.0.9:5000</destination>\n"],
  ["ssl", "<destination>10.20.0.9:5000</destination><ssl />"],
])(
  "with secrets, the Logback file replaces Marathon's options for debugging and for Logstash over %s",
  (protocol, destination) => {
    const given: object = { logstash: { host: "10.20.0.9", port: 5000, protocol }, options: { loggingLevel: "trace" } };
    const options = (machine: SynthesizedMachine) => machine.file("/etc/default/marathon").content.match(/MARATHON_LOG\w+/g);
    const machine = machineOf(withMarathon({ ...given, ...props }));
    expect([options(machineOf(withMarathon({ ...given, readyForSecrets: false }))), options(machine)]).toEqual([
      ["MARATHON_LOGGING_LEVEL", "MARATHON_LOGSTASH"],
      null,
    ]);
    const { content } = machine.file("/etc/marathon/logback.xml");
    expect(content).toContain(destination);
    expect(content).toContain('<appender-ref ref="logstash" />');
    expect(JSON.parse(/<pattern>(\{.*)<\/pattern>/.exec(content)?.[1] ?? "")).toEqual({
      message: withoutVariables("%message"),
      stack_trace: EXCEPTION_WITHOUT_VARIABLES,
    });
  },
);
