import { existsSync } from "node:fs";
import type { NodesManifest } from "../../../lib/contracts/manifests/nodes";
import {
  isMirrorable,
  Lock,
  LockedFile,
  objectUrl,
  Requirement,
  requirementsOf,
  unconfirmedPackages,
} from "../../../lib/contracts/software/lock-file";
import { SoftwareList } from "../../../lib/contracts/software/software-list";
import { isInS3 } from "../../../lib/machine/software/s3-downloads";
import { AwsCli } from "../../aws/aws-cli";
import { SHORT_COMMAND } from "../../launcher";
import { checksumOf } from "../../software/download";
import { Bucket } from "../../software/mirror-bucket";
import { formerSigner } from "../../software/pins";
import { withFolder } from "../../subprocess/subprocess";
import { printError } from "../../terminal/output";
import { failed, Finding, ok, Verdict, verdictOf, warning } from "./findings";

/** The software that machines with a mirror still get from its origins. */
export function unmirrored(software: SoftwareList): SoftwareList {
  return {
    ...software,
    sources: software.sources.filter((source) => !isMirrorable(source)),
    downloads: software.downloads.filter(isInS3),
  };
}

/** Compares the objects in the bucket with the lock file. It contacts no vendor, as the machines do not. */
export function checkMirror(manifests: readonly NodesManifest[], lock: Lock | undefined, aws: AwsCli): Promise<Finding[]> {
  const needs = manifests.flatMap(({ path, software }) =>
    requirementsOf(software).map((requirement) => ({ path, requirement, files: lock?.entries[requirement.key] })),
  );
  const location = lock?.location ?? "s3://BUCKET/PREFIX";
  const copyIt = `run \`${SHORT_COMMAND} mirror ${location}\``;
  const files = [...new Set(needs.flatMap((each) => each.files ?? []))];

  return withFolder(async (folder) => {
    const ofBucket = await verdictOf(async () => {
      if (files.length > 0) {
        printError(`downloading ${files.length} files from ${location}`);
        await new Bucket(aws, location).download(files, folder);
      }
      return ok("read with your credentials, not with the machines' role");
    });

    const checksums = new Map<LockedFile, string | undefined>();
    for (const file of files) {
      const path = objectUrl(folder, file);
      checksums.set(file, existsSync(path) ? await checksumOf(path) : undefined);
    }

    const verdictFor = (requirement: Requirement, own: readonly LockedFile[] | undefined): Verdict => {
      if (own === undefined) {
        return failed("the lock file lacks it", copyIt);
      }
      const wrong = own.find((file) => checksums.get(file) !== file.sha256);
      if (wrong === undefined) {
        const former = formerSigner(requirement, own);
        return former === undefined ? ok(own.map(({ file }) => file).join(", ")) : warning(former.what, former.fix);
      }
      return checksums.get(wrong) === undefined
        ? failed(`${objectUrl(location, wrong)} does not exist`, copyIt)
        : failed(`${objectUrl(location, wrong)} has changed`, `find out who changed it, delete it, and ${copyIt}`);
    };

    const tried = needs.filter((each) => ofBucket.result === "ok" || each.files === undefined);
    return [
      ...(files.length === 0
        ? []
        : [{ kind: "mirror" as const, name: location, ...ofBucket, neededBy: needs.map(({ path }) => path) }]),
      ...tried.map((each): Finding => ({
        kind: "mirror",
        name: each.requirement.title,
        ...verdictFor(each.requirement, each.files),
        neededBy: [each.path],
      })),
      ...manifests.flatMap(({ path, software }): Finding[] => {
        const names = [...new Set(software.sources.flatMap((source) => unconfirmedPackages(software, source, lock)))];
        const verdict = warning(`${names.join(", ")} could come from a vendor, and the bucket would lack them`, copyIt);
        return names.length === 0
          ? []
          : [{ kind: "package", name: "packages without a repository", ...verdict, neededBy: [path] }];
      }),
    ];
  });
}
