import { EXCEPTION_WITHOUT_VARIABLES, withoutVariables } from "../frameworks/log-secrets";
import { GENERATED } from "../machine/files/formats";
import { escapeXml } from "../machine/files/xml";
import { MetronomeLogback } from "./metronome-props";

/** The conversion word of Play, the web framework. Logback knows it only with a rule. */
const COLORED_LEVEL = "coloredLevel";

/** The conversion words of Logback 1.2. */
export const CONVERSION_WORDS = `
  BARE replace d date r relative level le p t thread lo logger c m msg message C class M method L line F file X mdc ex exception rEx rootException
  throwable xEx xException xThrowable nopex nopexception cn contextName caller marker property n lsn prefix highlight black red green yellow blue
  magenta cyan white gray boldRed boldGreen boldYellow boldBlue boldMagenta boldCyan boldWhite`
  .trim()
  .split(/\s+/);

/** An escaped character, a conversion with its options or its opening parenthesis, or a closing parenthesis. */
const TOKEN = /\\.|%[-.\d]*(\w*)(\(|\{[^}]*\})?|\)(?:\{[^}]*\})?/g;

const MESSAGE = /^(m|msg|message)$/;
const EXCEPTION = /^(ex|exception|rEx|rootException|throwable|xEx|xException|xThrowable)$/;

/** They report every five seconds that they kill no overdue tasks. Their warnings name the tasks that they do kill. */
const IDLE_LOGGERS = ["jobs", "termination"].map((name) => `mesosphere.marathon.core.task.${name}`);

function patternWithoutVariables(pattern: string): string {
  const cut = pattern.replace(TOKEN, (token, word = "") =>
    MESSAGE.test(word) || EXCEPTION.test(word) ? withoutVariables(token) : token,
  );
  // Logback adds the whole exception to a pattern that has no word for it outside of parentheses.
  const hasWord = [...pattern.matchAll(TOKEN)].some(([, word = ""]) => EXCEPTION.test(word) || word.startsWith("nopex"));
  // It also takes the character after a closing parenthesis for text.
  return `${cut.replace(/(?<!\\)\)$/, "){}")}${hasWord ? "%nopex" : EXCEPTION_WITHOUT_VARIABLES}`;
}

/** Returns Metronome's default logback.xml without its log file, which would grow without limit. */
export function logbackXml({ level, pattern }: Required<MetronomeLogback>, hasSecrets = false): string {
  const safe = hasSecrets ? patternWithoutVariables(pattern) : pattern;
  const loggers = [
    ["play", "INFO"],
    ["akka", "INFO"],
    ["dcos", level],
    ["mesosphere", level],
    ...(level === "INFO" ? IDLE_LOGGERS.map((name) => [name, "WARN"]) : []),
  ];
  const rule = pattern.includes(COLORED_LEVEL)
    ? `  <conversionRule conversionWord="${COLORED_LEVEL}" converterClass="play.api.libs.logback.ColoredLevel" />\n`
    : "";
  return `<?xml version="1.0" encoding="UTF-8"?>
<!-- ${GENERATED} -->
<configuration>
${rule}  <appender name="STDOUT" class="ch.qos.logback.core.ConsoleAppender">
    <encoder>
      <pattern>${escapeXml(safe)}</pattern>
    </encoder>
  </appender>
${loggers.map(([name, least]) => `  <logger name="${name}" level="${least}" />\n`).join("")}  <root level="WARN">
    <appender-ref ref="STDOUT" />
  </root>
</configuration>
`;
}

/** Returns a warning for a pattern that damages the log. Metronome runs with it, so it is no error. */
export function patternWarning(pattern: string): string | undefined {
  let open = 0;
  for (const [token, word, after] of pattern.matchAll(TOKEN)) {
    const isGroup = word === "" && after === "(";
    if (token.startsWith("%") && !isGroup && word !== COLORED_LEVEL && !CONVERSION_WORDS.includes(word)) {
      return `logback.pattern has the unknown conversion word "%${word}", which damages every line of the log; use a word of Logback's PatternLayout, or \\% for a percent sign`;
    }
    open += after === "(" ? 1 : token.startsWith(")") ? -1 : 0;
    if (open < 0) {
      break;
    }
  }
  return open === 0
    ? undefined
    : "logback.pattern has an unmatched parenthesis, so Logback drops text; close each %word(, and write literal parentheses as \\( and \\)";
}
