/** Finds the names of images that Docker cannot read. */
import { ErrorDetails } from "../core/errors";
import { NUMBER_TOKEN, TOKEN } from "../core/tokens";

/** Stands for a reference, which can have any parts of a name. */
const ANY = "\uE003";

const LABEL = "[a-zA-Z0-9]([a-zA-Z0-9-]*[a-zA-Z0-9])?";
const COMPONENT = "[a-z0-9]+(([._]|__|-+)[a-z0-9]+)*";
const NAME = new RegExp(
  String.raw`^(${LABEL}(\.${LABEL})*(:\d+)?/)?${COMPONENT}(/${COMPONENT})*(:\w[\w.-]{0,127})?(@[a-z0-9]+:[0-9a-fA-F]{32,})?$`,
);

/** The usual mistakes, with their fixes. No value of a reference repairs them. */
const MISTAKES: ReadonlyArray<readonly [RegExp, string]> = [
  [/[$%{<]/, "replace the placeholder with its value, or with a reference such as stringValue of a TerraformVariable"],
  [/^\w+:\/\//, "remove the scheme"],
  [new RegExp(`[^\\w.:/@${ANY}-]`), "use only letters, digits, and . _ - in each part"],
  [new RegExp(`:[^:/${ANY}]*[^\\d:/${ANY}][^:/]*/|/.*:.*/`), "replace each / in the tag, for example with -"],
  [new RegExp(`/[^:@${ANY}]*[A-Z]`), "write the repository in lowercase"],
];

/** Describes an image whose literal parts break Docker's grammar. */
export function invalidImageName(property: string, image: string | undefined): ErrorDetails | undefined {
  if (image === undefined) {
    return undefined;
  }
  const text = image
    .replace(TOKEN, ANY)
    .replace(NUMBER_TOKEN, ANY)
    .replace(/^\[[0-9a-fA-F:]+\]/, "ipv6");
  const fix = MISTAKES.find(([pattern]) => pattern.test(text))?.[1];
  if (fix === undefined && (text.includes(ANY) || NAME.test(text))) {
    return undefined;
  }
  return {
    what: `${property} must be a name that Docker can read`,
    got: image.replace(TOKEN, "...").replace(NUMBER_TOKEN, "..."),
    fix: fix ?? "use a lowercase repository with a tag or a complete digest, as in example.com/team/shop:1.4",
  };
}
