import { CI_ONLY } from "../../scripts/test-runner/jest-report";

/**
 * `describe` for tests that need more than Node.js, Python, and Terraform, such as root or a Debian package. They belong to
 * `scripts/test --ci`. If jest runs them and something is missing, they are skipped, with the reason in their name and on stderr.
 */
export function describeUnless(missing: readonly string[], name: string, body: () => void): void {
  // The quick run is the same on every computer, whatever is installed.
  if (process.env.QUICK_RUN === "1") {
    test.skip(`${name} ${CI_ONLY}`, () => undefined);
  } else if (missing.length === 0) {
    describe(name, body);
  } else {
    const reason = `missing: ${missing.join(", ")}`;
    process.stderr.write(`skipped: ${name}: ${reason}\n`);
    describe.skip(`${name} (${reason})`, body);
  }
}
