import * as fc from "fast-check";
import { Duration, Size } from "../../../lib/core";
import { findFlag } from "../../../lib/mesos/flags/flag-catalogue";
import { FlagScope } from "../../../lib/mesos/flags/flag-catalogue";
import { renderValue } from "../../../lib/mesos/flags/render-value";
import { bytes, milliseconds } from "./stout";

const render = (scope: FlagScope, property: string, value: unknown) =>
  renderValue("Stack/X", findFlag("Stack/X", scope, property), value);

const failure = (scope: FlagScope, property: string, value: unknown) => {
  try {
    return `rendered ${render(scope, property, value)}`;
  } catch (error) {
    return (error as Error).message.replace("[Stack/X] ", "");
  }
};

describe("writes", () => {
  test.each([
    ["master", "quiet", true, "true"],
    ["master", "quiet", false, "false"],
    ["libprocess", "mesosLogAutoCompactDisabled", true, "1"],
    ["libprocess", "mesosLogAutoCompactDisabled", false, "0"],
    ["master", "roles", [], ""],
    ["master", "roles", ["a", "b"], "a,b"],
    ["agent", "hostPathVolumeForceCreation", ["/a", "/b"], "/a:/b"],
    ["agent", "imageProviders", ["docker"], "docker"],
    ["agent", "gcDiskHeadroom", 0, "0"],
    ["agent", "gcDiskHeadroom", 1, "1"],
    ["master", "recoveryAgentRemovalLimit", "0%", "0%"],
    ["master", "recoveryAgentRemovalLimit", "99.5%", "99.5%"],
    ["master", "recoveryAgentRemovalLimit", "100%", "100%"],
    ["master", "agentPingTimeout", Duration.seconds(1), "1secs"],
    ["master", "agentPingTimeout", Duration.minutes(15), "15mins"],
    ["master", "credentials", "file:///etc/mesos/credentials", "file:///etc/mesos/credentials"],
    ["agent", "docker", "docker", "docker"],
    ["agent", "dockerRegistry", "/srv/images", "/srv/images"],
    ["agent", "domainSocketLocation", "systemd:mesos", "systemd:mesos"],
    ["agent", "domainSocketLocation", `/${"x".repeat(106)}`, `/${"x".repeat(106)}`],
    ["libprocess", "metricsSnapshotEndpointRateLimit", "", ""],
    ["agent", "cgroupsNetClsSecondaryHandles", "0x0001,0xFFFF", "0x0001,0xFFFF"],
    ["agent", "defaultContainerInfo", { type: "MESOS", hostname: undefined }, '{"type":"MESOS"}'],
    ["agent", "executorEnvironmentVariables", { A: 'line\n"two"' }, '{"A":"line\\n\\"two\\""}'],
  ] as const)("%s %s %o as %j", (scope, property, value, text) => {
    expect(render(scope, property, value)).toBe(text);
  });
});

describe("rejects the wrong type", () => {
  test.each([
    ["master", "quiet", "yes", "true or false"],
    ["master", "quiet", 1, "true or false"],
    ["master", "logbufsecs", "5", "a whole number of at least 0"],
    ["master", "logbufsecs", 1.5, "a whole number of at least 0"],
    ["master", "logbufsecs", NaN, "a whole number of at least 0"],
    ["agent", "gcDiskHeadroom", Infinity, "a number from 0 to 1"],
    ["master", "agentPingTimeout", "10mins", "a Duration from 1secs to 15mins, such as Duration.seconds(30)"],
    ["master", "agentPingTimeout", 10, "a Duration from 1secs to 15mins, such as Duration.seconds(30)"],
    ["agent", "fetcherCacheSize", "2GB", "a Size, such as Size.mebibytes(64)"],
    ["agent", "fetcherCacheSize", Duration.seconds(1), "a Size, such as Size.mebibytes(64)"],
    ["agent", "containerizers", "mesos,docker", 'a list with at least one text, such as ["a", "b"]'],
    ["master", "authenticators", ["crammd5"], "one text, not a list"],
    ["master", "webuiDir", null, "text without line breaks, and without spaces at its ends"],
  ] as const)("%s %s %o", (scope, property, value, expected) => {
    expect(failure(scope, property, value)).toContain(`the flag ${property} must be ${expected}, got `);
  });
});

