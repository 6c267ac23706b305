import { shellQuote } from "../machine/files/formats";
import { ReleaseDownload } from "../machine/machine-fragment";
import { LISTED_CHECKSUM, listedName } from "../machine/software/releases";

/** Commands for `runcmd` that install the program of a release. They need the shell function `download`. */
export function releaseCommands({ url, checksum, member, path }: ReleaseDownload): string[] {
  return [
    ...("sha256" in checksum
      ? [`download ${shellQuote(url)} ${checksum.sha256}`]
      : [
          LISTED_CHECKSUM,
          "reasons='^curl: |No space left'",
          `listed_checksum ${shellQuote(checksum.listUrl)} ${shellQuote(listedName(url))} /var/cache/checksums`,
          `download ${shellQuote(url)} "$listed"`,
        ]),
    `tar -xzOf "$fetched" ${shellQuote(member)} > "$fetched.program"`,
    // The first update finds the downloads of the boot by this command.
    `install -D -m 0755 "$fetched.program" ${shellQuote(path)}`,
    'rm "$fetched" "$fetched.program"',
  ];
}
