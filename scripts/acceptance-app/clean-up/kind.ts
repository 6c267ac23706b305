import { Account } from "../account";

/** A type of resource that a run can leave behind. */
export interface Kind {
  readonly name: string;
  /** The IDs of the run's own resources. Nothing else is ever passed to `remove()`. */
  find(account: Account): Promise<string[]>;
  /** Can fail while another resource still uses this one. */
  remove(account: Account, id: string): Promise<unknown>;
}
