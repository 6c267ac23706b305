import { MarathonServiceProps, Secret } from "../../lib";
import { warnings } from "../support/cluster";
import { archive, cluster, variablesOf, withMarathon } from "./marathons";

const secret = Secret.fromParameter("/marathon/secret");
const httpCredentials = { user: "admin", password: secret };

/** The system properties of the JVM, the Logback file that they name, and the warnings. With `readyForSecrets`, every Marathon has such a file. */
function jvmOf(props: Partial<MarathonServiceProps>) {
  const made = withMarathon({ readyForSecrets: false, ...props });
  const machine = cluster(made).machine("master-1");
  const { JAVA_OPTS: options } = variablesOf(machine.file("/etc/default/marathon").content);
  const properties = Object.fromEntries([...options.matchAll(/-D(\S+)=(\S+)/g)].map(([, name, value]) => [name, value]));
  const file: string | undefined = properties["logback.configurationFile"];
  return { properties, file, logback: machine.files.find(({ path }) => path === file)?.content, warnings: warnings(made.stack) };
}

describe("the message with all options", () => {
  test.each<[string, Partial<MarathonServiceProps>]>([
    ["a password", { httpCredentials }],
    ["a key store", { tls: { certificate: secret, privateKey: secret } }],
    ["a URL of Sentry", { sentry: secret }],
    ["a password in version 1.9", { httpCredentials, packages: archive("1.9.136") }],
  ])("is not logged with %s", (_, props) => {
    expect(jvmOf(props).logback).toContain('<logger name="mesosphere.marathon.MarathonApp" level="WARN" />');
  });

  test.each<[string, Partial<MarathonServiceProps>]>([
    ["without secrets", {}],
    ["in versions that omit the password", { httpCredentials, packages: archive("1.9.109") }],
  ])("is logged %s", (_, props) => {
    expect(jvmOf(props).file).toBeUndefined();
  });

  test("causes a warning if the user has a Logback file", () => {
    const jvm = jvmOf({ httpCredentials, javaOpts: ["-Dlogback.configurationFile=/etc/own.xml"] });
    expect(jvm.file).toBe("/etc/own.xml");
    expect(jvm.warnings).toContainEqual(expect.stringContaining("set the logger mesosphere.marathon.MarathonApp to WARN"));
  });
});

test("Scala's pool has several threads on one processor, unless the user decides otherwise", () => {
  const [min, max] = ["min", "max"].map((limit) => `scala.concurrent.context.${limit}Threads`);
  expect(jvmOf({}).properties).toEqual({ [min]: "5", [max]: "64" });
  expect(jvmOf({ javaOpts: [`-D${max}=8`] }).properties).toEqual({ [min]: "5", [max]: "8" });
});
