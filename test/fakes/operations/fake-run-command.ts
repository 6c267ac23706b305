import { gunzipSync } from "zlib";

const UPLOAD = /echo ([\w+/=]+) > (\/run\/mesos-constructs-parts\.\w+)\//;
const LAST_PART = /\{ (?:cat (\S+)\/\*; )?echo ([\w+/=]+); \}/;

/** The commands that `programs/terraform/run-command.sh` sends through Systems Manager. A long script arrives in several of them. */
export class FakeRunCommand {
  private readonly invocations: string[] = [];
  private readonly uploads = new Map<string, string>();

  /** Returns the ID of the command. */
  public async send(parameters: string, run: (script: string) => Promise<string>): Promise<string> {
    const invocation = await this.outputOf(parameters, run).then(
      (output) => `Success\n${output.slice(0, 24_000)}\nmesos-constructs-standard-error`,
      ({ message }: Error) => `Failed\n\nmesos-constructs-standard-error\n${message}\nfailed to run commands: exit status 1`,
    );
    return String(this.invocations.push(invocation) - 1);
  }

  public invocation(id: string): string {
    return this.invocations[Number(id)];
  }

  private outputOf(parameters: string, run: (script: string) => Promise<string>): Promise<string> {
    const upload = UPLOAD.exec(parameters);
    if (upload !== null) {
      const [, part, folder] = upload;
      this.uploads.set(folder, (this.uploads.get(folder) ?? "") + part);
      return Promise.resolve("");
    }
    const [, folder = "", last = ""] = LAST_PART.exec(parameters) ?? [];
    return run(gunzipSync(Buffer.from((this.uploads.get(folder) ?? "") + last, "base64")).toString());
  }
}
