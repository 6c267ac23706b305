export type Attributes = Readonly<Record<string, unknown>>;

/** The attribute of a step whose last run has failed. */
export const TAINTED = "isTainted";

/** The remote state, which all computers share. */
export class Backend {
  public resources = new Map<string, Attributes>();
  /** Increases with each change. A saved plan applies only to the serial that it was made from. */
  public serial = 0;
  public lockedBy?: string;
  public outputs = {};

  private pulled = { serial: -1, text: "" };

  /** Changes a resource, or removes it if there are no attributes. */
  public set(address: string, attributes?: Attributes): void {
    if (attributes === undefined) {
      this.resources.delete(address);
    } else {
      this.resources.set(address, attributes);
    }
    this.serial++;
  }

  /** The output of `terraform state pull`. */
  public get text(): string {
    if (this.pulled.serial !== this.serial) {
      const resources = [...this.resources].map(([address, { [TAINTED]: isTainted, ...attributes }]) => {
        const [type, name, key] = address.split(/\.|\["|"\]/);
        const instance = { index_key: key, attributes, status: isTainted === true ? "tainted" : undefined };
        return { mode: "managed", type, name, instances: [instance] };
      });
      this.pulled = { serial: this.serial, text: JSON.stringify({ serial: this.serial, outputs: this.outputs, resources }) };
    }
    return this.pulled.text;
  }
}
