import { VENDORS } from "../../../../lib/machine/software/vendors";
import { describeWithTerraform } from "../../../support/embedded-aws";
import { eventually } from "../../../support/eventually";
import { describeMachines } from "../../../support/machine";
import { SMALLEST, VOTERS } from "./programs";
import { askTask } from "./story";
import { Deployment, User } from "./user";

const WRONG_FLAG = 'extraFlags: { no_such_flag: "1" }, ';

describeWithTerraform("with Terraform", () =>
  describeMachines("voters whose first start fails", () => {
    let user: User;
    const step = (title: string, body: () => Promise<void>) => test(title, () => user.keepingLogs(title, body), 1_500_000);
    const stateOf = async (hostname: string) => (await user.bench.machine(hostname).services()).zookeeper.active;
    const expectSuccess = ({ status, error }: Deployment) => expect(status === 0 ? "" : error).toBe("");

    beforeAll(async () => {
      user = await User.start(SMALLEST.replace('cluster: "my-cluster"', `${WRONG_FLAG}$&`));
    });
    afterAll(() => user?.stop());

    /** Gives machines empty volumes and a boot that fails. Then runs their boot steps again, when the cause is gone. */
    async function deployWithoutData(hostnames: readonly string[]): Promise<Deployment> {
      const { vendors, key, bench, terraform } = user;
      vendors.files.set(VENDORS.clusterd.key, key.revoked(key.valid));
      for (const machine of hostnames.map((hostname) => bench.machine(hostname))) {
        await machine.run(
          "systemctl stop zookeeper mesos-master; find /var/lib/zookeeper $(cat /etc/mesos-master/work_dir) -mindepth 1 -delete; sync",
        );
        await machine.replace();
        machine.expectBrokenBoot();
      }
      await Promise.all(hostnames.map((hostname) => bench.machine(hostname).cloudInitEnded()));
      vendors.files.set(VENDORS.clusterd.key, key.valid);
      const steps = (await terraform.resources()).filter(({ name }) => hostnames.some((each) => name.includes(`_${each}_boot_`)));
      return user.deploy({ flags: steps.map(({ type, name }) => `-replace=${type}.${name}`) });
    }

    step("a master that exits at once stops the apply with its log", async () => {
      const { status, error } = await user.deploy();
      expect(status).toBe(1);
      for (const hostname of VOTERS) {
        expect(error).toMatch(new RegExp(`mesos-master on ${hostname} .*has exited 5 times.*no_such_flag`));
      }
    });

    step("one more deployment starts all masters, and restarts no running service without a check", async () => {
      user.edit(WRONG_FLAG, "");
      const deployment = await user.deploy();
      expectSuccess(deployment);
      expect(deployment.progress).not.toMatch(/_boot_.*restarting zookeeper/);
      await Promise.all(user.bench.machines.map((machine) => machine.checkSoundness()));
      await eventually(60, async () => expect(await askTask(user)).toMatch(/^Hello from /));
    });

    step("an empty voter joins the quorum of the others", async () => {
      expectSuccess(await deployWithoutData(["mesos-3"]));
      await eventually(120, async () => expect(await user.run("status", "--plan-timeout=0")).toMatchObject({ status: 0 }));
    });

    step("an empty majority does not start, and status names the loss", async () => {
      user.edit("systemsManager()", "systemsManager({ healthTimeout: mesos.Duration.seconds(20) })");
      const { status, error } = await deployWithoutData(["mesos-2", "mesos-3"]);
      expect(status).toBe(1);
      expect(error).toContain("zookeeper on mesos-2 has no data, and must not start without a quorum of the others");
      expect(await Promise.all(VOTERS.map(stateOf))).toEqual(["active", "inactive", "inactive"]);
      const { output } = await user.run("status", "--plan-timeout=0");
      expect(output).toMatch(/mesos-2, mesos-3 have lost their data[^]*restore my-cluster --lost-quorum/);
    });
  }),
);
