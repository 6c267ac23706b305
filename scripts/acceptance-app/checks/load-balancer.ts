import { targetGroup } from "../clean-up/feature-kinds";
import { applicationUrlOf, CLIENT, TRAEFIKS } from "../platform/settings";
import { Check, ensure } from "./check";
import { deployment } from "./setup";

/** Prints the status, and the address that has answered. */
const REQUEST = "curl -fs -o /dev/null --max-time 10 -w '%{http_code} %{remote_ip}'";

export const loadBalancer: Check = {
  name: "load-balancer",
  needs: deployment,
  emulatorLacks: "its load balancers only imitate AWS's documentation",
  isRehearsed: true,
  losesNoRequest: true,
  async run({ account, machines, shell }) {
    const groups = await targetGroup.find(account);
    ensure(groups.length > 0, "the run has no target group");
    for (const TargetGroupArn of groups) {
      await shell.waitFor(`the load balancer to find ${TRAEFIKS.join(" and ")} healthy`, 5, async () => {
        type Target = { TargetHealth: { State: string } };
        const targets = await account.list<Target>("elbv2 describe-target-health", "TargetHealthDescriptions", {
          TargetGroupArn,
        });
        return targets.length === TRAEFIKS.length && targets.every(({ TargetHealth }) => TargetHealth.State === "healthy");
      });
    }

    const traefiks = await Promise.all(TRAEFIKS.map((name) => machines.named(name)));
    await shell.waitFor(`the application to answer ${CLIENT} through the load balancer`, 10, async () => {
      const [status, address] = (await machines.run(CLIENT, `${REQUEST} ${applicationUrlOf(account.run)} || true`)).split(" ");
      return status === "200" && traefiks.every(([traefik]) => traefik.address !== address);
    });
    return "its targets are healthy, and the application's name leads through it";
  },
};
