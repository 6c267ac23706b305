import { Fn } from "cdktf";
import { KEEP_VALUE } from "../../lib/workloads/definitions/kept-values";
import { warningsWithId } from "../support/cluster";
import { published } from "./published";

const REFERENCE = Fn.join(",", [Fn.file("ada"), "a:b"]);

function messagesFor(users: string, kind = "basicauth", option = "users") {
  const labels = { [`traefik.http.middlewares.staff.${kind}.${option}`]: users };
  const { stack } = published([{ id: "/shop", routes: [{ middlewares: ["staff"] }], labels }]);
  const errors = stack.node.findAll().flatMap(({ node }) => node.validate());
  return { errors, warnings: errors.length > 0 ? [] : warningsWithId(stack, "invalid-traefik-label") };
}

test.each([
  ["plain", "ada:$apr1$x$y, bob:7password7"],
  ["plain, with a dollar sign first", "bob:$7password7"],
  ["plain, with a comma", "bob:7password7,too"],
  ["plain, with a colon", "bob:7password7:too"],
  ["plain, on a second line", "ada:$apr1$x$y\nbob:7password7"],
  ["plain, beside a reference", `bob:7password7,ada:${REFERENCE}`],
  ["a hash with the escapes of Docker Compose", "bob:$$2y$$05$$7password7"],
  ["a hash of SHA-512", "bob:$6$salt$7password7"],
])("refuses a password that is %s, and does not repeat it", (_, users) => {
  const { errors } = messagesFor(users);

  expect(errors).toEqual([expect.stringContaining("the middleware staff of the application /shop has a password that is not")]);
  expect(errors[0]).not.toContain("7password7");
});

test("refuses a plain password in a digest, and does not repeat it", () => {
  const { errors } = messagesFor("bob:traefik:7password7", "digestauth");

  expect(errors).toEqual([expect.stringMatching(/has a password that is not hashed .*`htdigest/)]);
  expect(errors[0]).not.toContain("7password7");
});

test("does not repeat the users of a digest that Traefik cannot read", () => {
  const { warnings } = messagesFor("bob:7password7", "digestauth");

  expect(warnings).toEqual([expect.stringContaining("its value must be")]);
  expect(warnings[0]).not.toContain("7password7");
});

test("accepts each kind of hash that Traefik knows", () => {
  const users = "ada:$apr1$x$y, bob:$2y$05$x, eve:{SHA}x, ian:$1$x$y, joy:$2a$05$x";
  expect(messagesFor(users)).toEqual({ errors: [], warnings: [] });
});

test.each([
  ["basicauth", `${REFERENCE},ada:${REFERENCE}`],
  ["digestauth", `ada:traefik:${REFERENCE},bob:traefik:${"a1".repeat(16)}`],
])("accepts hashes of %s that are known only after apply", (kind, users) => {
  expect(messagesFor(users, kind)).toEqual({ errors: [], warnings: [] });
});

test("finds a misspelled option whose value stays in Marathon", () => {
  expect(messagesFor(KEEP_VALUE, "basicauth", "user").warnings).toEqual([expect.stringContaining("did you mean users?")]);
});

test.each(["basicauth", "digestauth"])("accepts users of %s that stay in Marathon, as after adopt", (kind) => {
  expect(messagesFor(KEEP_VALUE, kind)).toEqual({ errors: [], warnings: [] });
});
