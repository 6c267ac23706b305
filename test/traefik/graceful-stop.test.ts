import { parse } from "@iarna/toml";
import { SynthesizedCluster, TraefikDiscoveryProps } from "../../lib";
import { Synthesized } from "../support/cluster";
import { published } from "./published";

const lifeCycle = { requestAcceptGraceTimeout: "120s", graceTimeOut: "10s" };

function balanced(props: Partial<TraefikDiscoveryProps>) {
  const { stack, traefik } = published([], { loadBalancer: true, ...props });
  const machine = SynthesizedCluster.fromStack(stack).machine("traefik-1");
  return {
    stack,
    settings: parse(machine.file("/etc/traefik/traefik.toml").content),
    unit: machine.file("/usr/local/lib/systemd/system/traefik.service").content,
    manifest: traefik?.nodes._machines.services,
  };
}

test("the load balancer, systemd, and the commands wait until a stopping Traefik has sent its clients away", () => {
  const { stack, settings, unit, manifest } = balanced({});

  expect(settings).toMatchObject({ entryPoints: { http: { transport: { lifeCycle, keepAliveMaxTime: "20s" } } } });
  expect(unit).toContain("\nTimeoutStopSec=140\n");
  expect(manifest).toMatchObject([{ stopSeconds: 140 }]);
  expect(Synthesized.of(stack).resource("aws_lb_target_group", "Traefik/LoadBalancer/Targets80").target_health_state).toEqual([
    { enable_unhealthy_connection_termination: false, unhealthy_draining_interval: 180 },
  ]);
});

test("systemd also waits for the user's longer time", () => {
  const extraFlags = { "entryPoints.http.transport.lifeCycle.graceTimeOut": "1m5s" };
  expect(balanced({ extraFlags }).unit).toContain("\nTimeoutStopSec=195\n");
});

test("Traefik 1.7 waits for the load balancer too", () => {
  expect(balanced({ binary: { version: "1.7.33" } })).toMatchObject({
    settings: { lifeCycle },
    manifest: [{ stopSeconds: 140 }],
  });
});
