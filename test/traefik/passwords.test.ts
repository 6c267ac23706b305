import { warningsWithId } from "../support/cluster";
import { published } from "./published";

function warningsFor(users: string): string[] {
  const labels = { "traefik.http.middlewares.staff.basicauth.users": users };
  const { stack } = published([{ id: "/shop", routes: [{ middlewares: ["staff"] }], labels }]);
  stack.node.findAll().forEach(({ node }) => node.validate());
  return warningsWithId(stack, "invalid-traefik-label");
}

test("warns about a password that is not hashed, and does not repeat it", () => {
  const warnings = warningsFor("ada:$apr1$x$y, bob:7password7");

  expect(warnings).toEqual([expect.stringContaining("the middleware staff of the application /shop has a password that is not")]);
  expect(warnings[0]).not.toContain("7password7");
});

test("accepts each kind of hash that Traefik knows", () => {
  expect(warningsFor("ada:$apr1$x$y, bob:$2y$05$x, eve:{SHA}x")).toEqual([]);
});
