import { basename } from "node:path";
import { Goldens } from "./support/golden";
import { filesIn, read } from "./support/manual";

const PROGRAM_OR_UNIT =
  /(?:\/usr\/local\/sbin|\/usr\/local\/lib\/systemd\/system)\/[\w.-]+(?=[ :"])|\/etc\/[\w/-]+\.(?:py|groovy)\b/g;

/** The golden stacks install these as a user's own content. */
const OF_USERS = ["node-exporter"];

test("the page on booting explains each program and unit of the golden machines and of the library's code", () => {
  const explained = [...read("docs/boot.md").matchAll(/`([\w./*-]+)`/g)].map(
    ([, name]) => new RegExp(`^${basename(name).replaceAll("*", ".+")}$`),
  );
  const sources = filesIn("lib").filter((path) => path.endsWith(".ts"));
  const paths = [new Goldens().text, ...sources.map((path) => read(path))].flatMap((text) => text.match(PROGRAM_OR_UNIT) ?? []);
  const names = new Set(paths.map((path) => basename(path).replace(/\.(service|timer|path)$/, "")));

  expect(names).toContain("write-secrets");
  expect([...names].filter((name) => !OF_USERS.includes(name) && !explained.some((each) => each.test(name)))).toEqual([]);
});
