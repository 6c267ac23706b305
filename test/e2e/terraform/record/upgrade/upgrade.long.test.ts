import { describeWithAws } from "../../../../support/embedded-aws";
import { printedCode, printedProperties } from "./printed-code";
import { releasedJson, RELEASES, upgradedStack } from "./upgraded-stack";

const TIMEOUT = 1_200_000;

/** What the new defaults would change in AWS. */
const HARMS = /^(delete|replace) aws_(instance|ebs_volume|network_interface)\.|^update aws_dlm_lifecycle_policy\./;

describeWithAws("a MesosCluster from 0.4.0", (aws) => {
  test(
    "stops for each changed default, and passes with the printed properties",
    async () => {
      const stack = upgradedStack(aws(), "cluster");
      await stack.writeJson(releasedJson(RELEASES["0.4.0"], "cluster")).apply();

      const { text, consent } = await stack.refusal({});
      expect(printedCode(text)).toEqual({
        "Cluster/Nodes": ["retention: Duration.days(7) // in backup"],
        "Cluster/Store": ['hostnamePrefix: "prod-store"'],
        "Cluster/Store/Nodes": ["httpPutResponseHopLimit: 1"],
        "Cluster/Ci": ['hostnamePrefix: "prod-ci"', 'frameworkName: "ci"', expect.stringContaining("generatedPassword")],
        "Cluster/Orders": ['id: "/orders"'],
        "Cluster/Daily": ['id: "daily"'],
      });

      const kept = await stack.changes(printedProperties(text));
      expect(kept.filter((change) => HARMS.test(change))).toEqual([]);
      expect(kept.filter((change) => change.startsWith("update aws_instance."))).toEqual([]);

      // Jenkins' volume has its own guard.
      const { "Cluster/Ci": forJenkins } = printedProperties(text);
      const accepted = await stack.changes({ "Cluster/Ci": forJenkins }, consent);
      expect(accepted).toContainEqual(expect.stringMatching(/^delete aws_instance\..*"prod-store-0001"/));
      expect(accepted).toContainEqual(expect.stringMatching(/^update aws_dlm_lifecycle_policy\./));
      stack.remove();
    },
    TIMEOUT,
  );
});

describeWithAws("a composed stack from 0.3.0, which had no record", (aws) => {
  test(
    "stops in the plan",
    async () => {
      const stack = upgradedStack(aws(), "composed");
      await stack.writeJson(releasedJson(RELEASES["0.3.0"], "composed")).apply();
      const { text } = await stack.refusal({});
      expect(Object.keys(printedCode(text)).sort()).toEqual(["Agents", "Agents/Nodes", "Masters", "Nodes"]);
      // A condition that the plan cannot evaluate would fail only after the masters' update.
      const forMasters = await stack.refusal({ ...printedProperties(text), Masters: undefined });
      expect(printedCode(forMasters.text)).toEqual({ Masters: ["security: ClusterSecurity.open()"] });
      expect((await stack.changes(printedProperties(text))).filter((change) => HARMS.test(change))).toEqual([]);
      stack.remove();
    },
    TIMEOUT,
  );
});

describeWithAws("a composed stack that went from 0.4.0 to 0.5.0", (aws) => {
  test(
    "stops only for the defaults of later versions",
    async () => {
      const stack = upgradedStack(aws(), "composed");
      await stack.writeJson(releasedJson(RELEASES["0.4.0"], "composed")).apply();
      await stack.writeJson(releasedJson(RELEASES["0.5.0"], "composed")).apply();
      const { text } = await stack.refusal({});
      expect(Object.keys(printedCode(text)).sort()).toEqual(["Agents", "Masters"]);
      await stack.write(printedProperties(text)).apply();
      expect(await stack.changes(printedProperties(text))).toEqual([]);
      stack.remove();
    },
    TIMEOUT,
  );
});
