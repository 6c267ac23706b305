import { readdirSync, readFileSync } from "fs";
import { join } from "path";

/** The attributes that the demo reads, by the type of their resource. */
interface Attributes {
  readonly aws_route53_record: {
    readonly name: string;
    readonly type: string;
    readonly records: readonly string[] | null;
  };
  readonly aws_s3_object: {
    readonly content: string | null;
  };
  readonly aws_security_group: {
    readonly id: string;
    readonly name: string;
    readonly tags: { readonly Name?: string } | null;
  };
  readonly aws_vpc_security_group_ingress_rule: {
    readonly security_group_id: string;
    readonly ip_protocol: string;
    readonly from_port: number | null;
    readonly to_port: number | null;
    readonly cidr_ipv4: string | null;
    readonly cidr_ipv6: string | null;
    readonly prefix_list_id: string | null;
    readonly referenced_security_group_id: string | null;
  };
}

export type IngressRule = Attributes["aws_vpc_security_group_ingress_rule"];

interface Resource {
  readonly mode: string;
  readonly type: string;
  readonly instances: ReadonlyArray<{ readonly attributes: unknown }>;
}

/** Terraform's state of all stacks that were deployed from one folder. */
export class State {
  public readonly files: readonly string[];
  private readonly resources: readonly Resource[];

  public constructor(folder: string) {
    this.files = readdirSync(folder).filter((file) => file.endsWith(".tfstate"));
    this.resources = this.files
      .flatMap((file) => JSON.parse(readFileSync(join(folder, file), "utf8")).resources as Resource[])
      .filter(({ mode }) => mode === "managed");
  }

  public all<Type extends keyof Attributes>(type: Type): Array<Attributes[Type]> {
    return this.instancesOf(type).map(({ attributes }) => attributes as Attributes[Type]);
  }

  public count(type: string): number {
    return this.instancesOf(type).length;
  }

  private instancesOf(wanted: string): Resource["instances"] {
    return this.resources.flatMap(({ type, instances }) => (type === wanted ? instances : []));
  }
}
