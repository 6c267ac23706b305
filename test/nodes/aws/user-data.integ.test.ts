import { createHash } from "crypto";
import { gunzipSync } from "zlib";
import { placeholder } from "../../../lib/machine/placeholders";
import { UserData } from "../../../lib/nodes/aws/user-data";
import { synthesized } from "../../support/terraform/references";
import { appliedOutputs } from "../../support/terraform/terraform-outputs";
import { LIMIT, userData } from "./user-data.fixtures";

/** Deterministic text that does not compress. */
function random(bytes: number, encoding: "base64" | "hex" = "base64"): string {
  let text = "";
  for (let n = 0; text.length < bytes; n++) {
    text += `${createHash("sha512").update(String(n)).digest(encoding).slice(0, 80)}\n`;
  }
  return text.slice(0, bytes);
}

describe("Terraform compresses user data", () => {
  /** The largest user data that passes validation. */
  function largest(content: (size: number) => string): UserData {
    let [fits, tooLarge] = [0, 400_000];
    while (tooLarge - fits > 8) {
      const middle = Math.floor((fits + tooLarge) / 2);
      if (userData({ path: "/etc/a", content: content(middle) }).fits) {
        fits = middle;
      } else {
        tooLarge = middle;
      }
    }
    return userData({ path: "/etc/a", content: content(fits) });
  }

  const kinds: Record<string, (size: number) => string> = {
    "text that does not compress": (size) => `${placeholder("private_ip")}\n${random(size)}`,
    "hexadecimal digits": (size) => `${placeholder("private_ip")}\n${random(size, "hex")}`,
    settings: (size) =>
      Array.from(
        { length: size / 30 },
        (_, i) => `server.${i}=zk-${(i * 7919) % 10_007}.example.internal:2888:3888 \${A} "b"\n`,
      ).join(""),
  };
  const machines = Object.entries(kinds).map(([kind, content]) => [kind, largest(content)] as const);
  let applied: string[] = [];

  beforeAll(() => {
    const templates = machines.map(([, data]) => synthesized(`\${nonsensitive(${data.compressed?.slice(2, -1)})}`));
    applied = appliedOutputs({ address: "255.255.255.255" }, { machines: templates }).machines;
  });

  test.each(machines.map(([kind], index) => [kind, index] as const))("below the limit of EC2: %s", (kind, index) => {
    const bytes = Buffer.from(applied[index], "base64");
    expect(bytes.length).toBeLessThanOrEqual(LIMIT);
    // Builds of Node.js with the system's zlib overestimate hexadecimal digits by a sixth, which is the safe side.
    expect(bytes.length).toBeGreaterThan(LIMIT * (kind === "hexadecimal digits" ? 0.85 : 0.9));
    const text = gunzipSync(bytes).toString("utf8");
    expect(text).toMatch(/^#cloud-config\n/);
    expect(text).toContain("- path: /etc/a\n");
    expect(text).not.toContain("TfToken");
  });
});
