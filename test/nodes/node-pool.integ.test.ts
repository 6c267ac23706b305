import { MachineAccess, SynthesizedCluster } from "../../lib";
import { withoutPoolLocals } from "../../lib/contracts/stack/pool-locals";
import { Synthesized } from "../support/cluster";
import { evaluate } from "../support/terraform/evaluate";
import { pool } from "./node-pool.fixtures";

test.each([1024, 1025, 9999])("Terraform finds all %d machines of a pool, also in one batch", (size) => {
  const { stack, nodes } = pool({ size, batchSize: size, access: MachineAccess.systemsManager() });
  const { resource } = withoutPoolLocals(Synthesized.of(stack).json);
  const [subnets, batch] = [resource.aws_network_interface, resource.null_resource].map(
    (blocks) => Object.values(blocks).at(-1)?.for_each,
  );
  const maps = evaluate<object[]>([subnets, batch].map((map) => String(map).replace(/ => .*/, " => i}}")));
  expect(maps.map(Object.keys)).toEqual([nodes.hostnames, nodes.hostnames]);
  expect(SynthesizedCluster.fromStack(stack).machine("agents-####").hostnames).toEqual(nodes.hostnames);
});
