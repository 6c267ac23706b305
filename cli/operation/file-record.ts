import { existsSync, readFileSync, renameSync, writeFileSync } from "node:fs";
import { join } from "node:path";
import { parseJson } from "../../lib/core/parse-json";
import { DeployedStack } from "../cluster/cluster";
import { nowInSeconds, OperationRecord, RecordStore, StoredRecord } from "./record";
import { checkedRecord } from "./untrusted";

interface Content {
  readonly version: number;
  readonly time: number;
  readonly record?: unknown;
}

/**
 * Stores the record in a file beside the synthesized stack. This is for an app without `access` to any voter, in which commands
 * cannot stop voters or drain agents. The file lets a command continue its operation, but does not lock out other computers.
 */
export class FileRecord implements RecordStore {
  public readonly name: string;

  public constructor({ terraform }: DeployedStack) {
    this.name = join(terraform.directory, "operation.json");
  }

  public async read(): Promise<StoredRecord> {
    return this.current();
  }

  public async write(version: number, record?: OperationRecord): Promise<StoredRecord> {
    const before = this.current();
    if (before.version !== version) {
      return before;
    }
    const content: Content = { version: version + 1, time: nowInSeconds(), record: record ?? before.record };
    writeFileSync(`${this.name}.new`, JSON.stringify(content));
    renameSync(`${this.name}.new`, this.name);
    return { version: content.version, age: 0, isWritten: true, claims: [] };
  }

  private current(): StoredRecord {
    const content = existsSync(this.name) ? parseJson<Content>(readFileSync(this.name, "utf8")) : undefined;
    const { version = -1, time = 0, record } = content ?? {};
    return { version, age: nowInSeconds() - time, record: checkedRecord(record), isWritten: false, claims: [] };
  }
}
