import { Construct } from "constructs";
import { HttpsEntrance, HttpsEntranceProps } from "../../nodes/https-entrance";
import { addAliases } from "./public-aliases";
import { PublicModel } from "./public-model";

export interface PublicEntranceProps extends Pick<HttpsEntranceProps, "network" | "nodes" | "machines"> {
  readonly model: PublicModel;
}

/** The AWS resources between the internet and the public Traefik. */
export class PublicEntrance extends HttpsEntrance {
  public constructor(scope: Construct, id: string, { model, ...props }: PublicEntranceProps) {
    super(scope, id, {
      ...props,
      property: "publicHttps",
      address: model,
      hasWildcard: true,
      internetFacing: true,
      port: model.port,
      protocol: "HTTP",
      idleSeconds: model.idleSeconds,
      healthCheck: { port: model.healthPort, path: "/ping" },
      description: "public load balancer to Traefik",
    });
    addAliases(this, model);
  }
}
