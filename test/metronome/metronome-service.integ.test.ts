import { MetronomeLogLevel } from "../../lib";
import { describeUnless } from "../support/describe-unless";
import { missingSystemdReader, readBySystemd, sourcedByBash } from "../support/formats/environment-file";
import { missingSystemdAnalyze, unitComplaints } from "../support/formats/systemd-analyze";
import { pythonPath } from "../support/programs/pythons";
import { output } from "../support/tools";
import { environment, LOGBACK, machine, secret, tls, unit } from "./metronome-service.fixtures";

describeUnless(missingSystemdReader, "variables with special characters", () => {
  test("have the same value in systemd and bash", () => {
    const mesosRole = "we\"ird$HOME`id`\\n'#%n";
    const text = environment(machine({ options: { mesosRole } }));
    expect(readBySystemd(text)).toEqual(sourcedByBash(text));
    expect(readBySystemd(text).METRONOME_MESOS_ROLE).toBe(mesosRole);
  });
});

describeUnless(missingSystemdAnalyze, "the units of a Metronome", () => {
  test("are valid", () => {
    const { files } = machine({ tls, authentication: { principal: "metronome", secret } });
    const units = files.filter(({ path }) => /systemd\/system\/.*(metronome|secrets)/.test(path));
    expect(units.map(({ path }) => path)).toEqual(
      expect.arrayContaining([unit, unit.replace("metronome.", "metronome-keystore.")]),
    );
    expect(unitComplaints(units)).toBe("");
  });
});

describe("logback.xml", () => {
  const READ = `
import json, sys, xml.etree.ElementTree as tree
root = tree.fromstring(sys.stdin.buffer.read())
json.dump({
  "appenders": [[a.get("class"), a.find("encoder/pattern").text] for a in root.findall("appender")],
  "levels": {l.get("name"): l.get("level") for l in root.findall("logger")},
  "root": [root.find("root").get("level"), root.find("root/appender-ref").get("ref") == root.find("appender").get("name")],
}, sys.stdout)`;
  // test/marathon/logged-variables.integ.test.ts covers the patterns that hide variables.
  const logback = (props: object = {}) =>
    JSON.parse(
      output(pythonPath(), ["-c", READ], { input: machine({ readyForSecrets: false, ...props }).file(LOGBACK).content }),
    ) as object;

  test("logs to the journal with 20 lines of a stack trace", () => {
    expect(logback()).toEqual({
      appenders: [["ch.qos.logback.core.ConsoleAppender", "%level %logger{15} - %message%n%xException{20}"]],
      levels: {
        akka: "INFO",
        dcos: "INFO",
        mesosphere: "INFO",
        "mesosphere.marathon.core.task.jobs": "WARN",
        "mesosphere.marathon.core.task.termination": "WARN",
        play: "INFO",
      },
      root: ["WARN", true],
    });
  });

  test("contains the configured pattern and level", () => {
    const pattern = `<%d> %-5level & "%msg" ]]> \${HOSTNAME} %n`;
    expect(logback({ logback: { pattern, level: MetronomeLogLevel.DEBUG } })).toEqual({
      appenders: [["ch.qos.logback.core.ConsoleAppender", pattern]],
      levels: { akka: "INFO", dcos: "DEBUG", mesosphere: "DEBUG", play: "INFO" },
      root: ["WARN", true],
    });
  });
});
