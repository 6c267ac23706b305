import { MetronomeJob } from "../../lib";
import { deployed, load } from "../marathon/files/loading";
import { agent, flagFiles } from "../mesos/containers/agents";
import { inputOf, metronomeWithAccess } from "../metronome/jobs/jobs";
import { ENCODINGS, savedFile } from "../support/inputs/user-files";
import { ensemble } from "../zookeeper/zoo-cfg";

interface Kind {
  readonly name: string;
  /** Its second line has the first characters beyond ASCII. */
  readonly text: string;
  /** Returns what the cluster gets from the file. */
  readonly read: (file: string) => unknown;
  readonly expected: object;
}

const APPLICATION: Kind = {
  name: "an application",
  text: '{\n  "cmd": "echo größe",\n  "id": "/web",\n  "env": { "VERSION": 1.10 }\n}\n',
  read: (file) => deployed(load(file).stack).definition,
  expected: { id: "/web", cmd: "echo größe", env: { VERSION: "1.10" } },
};

const JOB: Kind = {
  name: "a job",
  text: '{\n  "run": { "cmd": "echo größe", "cpus": 0.5 },\n  "id": "report"\n}\n',
  read: (file) => {
    const { stack, metronome } = metronomeWithAccess();
    MetronomeJob.fromFile(stack, "Job", file, { metronome });
    return inputOf(stack, "Job").job;
  },
  expected: { id: "report", run: { cmd: "echo größe", cpus: 0.5 } },
};

const ZOO_CFG: Kind = {
  name: "a zoo.cfg",
  text: "tickTime=3000\n# Größe\n4lw.commands.whitelist=srvr,\\\n  stat\ninitLimit=7\n",
  read: (configFile) => ensemble({ configFile }),
  expected: {
    lines: expect.arrayContaining(["tickTime=3000", "4lw.commands.whitelist=srvr, stat", "initLimit=7"]),
    warnings: [],
  },
};

const FLAGS: Kind = {
  name: "a file of flags",
  text: 'MESOS_PORT=5052\n# Größe\nexport MESOS_WORK_DIR="/srv/\\\nmesos"\n',
  read: (file) => flagFiles(agent({ flagFiles: [file] })),
  expected: { port: "5052", work_dir: "/srv/mesos" },
};

const NO_MARK = "line 1: the file is binary, UTF-32, or UTF-16 without a byte order mark; save it as UTF-8";

const REFUSED: ReadonlyArray<[string, (text: string) => Buffer, string]> = [
  ["UTF-16LE without a byte order mark", (text) => Buffer.from(text, "utf16le"), NO_MARK],
  ["UTF-16BE without a byte order mark", (text) => Buffer.from(text, "utf16le").swap16(), NO_MARK],
  ["UTF-32", (text) => Buffer.from(Uint32Array.from(`\uFEFF${text}`, (each) => each.charCodeAt(0)).buffer), NO_MARK],
  [
    "two joined parts with a byte order mark each",
    (text) => Buffer.from(`\uFEFF${text.replace("\n", "\n\uFEFF")}`),
    "line 2: the line starts with a stray byte order mark",
  ],
];

const inLatin1 = (text: string) => savedFile("saved", Buffer.from(text, "latin1"));

describe.each([APPLICATION, JOB, ZOO_CFG, FLAGS])("$name", ({ text, read, expected }) => {
  test.each(ENCODINGS)("reads the same in %s", (_, encode) => {
    const result = read(savedFile("saved", encode(text)));
    expect(result).toMatchObject(expected);
    expect(result).toEqual(read(savedFile("saved", text.trimEnd())));
  });

  test.each(REFUSED)("in %s is refused with the cause", (_, encode, message) => {
    expect(() => read(savedFile("saved", encode(text)))).toThrow(`saved, ${message}`);
  });
});

test.each([ZOO_CFG, FLAGS])("$name can have comments in Latin-1", ({ text, read, expected }) => {
  expect(read(inLatin1(text))).toMatchObject(expected);
});

test.each([APPLICATION, JOB, { ...ZOO_CFG, text: "\ntickTime\u00a0=3000" }, { ...FLAGS, text: "\nMESOS_WORK_DIR=/srv/größe" }])(
  "$name with a setting in Latin-1 is refused with the cause",
  ({ text, read }) => {
    expect(() => read(inLatin1(text))).toThrow("saved, line 2: the text is neither UTF-8 nor UTF-16; save the file as UTF-8");
  },
);
