import { escapeRegExp } from "../../../../lib/core/regular-expressions";

/** Matches every text that a Terraform template could produce, and some more. */
export function patternOf(template: string): RegExp {
  const parts = template.split(/[$%]\{.*\}/s);
  return new RegExp(`^${parts.map(escapeRegExp).join(".*")}$`, "s");
}
