import fc from "fast-check";
import { anyYaml, CloudConfig, cloudConfigText } from "../../lib/cloud-init/cloud-config";

/** Pieces that decide how YAML writes a text. */
const PIECES = [
  ..."aeEy07/-+.:# \t\n\n,[]{}&*!|>'\"%@`\\?~=<é\uE000\u0001\u0085\u00a0\u2028",
  "---",
  "off",
  "null",
  "0640",
  "😀",
];

const text = fc.string({ unit: fc.constantFrom(...PIECES), maxLength: 5 });
const list = <T>(item: fc.Arbitrary<T>) => fc.array(item, { minLength: 1, maxLength: 3 });

const config: fc.Arbitrary<CloudConfig> = fc.record({
  hostname: text,
  fqdn: fc.constant("a.example"),
  manage_etc_hosts: fc.boolean(),
  bootcmd: list(list(text)),
  write_files: list(fc.record({ path: fc.constant("/etc/a"), permissions: fc.constant("0600"), content: text })),
  package_update: fc.constant(true),
  packages: list(fc.oneof(text, fc.tuple(text, text))),
  runcmd: list(text),
});

test("writes every cloud-config exactly as the package yaml does, because its digest is in deployed states", () => {
  fc.assert(
    fc.property(config, (each) => {
      expect(cloudConfigText(each)).toBe(`#cloud-config\n\n${anyYaml(each)}`);
    }),
    { numRuns: 500 },
  );
});
