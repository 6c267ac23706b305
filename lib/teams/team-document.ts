import { createHash } from "node:crypto";
import { gzipSync } from "node:zlib";
import { Construct } from "constructs";
import { pythonProgram } from "../bundler/program";
import { MAX_REQUEST_CHARACTERS, MAX_REQUEST_SECONDS, REQUEST_PARAMETER } from "../contracts/teams/request";
import { TeamShare } from "../contracts/teams/share";
import { SsmDocument } from "../core/aws";
import { checkLater } from "../core/check-later";
import { TerraformResource } from "../core/terraform";
import { TOKEN } from "../core/tokens";
import { asciiJson } from "../machine/files/formats";
import { HOUR } from "../remote/systems-manager-command";
import { terraformAddress } from "../terraform/dependencies";
import { lazyTemplate, referencesInJson, renderTemplate } from "../terraform/template";

const MAX_DOCUMENT_BYTES = 64_000;

/** A reference is usually the ARN of a role, or shorter. */
const TYPICAL_REFERENCE = "x".repeat(120);

/** The place of the operating system in the header of gzip, and the value for Unix. */
const [SYSTEM_BYTE, UNIX] = [9, 3];

export interface TeamDocumentProps {
  readonly name: string;
  readonly python: string;
  readonly tags?: Record<string, string>;
  /** Called during synthesis. */
  readonly share: () => TeamShare;
}

/** Creates the only document that a team may send. */
export function createTeamDocument(scope: Construct, { name, python, tags, share }: TeamDocumentProps): SsmDocument {
  const program = packedProgram();
  // Systems Manager would read Docker's template for log streams as a parameter.
  const shareText = () => asciiJson(share()).replaceAll("{{", String.raw`\u007b\u007b`);
  const content = () => documentContent(python, program, shareText());
  const template = (text: () => string) => lazyTemplate(() => renderTemplate(referencesInJson(text())));

  // SendCommand accepts every version of a document, so an update would leave the team its former share.
  const version = new TerraformResource(scope, "team-share", { terraformResourceType: "terraform_data" });
  version.addOverride("triggers_replace", {
    program: createHash("sha256")
      .update(documentContent(python, program, ""))
      .digest("hex"),
    share: template(shareText),
  });

  checkLater(scope, () => {
    const { length } = content().replace(TOKEN, TYPICAL_REFERENCE);
    const what = `the team's share and its program must fit into the ${MAX_DOCUMENT_BYTES} bytes of a document`;
    const fix = "use wildcards in hosts, or fewer secrets and task roles";
    return { errors: length > MAX_DOCUMENT_BYTES ? [{ what, got: length, fix }] : [] };
  });

  return new SsmDocument(scope, "team-document", {
    name,
    documentType: "Command",
    content: template(content),
    tags,
    lifecycle: { replaceTriggeredBy: [terraformAddress(version)] },
  });
}

function packedProgram(): string {
  const packed = gzipSync(pythonProgram("team.release"));
  packed[SYSTEM_BYTE] = UNIX;
  return packed.toString("base64");
}

function documentContent(python: string, program: string, share: string): string {
  const runCommand = [
    "work=$(mktemp -d) || exit 1",
    `trap 'rm -rf "$work"' EXIT`,
    `echo ${program} | base64 -d | gunzip > "$work/program" || exit 1`,
    `${python} "$work/program" > "$work/out" 2> "$work/errors" <<'INPUT'`,
    `{"share": ${share},`,
    `"request": "{{ ${REQUEST_PARAMETER} }}"}`,
    "INPUT",
    "status=$?",
    // GetCommandInvocation returns only the start of each output, but the result is at the end.
    'tail -c 23900 "$work/out"',
    'tail -c 7900 "$work/errors" >&2',
    '[ "$status" = 0 ]',
  ];
  return JSON.stringify({
    schemaVersion: "2.2",
    description: "Deploys, runs, and removes the applications and jobs of one team.",
    parameters: {
      [REQUEST_PARAMETER]: {
        type: "String",
        description: "JSON, after gzip and base64.",
        // No character can end the string or its line.
        allowedPattern: "^[A-Za-z0-9+/=]+$",
        maxChars: MAX_REQUEST_CHARACTERS,
      },
    },
    mainSteps: [
      { action: "aws:runShellScript", name: "request", inputs: { timeoutSeconds: MAX_REQUEST_SECONDS + HOUR, runCommand } },
    ],
  });
}
