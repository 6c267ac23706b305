import { IConstruct } from "constructs";
import { AppMessages } from "./app-messages";
import { ConfigurationError } from "./errors";
import { suggest } from "./suggest";
import { Annotations } from "./terraform";
import { Warning, WARNING_IDS, WarningId } from "./warning-ids";

/** Types of a construct's metadata. cdktf prints only its own types. */
export const WARNING = "@cdktf/warn";
const ACKNOWLEDGED = "mesos-constructs:acknowledged";

/** Only the form is checked, so that a warning can be deleted. A misspelled ID leaves its warning visible. */
const ID_FORM = /^[a-z0-9]+(-[a-z0-9]+)+$/;

/**
 * Hides warnings of this library that you have read and accept, like `acknowledgeWarning()` of the AWS CDK.
 *
 * Each warning ends with its ID, such as `[ack: single-voter]`.
 */
export class Warnings {
  /**
   * The warnings of a construct and of everything below it.
   *
   * @param scope a construct, a stack, or the app
   */
  public static of(scope: IConstruct): Warnings {
    return new Warnings(scope);
  }

  private constructor(private readonly scope: IConstruct) {}

  /**
   * Hides all warnings with an ID, whether they arise before or after this call. An ID without a warning has no effect.
   *
   * @param id the text after `ack:` in the warning, such as `single-voter`
   */
  public acknowledge(id: string): void {
    const { scope } = this;
    if (!ID_FORM.test(id)) {
      const similar = suggest(id, WARNING_IDS);
      throw new ConfigurationError(scope.node.path || "App", {
        what: "id must be the ID of a warning of this library",
        got: id,
        fix: similar === undefined ? 'use the text after "ack:" at the end of the warning' : `did you mean ${similar}?`,
      });
    }
    AppMessages.of(scope).acknowledge(scope, id);
    // Constructs cannot remove metadata, so earlier warnings get a different type.
    scope.node
      .findAll()
      .flatMap(({ node }) => node.metadata)
      .filter(({ type, data }) => type === WARNING && String(data).endsWith(acknowledgementHint(id)))
      .forEach((entry) => Object.assign(entry, { type: ACKNOWLEDGED }));
  }
}

/** Adds a warning to a construct, unless the user has acknowledged its ID. */
export function warn(scope: IConstruct, id: WarningId, text: string): void {
  const message = `${text}${acknowledgementHint(id)}`;
  // A stack can be validated several times.
  if (!isAcknowledged(scope, id) && !scope.node.metadata.some(({ data }) => data === message)) {
    // eslint-disable-next-line no-restricted-syntax
    Annotations.of(scope).addWarning(message);
  }
}

export function warnAll(scope: IConstruct, warnings: readonly Warning[]): void {
  warnings.forEach(({ id, text }) => warn(scope, id, text));
}

export function isAcknowledged(scope: IConstruct, id: WarningId): boolean {
  return AppMessages.of(scope).isAcknowledged(scope, id);
}

/** The end of a warning's text. */
export function acknowledgementHint(id: string): string {
  return ` [ack: ${id}]`;
}
