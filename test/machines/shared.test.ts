import { survivesOutages } from "./outages";
import { provesCluster } from "./proof";
import { SHARED } from "./topologies";

// Here a machine that fails takes a voter and a master with it.
provesCluster(SHARED, (topology, observe) => {
  // These containers forbid the kernel parameter for earlier probes, and the system call with which masters get theirs.
  observe("ZooKeeper keeps its idle connections for elections alive", async ({ cluster }) => {
    for (const machine of cluster.masters) {
      expect(await machine.run(`ss -Htno state established "( sport = :3888 or dport = :3888 )"`)).toContain("timer:(keepalive,");
    }
  });

  survivesOutages(topology, observe);
});
