import { withoutLogin } from "../../../lib/contracts/software/software-list";
import { parseJson } from "../../../lib/core/parse-json";
import { getOrCreate } from "../../collections";
import { Failure } from "../../failure";
import { fetchBytes } from "../../software/download";
import { Catalogue, HistoryJson, OffersJson } from "./catalogue";

/** A server in the layout of updates.jenkins.io, which site/LAYOUT.md of jenkins-infra/update-center2 describes. */
export class UpdateCenter {
  private readonly files = new Map<string, Promise<Buffer>>();

  public constructor(private readonly url: string) {
    if (!/^https:\/\/[^\s?#]+(?<!\.json)$/.test(url)) {
      throw new Failure(
        `--update-center must be the https URL of a folder, because machines trust its checksums, got ${withoutLogin(url)}`,
        "use the folder that has update-center.actual.json and plugin-versions.json",
      );
    }
  }

  public async catalogueFor(jenkins: string): Promise<Catalogue> {
    const offers = await this.read<OffersJson>(`update-center.actual.json?version=${jenkins}`);
    return new Catalogue(offers, await this.read<HistoryJson>("plugin-versions.json"));
  }

  private async read<Json extends OffersJson | HistoryJson>(name: string): Promise<Json> {
    const url = `${this.url.replace(/\/+$/, "")}/${name}`;
    const json = parseJson<Json | null>((await getOrCreate(this.files, url, () => fetchBytes(url))).toString());
    if (typeof json?.plugins !== "object" || json.plugins === null) {
      throw new Failure(`${withoutLogin(url)} is not JSON with a list of plugins`, "check --update-center and https_proxy");
    }
    return json;
  }
}
