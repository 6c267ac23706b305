import { isUtf8 } from "node:buffer";
import { ANY_TOKEN, NUMBER_TOKEN } from "../../core/tokens";
import { MachineFile } from "../machine-fragment";
import { hasTerraformReference } from "../placeholders";

/** Text stays readable in plans, unless cdktf or the library would replace a part of it. */
export function fromBytes(bytes: Buffer): Pick<MachineFile, "content" | "encoding"> {
  const text = bytes.toString("utf8");
  const hasReference = hasTerraformReference(text) || text.search(ANY_TOKEN) >= 0 || text.search(NUMBER_TOKEN) >= 0;
  return isUtf8(bytes) && !text.includes("\0") && !hasReference
    ? { content: text }
    : { content: bytes.toString("base64"), encoding: "b64" };
}
