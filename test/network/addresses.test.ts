import { Fn, Testing, TerraformOutput, Token } from "cdktf";
import * as fc from "fast-check";
import { splitCidr, reverseName, reverseZoneName } from "../../lib/network/addresses";
import { checkSourceBlock, parseAddress, parseCidrBlock } from "../../lib/network/cidr";
import { newStack } from "./stack";

/** Independent implementation of address arithmetic. */
const toText = (number: number) => [24, 16, 8, 0].map((shift) => Math.floor(number / 2 ** shift) % 256).join(".");
const anAddress = fc.integer({ min: 0, max: 2 ** 32 - 1 });
const aNetwork = (shortest: number, longest: number) =>
  fc.tuple(anAddress, fc.integer({ min: shortest, max: longest })).map(([address, length]) => {
    const size = 2 ** (32 - length);
    return { start: Math.floor(address / size) * size, length, size };
  });

describe("blocks of a VPC", () => {
  test("divide it into 16 equal parts", async () => {
    await fc.assert(
      fc.property(aNetwork(16, 24), ({ start, length, size }) => {
        expect(splitCidr(`${toText(start)}/${length}`)).toEqual(
          Array.from({ length: 16 }, (_, index) => `${toText(start + (index * size) / 16)}/${length + 4}`),
        );
      }),
    );
  });

  test("have the expected order", () => {
    const blocks = splitCidr("10.20.0.0/16");
    expect([blocks[0], blocks[1], blocks[8], blocks[15]]).toEqual([
      "10.20.0.0/20",
      "10.20.16.0/20",
      "10.20.128.0/20",
      "10.20.240.0/20",
    ]);
  });
});

describe("names in reverse DNS", () => {
  test("reverse the octets of a literal", async () => {
    await fc.assert(
      fc.property(anAddress, (number) => {
        const octets = toText(number).split(".");
        expect(reverseName(octets.join("."))).toBe(`${octets[3]}.${octets[2]}.${octets[1]}.${octets[0]}.in-addr.arpa`);
      }),
    );
  });

  test("end with the zone of every block that contains the address", async () => {
    await fc.assert(
      fc.property(aNetwork(16, 28), fc.nat(), ({ start, length, size }, offset) => {
        const name = reverseName(toText(start + (offset % size)));
        expect(name.endsWith(`.${reverseZoneName(`${toText(start)}/${length}`)}`)).toBe(true);
      }),
    );
  });

  test.each([
    ["10.20.0.0/16", "20.10.in-addr.arpa"],
    ["10.20.128.0/17", "20.10.in-addr.arpa"],
    ["10.20.2.0/23", "20.10.in-addr.arpa"],
    ["10.20.3.0/24", "3.20.10.in-addr.arpa"],
    ["10.20.3.16/28", "3.20.10.in-addr.arpa"],
  ])("the zone of %s is %s", (block, zone) => {
    expect(reverseZoneName(block)).toBe(zone);
  });

  test("are an expression if the address is known after apply", () => {
    const stack = newStack();
    new TerraformOutput(stack, "Name", { value: reverseName(Token.asString(Fn.cidrhost("10.20.0.0/24", 10))), staticId: true });
    expect(JSON.parse(Testing.synth(stack)).output.Name.value).toBe(
      '${join(".", reverse(split(".", cidrhost("10.20.0.0/24", 10))))}.in-addr.arpa',
    );
  });
});

const checkVpcCidr = (block: string) => parseCidrBlock("Path", "cidrBlock", block, 16, 28);

test.each(["10.20.0.0/16", "192.168.1.0/24", "10.0.0.16/28"])("%s is a valid block of a VPC", (block) => {
  expect(() => checkVpcCidr(block)).not.toThrow();
});

test.each(["", "10.20.0/16", "10.20.0.0/33", "10.20.0.256/24", "fd00::/8", "10.20.0.0/16 ", "vpc"])(
  "rejects %p, which is not an IPv4 network",
  (block) => {
    expect(() => checkVpcCidr(block)).toThrow(
      `[Path] cidrBlock must be an IPv4 network in CIDR notation, from /16 to /28, got "${block}"; use a value such as 10.20.0.0/16`,
    );
  },
);

test.each([
  ["10.20.0.5/16", "10.20.0.0/16"],
  ["10.20.255.0/20", "10.20.240.0/20"],
  ["10.20.0.0/15", "10.20.0.0/16"],
  ["10.20.0.0/29", "10.20.0.0/28"],
  ["0.0.0.0/0", "0.0.0.0/16"],
  ["10.20.5.7/08", "10.20.0.0/16"],
  ["10.20.5.7", "10.20.5.0/28"],
])("suggests a valid block instead of %s", (block, suggestion) => {
  expect(() => checkVpcCidr(block)).toThrow(`got "${block}"; use ${suggestion}`);
  expect(() => checkVpcCidr(suggestion)).not.toThrow();
});

describe("a block of clients", () => {
  test.each(["10.0.0.0/8", "203.0.113.7/32", "128.0.0.0/1"])("can be %s", (block) => {
    expect(() => checkSourceBlock("Path", "cidrBlock", block)).not.toThrow();
  });

  test("can be a Terraform reference", () => {
    expect(() => checkSourceBlock("Path", "cidrBlock", Token.asString(Fn.upper("x")))).not.toThrow();
  });

  test.each(["0.0.0.0/0", "10.0.0.0/0"])("must not match every address: %s", (block) => {
    expect(() => checkSourceBlock("Path", "cidrBlock", block)).toThrow(
      `[Path] cidrBlock must not match every address, got "${block}"; use the networks that clients connect from, such as 10.0.0.0/8`,
    );
  });

  test("needs a prefix length", () => {
    expect(() => checkSourceBlock("Path", "cidrBlock", "10.0.0.7")).toThrow('got "10.0.0.7"; use 10.0.0.7/32');
  });
});

test.each(["10.20.0", "10.20.0.256", "10.20.0.10/24", "010.20.0.1", "zk-1", ""])("rejects the address %p", (text) => {
  expect(() => parseAddress("Path", "privateIp", text)).toThrow(
    `[Path] privateIp must be an IPv4 address, got "${text}"; use a value such as 10.20.0.10`,
  );
});
