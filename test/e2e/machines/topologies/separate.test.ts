import { provesCluster } from "./proof";
import { provesRestore } from "./restore";
import { ScalingProof } from "./scaling";
import { SEPARATE } from "./topologies";

const scaling = new ScalingProof();

// The same machines fail, reboot and are replaced in `shared`.
provesCluster(scaling.addPool(SEPARATE), (topology, observe) => {
  scaling.describe(observe);
  provesRestore(topology, observe);
});