describe("rejects values out of range", () => {
  test.each([
    ["master", "agentPingTimeout", Duration.milliseconds(999), "from 1secs to 15mins"],
    ["master", "agentPingTimeout", Duration.minutes(16), "from 1secs to 15mins"],
    ["master", "agentReregisterTimeout", Duration.seconds(599), "of at least 10mins"],
    ["master", "maxAgentPingTimeouts", 0, "of at least 1"],
    ["master", "offerTimeout", Duration.seconds(0), "of more than 0secs"],
    ["master", "allocatorAgentRecoveryFactor", 1.01, "from 0 to 1"],
    ["master", "advertisePort", 65536, "from 1 to 65535"],
    ["master", "maxCompletedFrameworks", -1, "of at least 0"],
    ["agent", "gcDiskHeadroom", -0.1, "from 0 to 1"],
    ["agent", "executorReregistrationTimeout", Duration.seconds(16), "from 0 to 15secs"],
    ["agent", "registrationBackoffFactor", Duration.seconds(61), "from 0 to 1mins"],
    ["agent", "defaultContainerShmSize", Size.bytes(0), "of more than 0B"],
    ["libprocess", "numWorkerThreads", 0, "from 1 to 1024"],
    ["libprocess", "numWorkerThreads", 1025, "from 1 to 1024"],
    ["libprocess", "glogV", 4, "from 0 to 3"],
  ] as const)("%s %s %s", (scope, property, value, range) => {
    expect(failure(scope, property, value)).toMatch(
      new RegExp(`^the flag ${property} must be a (whole number|number|Duration|Size) ${range}(, such as .*)?, got ${value};`),
    );
  });
});

describe("rejects values that Mesos does not have", () => {
  test.each([
    ["master", "loggingLevel", "info", "INFO, WARNING, ERROR", undefined],
    ["master", "loggingLevel", "WARNNG", "INFO, WARNING, ERROR", "WARNING"],
    ["master", "registry", 7, "replicated_log, in_memory", undefined],
    ["agent", "launcher", "lxc", "linux, posix", undefined],
    ["agent", "reconfigurationPolicy", "any", "equal, additive", undefined],
    ["agent", "imageProvisionerBackend", "overlayfs", "aufs, bind, copy, overlay", "overlay"],
    ["agent", "containerizers", ["mesos", "dockr"], "mesos, docker", "docker"],
    ["agent", "imageProviders", ["oci"], "APPC, DOCKER", undefined],
    ["libprocess", "sslHostnameValidationScheme", "dns", "legacy, openssl", undefined],
  ] as const)("%s %s %o", (scope, property, value, allowed, nearest) => {
    expect(failure(scope, property, value)).toContain(`the flag ${property} must be one of ${allowed}, got `);
    expect(failure(scope, property, value)).toMatch(nearest === undefined ? /; omit it/ : `; did you mean ${nearest}?`);
  });
});

