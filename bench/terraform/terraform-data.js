const { TerraformResource } = require("cdktf");

/** A hand-written class for terraform_data. cdktf's own class runs `terraform version` for each resource during synthesis. */
class TerraformData extends TerraformResource {
  static tfResourceType = "terraform_data";

  constructor(scope, id, { input, triggersReplace, ...config }) {
    super(scope, id, { terraformResourceType: TerraformData.tfResourceType, ...config });
    this.attributes = { input, triggers_replace: triggersReplace };
  }

  /** @returns {string} */
  get id() {
    return this.getStringAttribute("id");
  }

  synthesizeAttributes() {
    return this.attributes;
  }
}

module.exports = { TerraformData };
