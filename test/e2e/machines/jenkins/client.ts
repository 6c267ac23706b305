import { shellQuote } from "../../../../lib/machine/files/formats";
import { eventually } from "../../../support/eventually";
import { Machine } from "../../../support/machine";
import { DOMAIN } from "../security/closed-cluster";
import { PASSWORD } from "./stack";

const CURL = `curl -fsS -m 120 -u admin:${PASSWORD.value} -b /run/cookies -c /run/cookies`;

/** The administrator of a real Jenkins. A build is a path such as `/job/hello/1`. */
export class JenkinsClient {
  private readonly curl: string;
  private readonly url: string;

  public constructor(
    public readonly machine: Machine,
    hasTls: boolean,
  ) {
    this.curl = hasTls ? `${CURL} --cacert /etc/mesos/tls/jenkins/authority.pem` : CURL;
    this.url = hasTls ? `https://jenkins-1.${DOMAIN}:8080` : "http://127.0.0.1:8080";
  }

  public async start(job: string): Promise<string> {
    const { nextBuildNumber } = await eventually(600, () => this.read(`/job/${job}`));
    await this.post(`/job/${job}/build`, "delay=0sec");
    return `/job/${job}/${nextBuildNumber}`;
  }

  /** Waits for the end of a build. */
  public result(build: string): Promise<string> {
    return eventually(600, async () => {
      const { building, result } = await this.read(build);
      expect(building).toBe(false);
      return result;
    });
  }

  public log(build: string): Promise<string> {
    return this.machine.run(`${this.curl} ${this.url}${build}/consoleText`);
  }

  public async read(path: string) {
    return JSON.parse(await this.machine.run(`${this.curl} ${this.url}${path}/api/json`));
  }

  /** Returns what a script prints in the script console. */
  public script(groovy: string): Promise<string> {
    return this.post("/scriptText", `script=${groovy}`);
  }

  private async post(path: string, field: string): Promise<string> {
    const { crumb } = await this.read("/crumbIssuer");
    return this.machine.run(`${this.curl} -H 'Jenkins-Crumb: ${crumb}' --data-urlencode ${shellQuote(field)} ${this.url}${path}`);
  }
}
