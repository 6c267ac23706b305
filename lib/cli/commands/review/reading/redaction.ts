/** The patterns of `programs/cli/drift/redaction.py`, which runs on machines. A test keeps both equal. */
const SECRET_NAME = String.raw`(?:passw(?:or)?d|pwd|passphrase|secret|token|credential|authorization|(?:api|access|private|[_.-])key)`;

/** A value ends with its quotes, or else with its word. */
const NAMED_VALUE = new RegExp(
  String.raw`(${SECRET_NAME}[\w.-]*(?:\\*["'])?[\s=:,>]+(?:Basic |Bearer )?)(\\"(?:(?!\\").)*(?:\\")?|"(?:\\.|[^"\\])*"?|'[^']*'?|[^\s=:,>]\S*)`,
  "gi",
);

/** Hides what looks like a password although Terraform would print it. More people read a pull request than a plan. */
export function redacted(line: string): string {
  return line
    .replace(/(:\/\/)[^\s/]+@/g, "$1(secret)@")
    .replace(/[A-Za-z0-9+/]{60,}={0,2}/g, (word) => (word === word.toLowerCase() ? word : "(secret)"))
    .replace(NAMED_VALUE, "$1(secret)");
}

export function isSecretName(name: string): boolean {
  return new RegExp(SECRET_NAME, "i").test(name);
}
