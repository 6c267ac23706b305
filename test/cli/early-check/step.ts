import { execFile } from "child_process";
import { copyFileSync, mkdirSync, rmSync, symlinkSync, writeFileSync } from "fs";
import { createServer, Server } from "http";
import { AddressInfo } from "net";
import { join } from "path";
import { TerraformStack } from "cdktf";
import { Secret } from "../../../lib";
import { program } from "../../../lib/bundler/program";
import { EARLY_CHECK_PROGRAM, EarlyCheckInput, FAULT_STATUS } from "../../../lib/contracts/stack/early-check";
import { MachineFragment } from "../../../lib/machine/machine-fragment";
import { deb, publishApt } from "../../fakes/vendors/repositories";
import { VendorKey } from "../../fakes/vendors/vendor-key";
import { VendorServers } from "../../fakes/vendors/vendor-servers";
import { newCertificate } from "../../support/keys/certificate";
import { bundledEarlyCheck } from "../../support/package/bundled-command";
import { Project } from "../../support/projects/project";
import { output } from "../../support/tools";
import { addMachine, APT, download, fromApt, HOST, KEY_URL } from "../software/vendor-stack";

export const TOOL = `https://${HOST}/tool-1.2`;

/** The answers of an empty account. */
const EMPTY = [
  `*describe-instance-types*) echo '[["t3.medium", 2]]'`,
  `*get-service-quota*) echo '{"Quota": {"Value": 64}}'`,
  `*get-parameters*) echo '{"Parameters": []}'`,
  `*get-caller-identity*) echo '{"Account": "123456789012"}'`,
  "*) echo '[]'",
];

export const error = (call: string, code: string) => `*${call}*) echo 'An error occurred (${code})' >&2; exit 254`;
export const quota = (value: number) => `*get-service-quota*) echo '{"Quota": {"Value": ${value}}}'`;

export let project: Project;
export let servers: VendorServers;
export let key: VendorKey;
export let stranger: VendorKey;
export let refusing: Server | undefined;

/** Gives each test of a block working vendors, and an empty account. */
export function setUpVendors(): void {
  beforeAll(async () => {
    [project, key, stranger] = [new Project(), new VendorKey(), new VendorKey()];
    servers = new VendorServers(newCertificate([HOST]));
    Object.assign(project.environment, await servers.start(project.folder));
  });
  afterAll(() => {
    servers.stop();
    [project, key, stranger].forEach((each) => each.remove());
  });
  beforeEach(() => {
    servers.files.clear();
    servers.statuses.clear();
    servers.requests.length = 0;
    servers.files.set(KEY_URL, key.valid).set(TOOL, "a tool".repeat(1000));
    publishApt(servers, APT, key, [deb("mesos", "1.11.0", { Depends: "helper" }), deb("helper", "2")]);
    aws();
  });
  afterEach(() => {
    refusing?.closeAllConnections();
    refusing?.close();
  });
}

export function aws(...cases: string[]): void {
  const script = `#!/bin/sh\necho "$*" >> "$HOME/calls"\ncase "$*" in ${[...cases, ...EMPTY].join(" ;; ")} ;; esac\n`;
  writeFileSync(join(project.folder, "aws"), script, { mode: 0o755 });
  writeFileSync(join(project.folder, "calls"), "");
}

export const mesos = (fields = {}) => fromApt(key.fingerprint, { name: "mesos", ...fields });
export const tool = (url = TOOL): MachineFragment => ({ downloads: [download(url, "a tool")] });
export const machine = (...fragments: MachineFragment[]) => project.synthesize((stack) => addMachine(stack, ...fragments));
export const secretFile = ({ _reference }: Secret): MachineFragment => ({
  secretFiles: [{ path: "/run/token", mode: "0400", owner: "root", content: [{ secret: _reference }], before: [] }],
});
export const readsSecret = (stack: TerraformStack, secret: Secret) => addMachine(stack, secretFile(secret));
export const revoke = () => servers.files.set(KEY_URL, key.expired + key.revocation);

/** Runs the step as Terraform does, and returns `stops` or `continues` with its output. */
export function step(input: Partial<EarlyCheckInput> = {}, variables: NodeJS.ProcessEnv = {}, script?: string): Promise<string> {
  const whole: EarlyCheckInput = { stack: "mesos", laterStacks: [], values: [], ...input };
  const cwd = join(project.folder, "cdktf.out/stacks", whole.stack);
  copyFileSync(bundledEarlyCheck(), join(cwd, EARLY_CHECK_PROGRAM));
  if (script !== undefined) {
    writeFileSync(join(cwd, EARLY_CHECK_PROGRAM), script);
  }
  const own = { CHECK_FILE: EARLY_CHECK_PROGRAM, FAULT_STATUS: String(FAULT_STATUS), EARLY_CHECK_INPUT: JSON.stringify(whole) };
  const env = { ...project.environment, ...own, ...variables };
  return new Promise((resolve) =>
    execFile("/bin/sh", ["-c", program("terraform/early-check.sh")], { cwd, env }, (failure, stdout, stderr) =>
      resolve(`${failure === null ? "continues" : "stops"}\n${stdout}${stderr.replace(/^still waiting for .*\n/gm, "")}`),
    ),
  );
}

/** A PATH with only these programs. */
export function pathWith(...programs: string[]): string {
  const folder = join(project.folder, "only");
  rmSync(folder, { recursive: true, force: true });
  mkdirSync(folder);
  const find = (name: string) => output("sh", ["-c", `command -v ${name}`], { env: project.environment }).trim();
  programs.forEach((name) => symlinkSync(name === "node" ? process.execPath : find(name), join(folder, name)));
  return folder;
}

/** Starts a proxy that answers every tunnel with a status, or never. */
export async function proxy(status?: number): Promise<NodeJS.ProcessEnv> {
  const server = (refusing = createServer());
  server.on("connect", (_, socket) => {
    socket.on("error", () => undefined).on("end", () => socket.destroy());
    return status === undefined ? socket.resume() : socket.end(`HTTP/1.1 ${status} No\r\n\r\n`);
  });
  await new Promise<void>((resolve) => server.listen(0, "127.0.0.1", resolve));
  return { https_proxy: `http://127.0.0.1:${(server.address() as AddressInfo).port}` };
}
