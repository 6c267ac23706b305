import { pythonProgram } from "../../lib/bundler/program";
import { pythonPath, PYTHONS } from "../support/programs/pythons";
import { output } from "../support/tools";

/** The values of expressions among the definitions of a program, which does not start. */
function evaluate(python: string, entry: string, expressions: readonly string[]): unknown[] {
  const script = `__name__ = "test"\n${pythonProgram(entry)}\nimport json\nprint(json.dumps([${expressions.join(", ")}]))\n`;
  return JSON.parse(output(pythonPath(python), ["-"], { input: script }));
}

describe.each(PYTHONS)("with %s,", (python) => {
  test("the signer agrees with the example for GET in the reference of S3", () => {
    const empty = "e3b0c44298fc1c149afbf4c8996fb92427ae41e4649b934ca495991b7852b855";
    const credentials = { AccessKeyId: "AKIAIOSFODNN7EXAMPLE", SecretAccessKey: "wJalrXUtnFEMI/K7MDENG/bPxRfiCYEXAMPLEKEY" };
    const headers = {
      "x-amz-date": "20130524T000000Z",
      range: "bytes=0-9",
      host: "examplebucket.s3.amazonaws.com",
      "x-amz-content-sha256": empty,
    };
    const request = JSON.stringify([credentials, "us-east-1", "s3", "GET", "/test.txt", headers, empty]);
    expect(evaluate(python, "installed.software.s3_copy", ['sha256_of(b"")', `aws_authorization(*${request})`])).toEqual([
      empty,
      "AWS4-HMAC-SHA256 Credential=AKIAIOSFODNN7EXAMPLE/20130524/us-east-1/s3/aws4_request," +
        "SignedHeaders=host;range;x-amz-content-sha256;x-amz-date," +
        "Signature=f0e8bdb87c964420e857bd35b5d6ed310bd44f0170aba48dd91039c6036bdb41",
    ]);
  });

  test("an error of AWS shows its message, and not the request that follows it", () => {
    const error = (body: string) => `with_aws_message(AwsError("", Response(403, {}, b${JSON.stringify(body)}, "Forbidden")))`;
    const bodies = ["<Message>No match</Message><Request>token</Request>", "<Message>No match\ntoken</Message>", "token"];
    expect(evaluate(python, "installed.software.s3_copy", bodies.map(error))).toEqual([
      "HTTP Error 403: Forbidden No match",
      "HTTP Error 403: Forbidden No match",
      "HTTP Error 403: Forbidden ",
    ]);
  });

  test("a response that ends early counts as no response", () => {
    const script = `__name__ = "test"
${pythonProgram("installed.workload_health")}
import socket, threading
server = socket.socket()
server.bind(("127.0.0.1", 0))
server.listen(1)
def answer():
  client = server.accept()[0]
  client.recv(4096)
  client.sendall(b"HTTP/1.1 200 OK\\r\\nContent-Length: 10\\r\\n\\r\\n{")
  client.close()
threading.Thread(target=answer).start()
try:
  print(send("GET", "http://127.0.0.1:%d/" % server.getsockname()[1]).text)
except Unreachable:
  print("unreachable")
`;
    expect(output(pythonPath(python), ["-"], { input: script })).toBe("unreachable\n");
  });

  test("the head of a response ends at its first empty line", () => {
    const parsed = (answer: string) =>
      `[[r.status, r.status_text, r.headers, r.stream.read().decode()] for r in [OpenResponse(io.BytesIO(b${JSON.stringify(answer)}))]][0]`;
    const answers = ["HTTP/1.1 307 Moved\r\nLocation:  //a:1\r\n\r\nx: y\r\n\r\n", "HTTP/1.0 200\n"];
    expect(evaluate(python, "update.health", answers.map(parsed))).toEqual([
      [307, "307 Moved", { location: "//a:1" }, "x: y\r\n\r\n"],
      [200, "200", {}, ""],
    ]);
  });

  test("ZooKeeper's running members keep their IDs, and a new one gets a free ID", () => {
    const kept = (...now: string[]) => `kept_ids(["a 1", "b 2"], ${JSON.stringify(now)})`;
    expect(evaluate(python, "update.health", [kept("a 1", "b 2", "c 3"), kept("b 1"), kept("c 1", "a 2", "b 3")])).toEqual([
      null,
      ["2"],
      ["4", "1", "2"],
    ]);
  });
});
