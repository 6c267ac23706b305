import { OptionalSetting, Properties, unlessEmpty } from "../code/code";
import { whyNotLiteral } from "../text";
import { OF_START_SCRIPT, Settings } from "./settings";
import { size } from "./values";

const MIB = 2 ** 20;

/** Options that the library's units have too. */
const SAME = ["-Dscala.concurrent.context.minThreads=5", "-Dscala.concurrent.context.maxThreads=64"];

/** Returns `heapSize` and `javaOpts`. */
export function javaProperties(settings: Settings, options = settings.daemon.javaOptions ?? []): Properties {
  const heaps = options.flatMap((option) => {
    const [, amount, unit] = /^-(?:Xmx|XX:MaxHeapSize=)(\d+)([kmgt]?)$/i.exec(option) ?? [];
    return amount === undefined ? [] : Number(amount) * 1024 ** " kmgt".indexOf(unit.toLowerCase() || " ");
  });
  const memory = Math.min(...settings.instances.map(({ machine }) => machine.system.memoryMiB));
  // Without a limit, Java takes up to a quarter of the memory. The library's default could be too small for the data.
  const heap = heaps.at(-1) ?? Math.ceil(memory / 4 / 128) * 128 * MIB;
  if (heaps.length === 0) {
    settings.note(
      "change",
      `Java chose the size of the heap. The project has a quarter of the memory, ${heap / MIB} MiB, as its limit and as its initial size. Lower heapSize if that is more than it needs.`,
    );
  }
  const initial = options.find((option) => option.startsWith("-Xms"));
  if (heaps.length > 0 && initial !== undefined && !options.includes(initial.replace("-Xms", "-Xmx"))) {
    settings.note("change", `The heap starts at its limit of ${heap / MIB} MiB instead of ${initial}.`);
  }
  const replaced = options.filter((option) => OF_START_SCRIPT.test(option));
  if (replaced.length > 0) {
    const names = replaced.map((option) => option.split("=")[0]).join(", ");
    settings.note("change", `The library's service has its own settings for logs and the process, instead of ${names}.`);
  }
  const others = options.filter(
    (option) => !/^-(Xm[sx]|XX:(Max|Initial)HeapSize=)/.test(option) && ![...replaced, ...SAME].includes(option),
  );
  const javaOpts = others.flatMap((option) => {
    const reason = whyNotLiteral(option);
    if (reason !== undefined) {
      settings.note(
        "first",
        `The project omits the Java option ${option}, which ${reason}. Move it into a file, or remove it, and adopt again.`,
      );
    }
    return reason === undefined
      ? new OptionalSetting(option, `the Java option ${option}`, /auth|ssl|acl|secur/i.test(option))
      : [];
  });
  return {
    heapSize: heap === 512 * MIB ? undefined : new OptionalSetting(size(heap), `a heap of ${Math.round(heap / MIB)} MiB`, false),
    javaOpts: unlessEmpty(javaOpts),
  };
}
