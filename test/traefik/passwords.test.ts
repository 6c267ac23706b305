import { published } from "./published";

function errorsFor(users: string): string[] {
  const labels = { "traefik.http.middlewares.staff.basicauth.users": users };
  const { stack } = published([{ id: "/shop", routes: [{ middlewares: ["staff"] }], labels }]);
  return stack.node.findAll().flatMap(({ node }) => node.validate());
}

test("refuses a password that is not hashed, and does not repeat it", () => {
  const errors = errorsFor("ada:$apr1$x$y, bob:7password7");

  expect(errors).toEqual([expect.stringContaining("the middleware staff of the application /shop has a password that is not")]);
  expect(errors[0]).not.toContain("7password7");
});

test("accepts each kind of hash that Traefik knows", () => {
  expect(errorsFor("ada:$apr1$x$y, bob:$2y$05$x, eve:{SHA}x")).toEqual([]);
});
