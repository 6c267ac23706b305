import { chmodSync } from "node:fs";
import { gzipSync } from "node:zlib";
import { TerraformStack } from "cdktf";
import { MesosTeam, MesosTeamProps } from "../../../lib";
import { pythonProgram } from "../../../lib/bundler/program";
import { TeamShare } from "../../../lib/contracts/teams/share";
import { TEAM_PROGRAM } from "../../../lib/teams/team-program";
import { newCluster } from "../../cluster/clusters";
import { Synthesized } from "../cluster";
import { savedFile } from "../inputs/user-files";
import { runEach } from "../programs/run-each";

export const SECRETS = "arn:aws:secretsmanager:eu-west-1:123456789012:secret:";

/** A cluster, and a function that adds teams to it. */
export function clusterForTeams() {
  const publicHttps = { domainName: "example.com", hostedZoneId: "Z0123456789ABC" };
  const { stack, cluster } = newCluster({ taskLogs: {}, metronome: {}, traefik: { publicHttps } });
  const { marathon, metronome, traefik } = cluster;
  const addTeam = (id: string, props: Partial<MesosTeamProps> = {}) =>
    new MesosTeam(stack, id, { clusterName: "prod", marathon, metronome, traefik, ...props });
  return { stack, cluster, addTeam };
}

export const SHOP = {
  hosts: ["shop.corp", "*.shop.corp"],
  publicHosts: ["shop.example.com"],
  secrets: { parameterPaths: ["/apps/shop"], secretArnPrefixes: [`${SECRETS}shop/`] },
};

/** The content of a document, with the type of each referenced resource in place of its value. */
const parsed = (content: unknown) => JSON.parse(String(content).replace(/\$\{[^}]*?(aws_\w+)[^}]*\}/g, "$1"));

export const scriptIn = (content: unknown): string => parsed(content).mainSteps[0].inputs.runCommand.join("\n");

export const shareIn = (script: string): TeamShare => JSON.parse(script.split(/INPUT'?\n/)[1]).share;

export function documentOf(stack: TerraformStack, team = "Shop") {
  const { content } = Synthesized.of(stack).resource("aws_ssm_document", `${team}/team-document`);
  const script = scriptIn(content);
  return { script, share: shareIn(script), parameters: parsed(content).parameters };
}

/** The script of a document, with a temporary file of this Python program in place of the machine's. */
export function withProgram(script: string, program: string): string {
  const file = savedFile("program", `#!/usr/bin/env python3\n${program}`);
  chmodSync(file, 0o755);
  return script.replaceAll(TEAM_PROGRAM, file);
}

/** The script that the SSM agent runs for a command, with a folder in place of `/run`. */
export function filledScript(script: string, folder: string, request: string, step = "none"): string {
  return script.replaceAll("/run/", `${folder}/`).replace("{{ request }}", request).replaceAll("{{ step }}", step);
}

/** The share of `SHOP`, with the role `api`. */
export function shopShare(): TeamShare {
  const { stack, addTeam } = clusterForTeams();
  addTeam("Shop", SHOP).addTaskRole("api");
  return documentOf(stack).share;
}

export const encoded = (request: object | string) =>
  gzipSync(typeof request === "string" ? request : JSON.stringify(request)).toString("base64");

export function applicationRequest(fields: object = {}, options: object = {}) {
  const container = { type: "DOCKER", docker: { image: "shop:1" }, portMappings: [{ containerPort: 80, hostPort: 0 }] };
  const definition = { id: "/shop/api", instances: 2, container, networks: [{ mode: "container/bridge" }], ...fields };
  return { action: "deploy-application", id: definition.id, seconds: 300, definition, ...options };
}

export function jobRequest(fields: object = {}, options: object = {}) {
  const run = { cpus: 1, mem: 64, disk: 0, docker: { image: "shop:1" }, networks: [{ mode: "container/bridge" }], ...fields };
  return { action: "deploy-job", id: "shop.report", seconds: 300, job: { id: "shop.report", run }, ...options };
}

const PRINT_VERDICTS = `
given = read_input()
for encoded in given["requests"]:
    try:
        asked = decode_request(encoded)
        check_request(given["share"], asked)
        built = program_input(given["share"], asked)
        if "definition" in built or "job" in built:
            add_prefix(built.get("definition") or built["job"]["run"], given["share"]["variablePrefix"])
        log(json.dumps({"input": built}))
    except Refused as refusal:
        log(json.dumps({"refusal": "%s" % refusal}))
`;

/** For each encoded request, its refusal, or the input that the deploying program would get. This makes no call. */
export async function verdictsOf(python: string, share: TeamShare, requests: readonly string[]) {
  const program = pythonProgram("team.release").replace(/^if __name__[^]*/m, PRINT_VERDICTS);
  const [{ stdout, stderr, status }] = await runEach(python, program, [{ input: JSON.stringify({ share, requests }) }]);
  expect({ status, stderr }).toEqual({ status: 0, stderr: "" });
  return stdout
    .trimEnd()
    .split("\n")
    .map((line): { refusal?: string; input?: object } => JSON.parse(line));
}
