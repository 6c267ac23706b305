/** Reads the tags of images, and finds those that an unset variable leaves behind. */
import { ConfigurationError, ErrorDetails } from "../core/errors";
import { WarningDetails, withId } from "../core/warning-ids";
import { isUnresolved } from "../machine/unresolved";
import { invalidImageName } from "./image-names";

/** Terraform reads this pattern too. */
export const EMPTY_TAG = /[:@]$|:@/;

const FIX = "add the tag, as in shop:1.4, or set the variable that supplies it";

/** Refuses a name that no agent can pull. */
export function checkImageTag(path: string, property: string, image: string | undefined): void {
  const details = emptyTag(property, image);
  if (details !== undefined) {
    throw new ConfigurationError(path, details);
  }
}

/** Also reports other invalid names, and the tags that JavaScript and Python write for a missing value. A registry could have those, so they are no error. */
export function imageTagWarning(property: string, image: string | undefined): WarningDetails | undefined {
  const unset = /:(undefined|null|None)(@|$)/.test(image ?? "")
    ? { what: `${property} seems to get its tag from an unset variable`, got: image, fix: FIX }
    : undefined;
  return (
    withId("empty-image-tag", emptyTag(property, image) ?? unset) ??
    withId("invalid-image-name", invalidImageName(property, image))
  );
}

/**
 * Whether an image has the tag `latest`, or no tag. Mesos pulls only names that an agent lacks, so each agent would keep the version that it
 * pulled first.
 */
export function isLatest(image: string): boolean {
  const name = image.replace(/^.*\//, "");
  // A reference can contain a tag.
  return name.endsWith(":latest") || !(/[:@]/.test(name) || isUnresolved(name));
}

/** Refuses the short form `forcePullImage` without the short form `image`. */
export function checkPullHasImage(path: string, options: { readonly image?: string; readonly forcePullImage?: boolean }): void {
  if (options.forcePullImage !== undefined && options.image === undefined) {
    throw new ConfigurationError(path, {
      what: "forcePullImage requires image",
      got: options.forcePullImage,
      fix: "remove it, or move it beside the image in `docker`",
    });
  }
}

export function emptyTagDetails(property: string): ErrorDetails {
  return { what: `${property} must not have an empty tag or digest`, fix: FIX };
}

function emptyTag(property: string, image = ""): ErrorDetails | undefined {
  return EMPTY_TAG.test(image) ? { ...emptyTagDetails(property), got: image } : undefined;
}
