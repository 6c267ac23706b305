import { Aspects, TerraformStack, Testing } from "cdktf";
import { beforeSynthesis } from "../../lib/terraform/before-synthesis";

function requestedTwice() {
  const stack = new TerraformStack(Testing.app(), "test");
  const work = jest.fn();
  const request = beforeSynthesis(stack, work);
  request();
  request();
  return { stack, work, request };
}

test.each<[string, (stack: TerraformStack) => unknown]>([
  ["prepared", (stack) => stack.prepareStack()],
  ["converted", (stack) => stack.toTerraform()],
  ["validated", (stack) => stack.runAllValidations()],
  ["synthesized in a test", (stack) => Testing.synth(stack)],
])("runs the work once for all requests when the stack is %s", (_, begin) => {
  const { stack, work } = requestedTwice();
  expect(work).not.toHaveBeenCalled();
  begin(stack);
  begin(stack);
  expect(work).toHaveBeenCalledTimes(1);
});

test("runs the work again for the request of an aspect", () => {
  const { stack, work, request } = requestedTwice();
  Aspects.of(stack).add({ visit: (construct) => construct === stack && request() });
  Testing.synth(stack);
  expect(work).toHaveBeenCalledTimes(2);
});
