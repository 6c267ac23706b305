/** The project's `.prettierrc` has the same width. */
export const WIDTH = 130;

/** The library's `package.json`. */
export interface LibraryPackage {
  readonly name: string;
  readonly version: string;
  readonly files: readonly string[];
  readonly devDependencies: Readonly<Record<string, string>>;
}

export function archiveName({ name, version }: LibraryPackage): string {
  return `${name}-${version}.tgz`;
}

export const CONTEXT = { "mesos-constructs:strictProperties": true, "mesos-constructs:terraformVersion": "Terraform 1.7" };

const TEST = `import { SynthesizedCluster } from "mesos-constructs";
import { stack } from "./main";

test("the cluster", () => {
  expect(SynthesizedCluster.fromStack(stack).text).toMatchSnapshot();
});
`;

const JEST_SETUP = `// Only cdktn reads cdktf.json. Without its context, tests would ignore settings such as strictProperties.
process.env.CDKTF_CONTEXT_JSON = JSON.stringify(require("./cdktf.json").context ?? {});
`;

const IGNORED = `node_modules/
cdktf.out/
cdktf.log

# Keep the state in a safe place, or in a backend.
terraform.*.tfstate*
`;

/** The files that every project has. The tools have the versions that the library is tested with. */
export function scaffold(stackName: string, library: LibraryPackage): Record<string, string> {
  const json = (value: object) =>
    `${JSON.stringify(value, undefined, 2).replace(/\[[^\]]*\]/g, (list) => list.replace(/\s+/g, "").replaceAll(",", ", "))}\n`;
  const tools = ["@swc/core", "@swc/jest", "@types/jest", "@types/node", "cdktn-cli", "jest", "tsx", "typescript"] as const;
  return {
    "package.json": json({
      name: `${stackName}-stack`,
      private: true,
      scripts: { test: "tsc && jest" },
      dependencies: { [library.name]: `file:${archiveName(library)}` },
      devDependencies: Object.fromEntries(tools.map((tool) => [tool, library.devDependencies[tool]])),
      prettier: { printWidth: WIDTH },
    }),
    "tsconfig.json": json({
      compilerOptions: {
        target: "es2022",
        module: "node16",
        strict: true,
        noEmit: true,
        skipLibCheck: true,
        types: ["jest", "node"],
      },
      include: ["*.ts"],
    }),
    "cdktf.json": json({
      language: "typescript",
      app: "npx tsx --no-deprecation main.ts",
      projectId: stackName,
      sendCrashReports: "false",
      context: CONTEXT,
    }),
    "jest.config.json": json({ transform: { "\\.ts$": "@swc/jest" }, setupFiles: ["./jest.setup.js"] }),
    "jest.setup.js": JEST_SETUP,
    "main.test.ts": TEST,
    ".gitignore": IGNORED,
  };
}
