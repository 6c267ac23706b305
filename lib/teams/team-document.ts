import { createHash } from "node:crypto";
import { gzipSync } from "node:zlib";
import { Construct } from "constructs";
import { selfExtracting } from "../bundler/packed-text";
import { program, pythonProgram } from "../bundler/program";
import { MAX_REQUEST_CHARACTERS, MAX_REQUEST_SECONDS, REQUEST_PARAMETER, STEP_PARAMETER } from "../contracts/teams/request";
import { TeamShare } from "../contracts/teams/share";
import { SsmDocument } from "../core/aws";
import { checkLater } from "../core/check-later";
import { Fn, TerraformResource } from "../core/terraform";
import { TOKEN } from "../core/tokens";
import { asciiJson, shellQuote } from "../machine/files/formats";
import { localStep } from "../remote/local-step";
import { HOUR } from "../remote/systems-manager-command";
import { withGzipMargin } from "../terraform/gzip";
import { lazyTemplate, referencesInJson, renderTemplate } from "../terraform/template";

export const DELETE_OLD_VERSIONS = program("terraform/aws-cli.sh", "terraform/delete-old-versions.sh");

const MAX_DOCUMENT_BYTES = 64_000;

/** A team's script gives up after this time. Systems Manager would still deliver its request hours later, when the team has moved on. */
const MAX_DELAY_SECONDS = 300;

const TOO_LATE =
  "mesos-constructs: the request is more than five minutes old, so the machine has refused it. Nothing has changed";

/** A reference is usually the ARN of a role, or shorter. */
const REFERENCE_LENGTH = 120;

/** The part of a reference that differs from the others, and that gzip cannot shorten. */
const RANDOM_LENGTH = 32;

/** Packing takes half a second, and all teams have the same program. */
let packedCache: readonly string[] | undefined;

export interface TeamDocumentProps {
  readonly name: string;
  readonly python: string;
  readonly tags?: Record<string, string>;
  /** Called during synthesis. */
  readonly share: () => TeamShare;
}

/**
 * Creates the only document that a team may send.
 *
 * A change updates it in place, so the team keeps its former document until everything that the new one needs is ready. Terraform would
 * delete a replaced document before all of that.
 */
export function createTeamDocument(scope: Construct, { name, python, tags, share }: TeamDocumentProps): SsmDocument {
  // Systems Manager would read Docker's template for log streams as a parameter.
  const shareText = () => asciiJson(share()).replaceAll("{{", String.raw`\u007b\u007b`);
  const contentWith = (text: string) => documentContent(name, python, text);
  const fitsUncompressed = () => contentWith(withTypicalValues(shareText())).length <= MAX_DOCUMENT_BYTES;
  const template = (text: () => string) => lazyTemplate(() => renderTemplate(referencesInJson(text())));

  // Plans and snapshots show the share here, where it is never compressed.
  const summary = new TerraformResource(scope, "team-share", { terraformResourceType: "terraform_data" });
  summary.addOverride("triggers_replace", {
    program: sha256(contentWith("")),
    share: template(shareText),
  });

  const compressedShare = Fn.base64gzip(summary.getStringAttribute("triggers_replace.share"));
  const content = () => contentWith(fitsUncompressed() ? shareText() : `"${compressedShare}"`);

  checkLater(scope, () => {
    const compressed = gzipSync(withTypicalValues(shareText())).toString("base64");
    const length = contentWith('""').length + withGzipMargin(compressed.length);
    const what = `the team's share and its program must fit into the ${MAX_DOCUMENT_BYTES} bytes of a document`;
    const fix = "use wildcards in hosts, or fewer secrets and task roles";
    return { errors: length > MAX_DOCUMENT_BYTES ? [{ what, got: length, fix }] : [] };
  });

  return new SsmDocument(scope, "team-document", { name, documentType: "Command", content: template(content), tags });
}

/**
 * Creates the step that follows each update of a document. SendCommand accepts every version, so the team could keep its former share.
 *
 * @param account the variables of the AWS CLI
 */
export function deleteOldVersions(scope: Construct, document: SsmDocument, account: Record<string, string>): TerraformResource {
  const variables = { ...account, IF_FAILED: "", DOCUMENT: document.name, VERSION: document.latestVersion };
  const step = new TerraformResource(scope, "old-versions", {
    terraformResourceType: "terraform_data",
    provisioners: [localStep(renderTemplate(DELETE_OLD_VERSIONS), "delete_old_versions", variables)],
  });
  step.addOverride("triggers_replace", { version: document.latestVersion });
  return step;
}

function sha256(text: string): string {
  return createHash("sha256").update(text).digest("hex");
}

function withTypicalValues(text: string): string {
  return text.replace(TOKEN, (token) => sha256(token).slice(0, RANDOM_LENGTH).padStart(REFERENCE_LENGTH, "x"));
}

function documentContent(name: string, python: string, share: string): string {
  packedCache ??= selfExtracting(pythonProgram("team.release"));
  const runCommand = [
    ...program("terraform/machine-commands.sh")
      .split("\n")
      .filter((line) => !/^(#|$)/.test(line)),
    `set -- {{ ${STEP_PARAMETER} }}`,
    // With the document's name in each path, a team reaches only its own places and output.
    `own=${shellQuote(name)}.$2 place= numbered=`,
    "case $1 in",
    '  read) eval "$(reading_lines "/run/$own/out" "$3")"; exit ;;',
    `  run) [ $(($(date +%s) - $3)) -lt ${MAX_DELAY_SECONDS} ] || { echo ${shellQuote(TOO_LATE)} >&2; exit 1; }`,
    '    work=/run/$own place=$PLACES/$own numbered=yes; mkdir -m 700 "$work" || exit 1; eval "$(keeping_place "$place")" ;;',
    "  *) work=$(mktemp -d) || exit 1 ;;",
    "esac",
    `trap 'rm -rf "$work" $place' EXIT`,
    `cat > "$work/packed" <<'PACKED'`,
    ...packedCache,
    "PACKED",
    `${python} "$work/packed" "$work/program" || exit 1`,
    `${python} "$work/program" > "$work/out" 2> "$work/errors" 8<&- <<'INPUT'`,
    `{"share": ${share},`,
    `"request": "{{ ${REQUEST_PARAMETER} }}"}`,
    "INPUT",
    "status=$?",
    `eval "$(printing_result '"$work/out"' '"$work/errors"' "$numbered")"`,
    '[ "$status" = 0 ] || exit 1',
    '[ "$1" != reserve ] || (eval "$(taking_place "$PLACES/$own")") || exit 1',
    'case $1 in reserve | time) echo "time $(date +%s)" ;; esac',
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
      [STEP_PARAMETER]: {
        type: "String",
        description: "Names and dates a request, so that its team can read the progress, and it cannot start late.",
        default: "none",
        allowedPattern: "^(none|time|reserve [0-9a-f]{16}|(run|read) [0-9a-f]{16} (0|[1-9][0-9]{0,9}))$",
      },
    },
    mainSteps: [
      { action: "aws:runShellScript", name: "request", inputs: { timeoutSeconds: MAX_REQUEST_SECONDS + HOUR, runCommand } },
    ],
  });
}
