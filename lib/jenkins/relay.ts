import { groovyProgram } from "../bundler/program";
import { jsonText } from "../machine/files/reference-escapes";
import { MachineFile } from "../machine/machine-fragment";
import { certificateFiles } from "../mesos/security/certificate-fragments";
import { CONFIGURATION, MESOS_SECRET_FILE } from "./controller/paths";
import type { JenkinsModel } from "./jenkins-model";

/** Port of the relay on the controller's loopback interface. */
export const RELAY_PORT = 5049;

export const RELAY_URL = `http://127.0.0.1:${RELAY_PORT}`;

/** By default, the plugin gives up for good after five attempts, which is shorter than some elections. */
export const ENDLESS_RETRIES = "-Dusi.jenkins.connection-retries=2147483647";

/** Returns the start script that stands between plugin 2.0 and the masters. It follows the leader, and adds TLS and the credentials. */
export function relayScript(): string {
  const parts = ["masters", "http", "calls", "relay", "image-relay", "tls-relay", "build-agents", "register"];
  return groovyProgram(...parts.map((part) => `installed/jenkins/${part}.groovy`));
}

/** Returns the file that the relay reads. */
export function relaySettings({ cloud, authentication, endpoint, tls }: JenkinsModel, hasTls: boolean): MachineFile {
  const { authority, certificate, key } = certificateFiles("jenkins");
  const settings = {
    port: RELAY_PORT,
    zkUrl: cloud.masters.zkUrl,
    ...(authentication === undefined ? {} : { principal: authentication.principal, secretFile: MESOS_SECRET_FILE }),
    ...(hasTls ? { tls: { authority, certificate, key } } : {}),
    ...(tls === undefined ? {} : { server: { url: endpoint, certificate: tls.certificate } }),
  };
  return { path: `${CONFIGURATION}/relay.json`, content: `${jsonText(settings, 2)}\n` };
}
