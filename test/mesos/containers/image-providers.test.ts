import { ImageProvider } from "../../../lib";
import { agent, flagFiles, XENIAL } from "./agents";

test("adds isolators, and stores images in the work directory", () => {
  const machine = agent({ imageProviders: [ImageProvider.DOCKER], workDir: "/srv/mesos" });
  expect(flagFiles(machine)).toMatchObject({
    image_providers: "docker",
    isolation: "cgroups/cpu,cgroups/mem,filesystem/linux,docker/runtime",
    docker_store_dir: "/srv/mesos/store/docker",
  });
  expect(flagFiles(machine)).not.toHaveProperty("appc_store_dir");
  expect(machine.packages).toContain("curl");
});

test("supports both formats and a custom store", () => {
  const imageProviders = [ImageProvider.APPC, ImageProvider.DOCKER];
  expect(flagFiles(agent({ ...XENIAL, imageProviders, flags: { dockerStoreDir: "/mnt/images" } }))).toMatchObject({
    image_providers: "appc,docker",
    isolation: "cgroups/cpu,cgroups/mem,filesystem/linux,appc/runtime,docker/runtime",
    docker_store_dir: "/mnt/images",
    appc_store_dir: "/var/lib/mesos/store/appc",
  });
});

test("removes unused Docker images before their disk is full, if Mesos can", () => {
  const policy = (props: object) => flagFiles(agent({ imageProviders: [ImageProvider.DOCKER], ...props })).image_gc_config;
  expect(JSON.parse(policy({}))).toEqual({ image_disk_headroom: 0.3, image_disk_watch_interval: { nanoseconds: 300e9 } });
  const imageGcConfig = { image_disk_headroom: 0.05, image_disk_watch_interval: { nanoseconds: 1e9 } };
  expect(JSON.parse(policy({ flags: { imageGcConfig } }))).toEqual(imageGcConfig);
  expect(policy(XENIAL)).toBeUndefined();
});

test("rejects an empty list, the posix launcher, and the flag for the same setting", () => {
  expect(() => agent({ imageProviders: [] })).toThrow(/imageProviders must not be empty; add an item, or omit the property$/);
  expect(() => agent({ imageProviders: [ImageProvider.DOCKER], flags: { launcher: "posix" } })).toThrow(
    /the isolator filesystem\/linux requires the launcher linux/,
  );
  expect(() => agent({ imageProviders: [ImageProvider.DOCKER], flags: { imageProviders: ["APPC"] } })).toThrow(
    /flags.imageProviders.*imageProviders/,
  );
});
