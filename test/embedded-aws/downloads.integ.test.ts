import { join } from "path";
import { PROJECT } from "../../scripts/embedded-aws/folders";
import { pythonWithMoto } from "../../scripts/embedded-aws/python";
import { savedDirectory } from "../support/inputs/user-files";
import { output } from "../support/tools";

/** Runs Python beside the emulator's cache. `served` has the vendor's status and body for each file name, and is `None` without a route. */
function withCache(script: string): unknown {
  const prelude = `import hashlib, io, json, pathlib, sys, typing, requests, urllib3
typing.NotRequired = typing.Optional
import downloads as d
d.CACHE, V, served = pathlib.Path(sys.argv[1]), "https://vendor.invalid/", {}
def ask_server(_, url, __):
    if served is None: raise OSError("no route")
    response = requests.Response()
    response.status_code, body = served.get(url.removeprefix(V), (404, b""))
    response.raw = urllib3.HTTPResponse(io.BytesIO(body), preload_content=False)
    return response
d.ask_server = ask_server
def get(name):
    with d.answer(d.Request.from_values(), V + name) as response:
        return b"".join(response.iter_encoded()).decode() if response.status_code == 200 else response.status_code
def failures(name, **more):
    d.needs["downloads"] = [{"url": V + name, **more}]
    d.fetch_listed()
    return list(d.failures.values())
`;
  const env = { ...process.env, PYTHONPATH: ["cloud", "machines"].map((each) => join(PROJECT, "emulator", each)).join(":") };
  return JSON.parse(
    output(pythonWithMoto(), ["-c", `${prelude}${script}\nprint(json.dumps(result))`, savedDirectory({})], { env }),
  );
}

test("keeps packages for ever, indexes for an outage, and nothing else", () => {
  const result = withCache(`names, result = ["a.deb", "InRelease", "page"], []
for answer in [(200, b"old"), (200, b"new"), (429, b""), None]:
    served = answer and dict.fromkeys(names, answer)
    result.append([get(name) for name in names])`);
  expect(result).toEqual([
    ["old", "old", "old"],
    ["old", "new", "new"],
    ["old", "new", 429],
    ["old", "new", 502],
  ]);
});

test("does not keep a download with a wrong checksum", () => {
  const result = withCache(`result = []
for served in [None, {"a": (200, b"wrong")}, {"a": (200, b"right")}, None]:
    result.append(failures("a", checksum=hashlib.sha256(b"right").hexdigest()))`);
  expect(result).toEqual([["no route"], ["the file differs from its checksum"], [], []]);
});

test("finds a missing repository before the boot, and accepts one without InRelease", () => {
  const result = withCache(`result = []
for served in [{}, {"InRelease": (403, b""), "Release": (200, b"")}]:
    result.append(failures("InRelease"))`);
  expect(result).toEqual([["HTTP 404"], []]);
});
