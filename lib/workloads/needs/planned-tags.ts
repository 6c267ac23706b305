import { Token } from "../../core/terraform";
import { TOKEN } from "../../core/tokens";
import { EMPTY_TAG, emptyTagDetails } from "../../settings/image-tags";
import { lazyValue, quotedTemplate } from "../../terraform/template";
import { escapeTemplate, protectLazyText } from "../../terraform/template-text";
import { TaskNeeds } from "./task-needs";

/** The references that can supply a tag or a digest. */
const LAST_REFERENCE = new RegExp(`${TOKEN.source}(?=@|$)`, "g");

/** Terraform rejects a condition without a reference, and a lazy value can be plain text. */
const NEVER = 'path.module == ""';

/** Lets a plan refuse the empty tags that synthesis cannot see. A tag that is known only after apply fails before its release. */
export function refuseEmptyTags(needs: TaskNeeds, property: string): void {
  const { scope, definition } = needs;
  const { what, fix } = emptyTagDetails(property);

  for (const image of new Set(definition.images)) {
    const references = image.match(LAST_REFERENCE);
    if (references !== null) {
      const hasTag = `!can(regex(${JSON.stringify(EMPTY_TAG.source)}, ${quotedTemplate(image)}))`;
      // The message has no value, because Terraform would omit it for a sensitive one.
      const sources = lazyValue((context) => sourceName(String(context.resolve(protectLazyText(references.join(" or "))))));
      needs.require({
        condition: `\${${hasTag} || ${NEVER}}`,
        errorMessage: `${escapeTemplate(`[${scope.node.path}] ${what}`)}, got one from ${Token.asString(sources)}; ${fix}.`,
      });
    }
  }
}

/** A lazy value can resolve to plain text, which names nothing. */
function sourceName(template: string): string {
  return /(?<!\$)\$\{/.test(template) ? escapeTemplate(template) : "a lazy value";
}