describe("rejects malformed text", () => {
  test.each([
    ["master", "agentRemovalRateLimit", "1 per 10mins"],
    ["master", "agentRemovalRateLimit", "1/10"],
    ["master", "agentRemovalRateLimit", "0/10mins"],
    ["master", "recoveryAgentRemovalLimit", "50"],
    ["master", "recoveryAgentRemovalLimit", "100.5%"],
    ["master", "recoveryAgentRemovalLimit", "101%"],
    ["master", "minAllocatableResources", "cpus"],
    ["master", "minAllocatableResources", "ports:[1-2]"],
    ["master", "advertiseIp", "master-1"],
    ["master", "advertiseIp", "::1"],
    ["master", "authenticators", "crammd5,other"],
    ["master", "weights", ["a:2"]],
    ["master", "weights", ["a=-1"]],
    ["master", "credentials", '{"credentials":[]}'],
    ["master", "webuiDir", "webui"],
    ["master", "webuiDir", "file:///webui"],
    ["agent", "ip6", "192.0.2.1"],
    ["agent", "cgroupsNetClsPrimaryHandle", "0x0000"],
    ["agent", "cgroupsNetClsPrimaryHandle", "16"],
    ["agent", "cgroupsNetClsPrimaryHandle", "0x12345"],
    ["agent", "cgroupsNetClsSecondaryHandles", "0x0001"],
    ["agent", "cgroupsNetClsSecondaryHandles", "0x0000,0x0001"],
    ["agent", "nvidiaGpuDevices", ["gpu0"]],
    ["agent", "agentSubsystems", ["Memory"]],
    ["agent", "dockerRegistry", "registry.example.com"],
    ["agent", "hostPathVolumeForceCreation", ["data"]],
    ["agent", "volumeGidRange", "10000"],
    ["agent", "volumeGidRange", "[]"],
    ["agent", "volumeGidRange", "[20-10]"],
    ["agent", "httpCorsAllowedOrigins", ["https://mesos.example.com/"]],
    ["agent", "domainSocketLocation", `/${"x".repeat(107)}`],
    ["libprocess", "ip6", "::x"],
    ["libprocess", "metricsSnapshotEndpointRateLimit", "10"],
  ] as const)("%s %s %j", (scope, property, value) => {
    expect(failure(scope, property, value)).toMatch(
      new RegExp(`^the flag ${property} must be .*, got .*; omit it to use the default`),
    );
  });

  test.each(["a\nb", " a", "a ", "a\r", "a\0b", "\ta"])("%j, which Mesos would change", (text) => {
    expect(failure("agent", "cgroupsRoot", text)).toMatch(
      /^the flag cgroupsRoot must be text without line breaks, and without spaces at its ends/,
    );
  });

  test.each([
    ["agent", "cgroupsRoot", ""],
    ["agent", "perfEvents", []],
    ["agent", "launcherDir", ""],
  ] as const)("the empty value %s %s %j", (scope, property, value) => {
    expect(failure(scope, property, value)).toMatch(
      new RegExp(`^the flag ${property} must be (text|a list with at least one text)`),
    );
  });

  test.each([
    ["perfEvents", ["a b"], ","],
    ["perfEvents", ["a,b"], ","],
    ["perfEvents", [""], ","],
    ["perfEvents", [7], ","],
    ["hostPathVolumeForceCreation", ["/a:/b"], ":"],
  ] as const)("%s %j, because Mesos would split it", (property, value, separator) => {
    expect(failure("agent", property, value)).toContain(`a list of texts without spaces and "${separator}", got `);
  });

  test("a list with a duplicate", () => {
    expect(failure("agent", "containerizers", ["mesos", "mesos"])).toBe(
      'the flag containerizers must be a list without duplicates, got "mesos"; remove one of them',
    );
  });
});

describe("random values", () => {
  const nanoseconds = fc.oneof(
    fc.nat(),
    fc.maxSafeNat(),
    fc.integer({ min: 0, max: 10_000 }).map((n) => n * 60e9),
  );

  test("durations keep their value to the nanosecond or 15 digits", async () => {
    await fc.assert(
      fc.property(nanoseconds, (ns) => {
        const text = render("master", "registryStoreTimeout", Duration.milliseconds(ns / 1e6));
        expect(text).toMatch(/^[0-9]+[a-z]+$/);
        expect(Math.abs(milliseconds(text) * 1e6 - ns)).toBeLessThanOrEqual(Math.max(1, ns * 5e-15));
      }),
    );
  });

  test("sizes keep their value", async () => {
    await fc.assert(
      fc.property(
        fc.oneof(
          fc.maxSafeNat(),
          fc.nat(4096).map((n) => n * 1024 ** 3),
        ),
        (size) => {
          expect(bytes(render("agent", "fetcherCacheSize", Size.bytes(size)))).toBe(size);
        },
      ),
    );
  });

  test("lists keep their items or are rejected", async () => {
    await fc.assert(
      fc.property(fc.uniqueArray(fc.string(), { minLength: 1 }), (items) => {
        const whole = items.every((item) => /^[^\s,]+$/.test(item));
        const text = failure("agent", "perfEvents", items);
        expect(whole ? render("agent", "perfEvents", items).split(",") : text.startsWith("the flag")).toEqual(
          whole ? items : true,
        );
      }),
    );
  });

  test("JSON keeps its value on one line", async () => {
    await fc.assert(
      fc.property(
        fc.dictionary(
          fc.string(),
          fc.jsonValue().filter((value) => !JSON.stringify(value).includes("null")),
        ),
        (object) => {
          const json = { ...object };
          const text = render("agent", "dockerConfig", json);
          expect(JSON.parse(text)).toEqual(JSON.parse(JSON.stringify(json)));
          expect(text).not.toMatch(/[\r\n]/);
        },
      ),
    );
  });

  test("text stays unchanged or is rejected", async () => {
    await fc.assert(
      fc.property(fc.string({ unit: "binary", minLength: 1 }), (text) => {
        const kept = text.trim() === text && !/[\r\n\0]/.test(text);
        expect(failure("agent", "cgroupsRoot", text)).toEqual(
          kept ? `rendered ${text}` : expect.stringContaining("the flag cgroupsRoot must be text without line breaks"),
        );
      }),
    );
  });
});
