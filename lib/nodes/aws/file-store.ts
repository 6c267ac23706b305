import { Construct } from "constructs";
import { S3Object } from "../../core/aws";
import { Fn, Lazy, TerraformLocal, TerraformResource, Token } from "../../core/terraform";
import { putFile } from "../../in-place-update/render-script";
import { fileTriggers } from "../../machine/file-triggers";
import { MachineFile } from "../../machine/machine-fragment";
import { StoredFiles } from "../../machine/stored-files";
import { lazyTemplate, renderTemplate } from "../../terraform/template";
import { triggerTemplates } from "../machine-builder";
import { MachineOptions } from "../machine-options";
import { privateBucket } from "./private-bucket";

/** Settings of package managers and trusted certificates, which the first boot needs before it can download the object. */
const NEEDED_EARLY = /^\/etc\/(apt|yum[\w.]*|dnf|pki|ssl)(\/|$)/;

/**
 * Stores the user's files, and if necessary the library's programs, for all machines of a group or a pool in one private object of S3. The object
 * is not specific to a machine, because these files contain no placeholders.
 */
export class FileStore extends Construct implements StoredFiles {
  public readonly url: string;
  public readonly readableUrls: string;
  public readonly sha256: string;

  /**
   * @param candidates returns the files to store. The list grows while the user adds components and contents
   * @param forTemplate whether an Auto Scaling group boots the files. It needs the previous ones until the new configuration has succeeded
   */
  public constructor(
    scope: Construct,
    { tags, access }: MachineOptions,
    private readonly candidates: () => readonly MachineFile[],
    forTemplate: boolean,
  ) {
    // Members of a group have their host name as ID, which contains no space.
    super(scope, "stored files");
    const text = new TerraformLocal(
      this,
      "text",
      lazyTemplate(() => renderTemplate(this.files.map(putFile).join(""))),
    ).asString;
    this.sha256 = Fn.sha256(text);
    // Every change gets a new key, even a return to earlier files. Terraform would otherwise delete the new object as the old one.
    const key = forTemplate ? `files-${this.addChange(this.sha256).getStringAttribute("id")}` : "files";
    const object = new S3Object(this, "object", {
      bucket: privateBucket(this, "mesos-files-", tags),
      key,
      lifecycle: forTemplate ? { createBeforeDestroy: true } : undefined,
      // Terraform needs quadratic time and memory to show the difference of long texts. Plans show the files in parts instead.
      content: Token.asString(Fn.sensitive(text)),
      // Objects can have only ten tags.
      overrideProvider: { defaultTags: { tags: {} } },
    });
    this.url = `s3://${object.bucket}/${key}`;
    this.readableUrls = forTemplate ? `s3://${object.bucket}/files-*` : this.url;
    // Otherwise, the template's configuration or the steps of the rolling update show the files.
    if (!forTemplate && access === undefined) {
      this.addChange(Lazy.anyValue({ produce: () => triggerTemplates(fileTriggers(this.files)) }));
    }
  }

  public get paths(): ReadonlySet<string> {
    return new Set(this.files.map(({ path }) => path));
  }

  /** Adds a resource that Terraform replaces when the files change. */
  private addChange(triggers: unknown): TerraformResource {
    const change = new TerraformResource(this, "files", { terraformResourceType: "terraform_data" });
    change.addOverride("triggers_replace", triggers);
    return change;
  }

  private get files(): MachineFile[] {
    return this.candidates()
      .filter(({ path }) => !NEEDED_EARLY.test(path))
      .sort((a, b) => (a.path < b.path ? -1 : 1));
  }
}
