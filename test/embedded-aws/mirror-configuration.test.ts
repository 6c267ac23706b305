import { mkdirSync, mkdtempSync, rmSync } from "fs";
import { tmpdir } from "os";
import { join } from "path";
import { mirrorConfiguration } from "../../embedded-aws/terraform-environment";

describe("mirrors of Terraform providers", () => {
  let place: string;
  beforeEach(() => {
    place = mkdtempSync(join(tmpdir(), "mirrors-"));
  });
  afterEach(() => {
    rmSync(place, { recursive: true });
  });

  function provider(mirror: string, type: string, version: string): void {
    mkdirSync(join(place, mirror, "registry.terraform.io", "hashicorp", type, version), { recursive: true });
  }

  test("supply the providers that they contain, and the registry supplies the rest", () => {
    provider("a/plugins", "aws", "5.100.0");
    provider("b", "null", "3.2.4");
    expect(mirrorConfiguration([place, "/no/such/place"], "5.100.0")).toBe(`provider_installation {
  filesystem_mirror {
    path    = "${place}/a/plugins"
    include = ["registry.terraform.io/hashicorp/aws"]
  }
  filesystem_mirror {
    path    = "${place}/b"
    include = ["registry.terraform.io/hashicorp/null"]
  }
  direct {
    exclude = ["registry.terraform.io/hashicorp/aws","registry.terraform.io/hashicorp/null"]
  }
}
`);
  });

  test("are not configured if they lack the required version of the AWS provider", () => {
    provider("a", "aws", "5.99.0");
    provider("b", "null", "3.2.4");
    expect(mirrorConfiguration([place], "5.100.0")).toBeUndefined();
  });

  test("are found in a search folder itself, and up to three levels deep", () => {
    provider(".", "aws", "5.100.0");
    expect(mirrorConfiguration([place], "5.100.0")).toContain(`path    = "${place}"`);
    rmSync(join(place, "registry.terraform.io"), { recursive: true });
    provider("a/b/c", "aws", "5.100.0");
    expect(mirrorConfiguration([place], "5.100.0")).toBeUndefined();
  });
});
