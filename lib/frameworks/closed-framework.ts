import { Construct } from "constructs";
import { warn } from "../core/warnings";
import { Secret } from "../machine/secrets/secret";
import { keepApartFromAgents } from "../mesos/closed/closed-machines";
import { IMesosMasters } from "../mesos/cluster";
import { MesosCredential } from "../mesos/security/mesos-credential";
import { ZkAuthentication } from "../mesos/security/zk-authentication";
import { INodes } from "../nodes/nodes";
import { checkValue } from "../settings/check-value";
import { FRAMEWORK_NAME } from "./framework-model";
import { KeyAndCertificate } from "./framework-props";

/** The defaults of a framework in a hardened cluster. */
export interface ClosedFramework {
  /** Imported masters cannot learn a new credential, so their frameworks have no default. */
  readonly authentication?: MesosCredential;
  readonly zkAuthentication: ZkAuthentication;
  /** Certificate of its API. */
  readonly tls: KeyAndCertificate;
  /** Certificate of the CA that signed it. */
  readonly authority: Secret;
  readonly taskUser: string;
  /** Whether it runs on the machines of the masters or of ZooKeeper, and therefore cannot use the machines' role. */
  readonly sharesMachines: boolean;
  /** Returns a further password of this framework. */
  password(purpose: string): Secret;
}

/** Checks the machines of a framework in a hardened cluster. Returns its defaults, or `undefined` if the cluster or the framework is open. */
export function closedFramework(
  scope: Construct,
  masters: IMesosMasters,
  nodes: INodes,
  frameworkName: string,
): ClosedFramework | undefined {
  const { closed } = masters._security;
  if (closed === undefined) {
    return undefined;
  }
  checkValue(scope.node.path, { frameworkName }, FRAMEWORK_NAME);
  keepApartFromAgents(scope, nodes, closed);
  if (!closed.addFramework(frameworkName)) {
    return undefined;
  }
  if (!closed.isEnforced) {
    warn(
      scope,
      "changed-principal",
      `${frameworkName} gets the identity of a hardened cluster, which Mesos refuses if it ran before with a different principal; in that case, add it to openFrameworks`,
    );
  }
  const password = (purpose: string) => closed.password(`frameworks/${frameworkName}/${purpose}`);
  return {
    authentication: masters._nodes && { principal: frameworkName, secret: password("mesos") },
    zkAuthentication: { username: frameworkName, password: password("zookeeper") },
    tls: closed.apiCertificate(frameworkName, nodes._machines.networkContext.domainName),
    authority: closed.authority,
    taskUser: closed.taskUser,
    sharesMachines: [masters, masters.zooKeeper].some(({ _nodes }) => _nodes?._machines.whole === nodes._machines.whole),
    password,
  };
}

interface JvmFrameworkProps extends Partial<Pick<ClosedFramework, "authentication" | "zkAuthentication" | "tls">> {
  readonly options?: { readonly mesosUser?: string };
}

/** Fills in the properties that Marathon and Metronome share. */
export function withClosedDefaults<Props extends JvmFrameworkProps>(props: Props, closed: ClosedFramework): Props {
  const { authentication = closed.authentication, zkAuthentication = closed.zkAuthentication, tls = closed.tls, options } = props;
  return {
    ...props,
    authentication,
    zkAuthentication,
    tls,
    options: { ...options, mesosUser: options?.mesosUser ?? closed.taskUser },
  };
}
