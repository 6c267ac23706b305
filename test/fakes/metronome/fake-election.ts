import { AddressInfo, createServer, Socket } from "net";

const [CREATE, DELETE, GET_DATA, GET_CHILDREN, ADD_AUTH] = [1, 2, 4, 8, 100];
const [NO_NODE, NO_AUTH, NODE_EXISTS] = [-101, -102, -110];
const LOGIN = 'metronome:p"w';
const LATCH = "/state/jobs/leader-curator/";

function integer(value: number): Buffer {
  const bytes = Buffer.alloc(4);
  bytes.writeInt32BE(value);
  return bytes;
}

const sized = (data: Buffer) => Buffer.concat([integer(data.length), data]);
const text = (value: string) => sized(Buffer.from(value));

/** The ZooKeeper in which the instances of Metronome elect their leader with Curator's latch. */
export class FakeElection {
  /** The znodes of the instances, the leader first. */
  public readonly candidates: string[] = [];
  public readonly otherZnodes = new Set<string>();
  public deniesAccess = false;
  public isDown = false;
  private sequence = 0;
  private readonly server = createServer((socket) => this.serve(socket));

  public constructor(private readonly onNewLeader: () => void) {
    [1, 2, 3].forEach(() => this.join());
  }

  public get url(): string {
    return `zk://${LOGIN}@127.0.0.1:${(this.server.address() as AddressInfo).port}/state/jobs`;
  }

  public listen(): Promise<void> {
    return new Promise((resolve) => this.server.listen(0, "127.0.0.1", resolve));
  }

  public close(): void {
    this.server.close();
  }

  /** The names start with a random ID, so their alphabetical order is not that of the election. */
  private join(): void {
    this.sequence += 1;
    this.candidates.push(`${LATCH}_c_${999 - this.sequence}-latch-${String(this.sequence).padStart(10, "0")}`);
  }

  private serve(socket: Socket): void {
    let [pending, hasSession, hasLogin] = [Buffer.alloc(0), false, false];
    socket.on("error", () => undefined);
    socket.on("data", (chunk: Buffer) => {
      pending = Buffer.concat([pending, chunk]);
      if (this.isDown) {
        socket.destroy();
      } else if (pending.length >= 4 && pending.length >= 4 + pending.readInt32BE()) {
        const request = pending.subarray(4);
        const operation = hasSession ? request.readInt32BE(4) : undefined;
        hasLogin ||= operation === ADD_AUTH && request.includes(LOGIN) && !this.deniesAccess;
        const [error, ...body] = this.result(operation, request, hasLogin);
        socket.write(sized(Buffer.concat([request.subarray(0, 4), Buffer.alloc(8), integer(error), ...body])));
        [pending, hasSession] = [Buffer.alloc(0), true];
      }
    });
  }

  private result(operation: number | undefined, request: Buffer, hasLogin: boolean): [error: number, ...body: Buffer[]] {
    if (![CREATE, DELETE, GET_DATA, GET_CHILDREN].includes(operation ?? 0)) {
      return [0];
    }
    if (!hasLogin) {
      return [NO_AUTH];
    }
    const path = request.toString("utf8", 12, 12 + request.readInt32BE(8));
    const exists = this.otherZnodes.has(path);
    switch (operation) {
      case CREATE:
        this.otherZnodes.add(path);
        return exists ? [NODE_EXISTS] : [0, text(path)];
      case GET_DATA:
        return exists ? [0, text(""), Buffer.alloc(68)] : [NO_NODE];
      case GET_CHILDREN: {
        const names = `${path}/` === LATCH ? this.candidates.map((each) => text(each.slice(LATCH.length))) : [];
        return [0, integer(names.length), ...names];
      }
      default:
        return [this.otherZnodes.delete(path) || this.dismiss(path) ? 0 : NO_NODE];
    }
  }

  /** A leader exits, and starts again. A follower would stay without a znode. */
  public dismiss(path: string): boolean {
    const index = this.candidates.indexOf(path);
    this.candidates.splice(index, index < 0 ? 0 : 1);
    if (index === 0) {
      this.join();
      this.onNewLeader();
    }
    return index >= 0;
  }
}
