// Mesos' executor and fetcher log to the task's standard error.
import { LineSplitter } from "../terminal/line-splitter";
import { MAX_LINE, Sink } from "../terminal/streams";

/** An application can use the same log format, so the name of the source file must match too. */
const SOURCES = "exec|executor|default_executor|checker_process|health_checker|fetcher|logging|process|openssl";

/** Warnings and errors do not match, because they explain failed downloads and health checks. */
const ROUTINE = [
  new RegExp(String.raw`^I\d{4,8} [\d:.]{15} +\d+ (${SOURCES})\.cpp:\d+\] `),
  // The second line of messages about TLS.
  /^(NOTE: Set )?LIBPROCESS_SSL_VERIFY_/,
  /^WARNING: Logging before InitGoogleLogging/,
];

/** This much of a line's start is enough for `isExecutorLine()`. */
export const LINE_START_BYTES = 128;

export function isExecutorLine(line: string): boolean {
  return ROUTINE.some((pattern) => pattern.test(line));
}

export function withoutExecutorLines(sink: Sink): Sink {
  let [startsLine, isHidden] = [true, false];
  const onPiece = (piece: string) => {
    isHidden = startsLine ? isExecutorLine(piece) : isHidden;
    startsLine = piece.endsWith("\n");
    if (!isHidden) {
      sink.write(Buffer.from(piece, "latin1"));
    }
  };
  const lines = new LineSplitter(onPiece, MAX_LINE, "latin1");
  return {
    write: (data) => lines.write(data),
    flush: () => {
      lines.flush();
      sink.flush();
    },
  };
}
