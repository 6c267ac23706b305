import { stringify } from "yaml";
import { DESCRIPTION_KEY } from "../contracts/stack/description-key";
import { without } from "./printing/yaml-text";
import { SynthesizedResource, SynthesizedStacks } from "./stacks";
import { joinParts, templateParts } from "./terraform-template";

/** The end of the label of a `ClusterSetting`'s step, as a construct path or a Terraform address. These IDs are in the state, and never change. */
const STEP = /\/(setting|Deployment|Job)\/values\/Resource$|_(setting|Deployment|Job)_values_[0-9A-F]{8}$/;

/** The same for the step of a team, which also has the trigger `team`. */
const TEAM_STEP = /\/(Deployment|Job)$|_(Deployment|Job)_[0-9A-F]{8}$/;

/** The settings of running clusters as YAML, by construct path. They are the triggers of their steps, which plans show too. */
export function settingsIn(stacks: SynthesizedStacks): Record<string, string> {
  const entries = stacks.ofType("null_resource").flatMap((step) => {
    const endings = Object.hasOwn(step.raw.triggers ?? {}, "team") ? [STEP, TEAM_STEP] : [STEP];
    const ending = endings.find((each) => each.test(step.label));
    return ending === undefined ? [] : [[step.label.replace(ending, "").replace(/^null_resource\./, ""), valuesOf(step)]];
  });
  return Object.fromEntries(entries.sort(([a], [b]) => (a < b ? -1 : 1)));
}

function valuesOf({ raw, readable }: SynthesizedResource): string {
  const show = (template: string, escape = (reference: string) => reference) =>
    joinParts(templateParts(template), (expression) => escape(`\${${readable(expression)}}`));
  // `secretEnv` only lets users deploy changed secrets. Their names are in `env`. `share` is the digest of a team's share.
  const triggers = Object.entries(without(raw.triggers ?? {}, ["secretEnv", "share", DESCRIPTION_KEY]) as Record<string, string>);
  const values = triggers.map(([name, value]) => [
    show(name),
    parseCollection(show(value, (reference) => JSON.stringify(reference).slice(1, -1))) ?? show(value),
  ]);
  // Triggers do not distinguish text from numbers. The failsafe schema writes both without quotes.
  return stringify(Object.fromEntries(values), { schema: "failsafe", sortMapEntries: true, lineWidth: 0 });
}

/** Lists and objects are JSON. Other values are text, which can begin like JSON, such as the command `[ -e x ]`. */
function parseCollection(text: string): unknown {
  try {
    return /^[[{]/.test(text)
      ? JSON.parse(text, (_, value) => (typeof value === "object" && value !== null ? value : String(value)))
      : undefined;
  } catch {
    return undefined;
  }
}
