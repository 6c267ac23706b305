require("./jest-globals");
const { expect } = require("expect");
const { execFileSync } = require("node:child_process");
const { mkdirSync, writeFileSync } = require("node:fs");
const { basename, join } = require("node:path");
const { makeOnce, PROJECT, WORK } = require("../scripts/embedded-aws/folders");
const { printFigure } = require("../test/e2e/machines/figures");
const { ShopChecks } = require("../test/e2e/machines/shop/shop-checks");
const { ShopProject } = require("../test/e2e/machines/shop/shop-project");
const { KEY_PARAMETER } = require("../test/e2e/machines/shop/shop-stack");
const { realTraefikRelease } = require("../test/support/services/real-traefik");
const { missingForRealServices } = require("./real-services");
const { comparison } = require("./rows");

const BASELINE = { commit: "36d78a36", traefik: "2.11.64" };
const FIRST = { tag: "3", banner: "open", instances: 2, hasDefaultTimeouts: true };
const NEW_TAGS = ["4", "5"];
const KEY = "7be0c1f94a26d853";

/** @param {boolean} once */
async function releaseBenchmark(once) {
  const tags = once ? NEW_TAGS.slice(0, 1) : NEW_TAGS;
  // Two cores cannot run both clusters at once.
  const ours = await withShop(new ShopProject(), undefined, async (shop) => {
    const times = await timeReleases(shop, tags);
    await expectRollbackOfLateCrash(shop);
    return times;
  });

  const earlier = new ShopProject();
  mkdirSync(earlier.packages, { recursive: true });
  realTraefikRelease(BASELINE.traefik).forEach((content, url) => writeFileSync(join(earlier.packages, basename(url)), content));
  const against = await withShop(earlier, baselineCommand(), (shop) => timeReleases(shop, tags));

  return [
    comparison({ what: "a new tag", unit: "ms", values: ours.releases, against: against.releases, budget: 0.9, target: 0.6 }),
    comparison({
      what: "a rollback by hand",
      unit: "ms",
      values: ours.rollbacks,
      against: against.rollbacks,
      budget: 0.65,
      target: 0.4,
    }),
  ];
}

/** The command of the earlier release, built from the project's history. */
function baselineCommand() {
  const folder = join(WORK, "released", BASELINE.commit);
  makeOnce(folder, (cwd) => {
    mkdirSync(cwd);
    execFileSync("sh", ["-ec", 'git -C "$0" archive "$1" | tar x; npm ci', PROJECT, BASELINE.commit], { cwd, stdio: "pipe" });
  });
  return join(folder, "build/cli/main.js");
}

/**
 * @template Result
 * @param {ShopProject} project
 * @param {string | undefined} command
 * @param {(shop: ShopChecks) => Promise<Result>} use
 */
async function withShop(project, command, use) {
  await project.create(command);
  try {
    await project.boot();
    await project.createDatabase();
    await project.putSecret(KEY_PARAMETER, KEY);
    const shop = new ShopChecks(project);
    await shop.deploy(FIRST);
    return await use(shop);
  } finally {
    await project.remove();
  }
}

/** @type {(shop: ShopChecks, tags: string[]) => Promise<{ releases: number[], rollbacks: number[] }>} */
async function timeReleases(shop, tags) {
  const timed = async (situation, tag) => {
    const { result } = await shop.losingNoRequest(situation, async () => {
      const start = performance.now();
      await shop.deploy({ ...FIRST, tag });
      return performance.now() - start;
    });
    printFigure(`${situation} took ${Math.round(result / 1000)} s`);
    await shop.expectAllThree(tag, KEY);
    return result;
  };

  const [releases, rollbacks] = [[], []];
  for (const tag of tags) {
    releases.push(await timed("a new tag", tag));
    rollbacks.push(await timed("a rollback by hand", FIRST.tag));
  }
  return { releases, rollbacks };
}

/** @param {ShopChecks} shop a shorter watch would be faster, and miss this */
async function expectRollbackOfLateCrash(shop) {
  const output = await shop.failToDeploy({ ...FIRST, cmd: "sh serve.sh & sleep 50; exit 1" });
  expect(output).toMatch(/rolled back \/api .* which is healthy/);
  printFigure("a program that crashes after 50 s was rolled back");
}

module.exports = {
  title: "npm run deploy of a tag for an API, a worker, and a job on real services, against 0.6.0, on the clock",
  missing: missingForRealServices,
  run: releaseBenchmark,
};
