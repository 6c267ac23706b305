import { cpSync, mkdirSync } from "fs";
import { join } from "path";
import { FakeDownloads } from "../../../fakes/vendors/fake-downloads";
import { packFakeTelegraf } from "../../../fakes/vendors/fake-telegraf";

/** Packs the program that TELEGRAF names like the vendor's package. */
export function packTelegraf(fakes: FakeDownloads, folder: string): void {
  mkdirSync(folder);
  cpSync(process.env.TELEGRAF ?? "", join(folder, "telegraf"));
  packFakeTelegraf(fakes, { "usr/bin": { folder } });
}
