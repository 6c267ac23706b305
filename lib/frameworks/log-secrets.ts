/** The start of variables in Scala's text of a definition, in Protobuf's text of a launch, and in JSON. Logback needs balanced braces. */
const VARIABLES = String.raw`EnvVar\w+[(]|environment \x7b|"env(ironment)?\W+:`;

/**
 * Marathon and Metronome log whole definitions and launches, from many loggers. A value can contain any text, so this cuts the output of one
 * of Logback's conversions at its first variable. A final line break stays.
 */
export function withoutVariables(conversion: string): string {
  return String.raw`%replace(${conversion}){'(?s)(${VARIABLES}).*\S', '(variables hidden)'}`;
}

/** For the end of a pattern. Without %nopex, Logback would add the whole exception again. */
export const EXCEPTION_WITHOUT_VARIABLES = `${withoutVariables("%ex")}%nopex`;
