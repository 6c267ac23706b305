import { urlOf } from "../contracts/software/software-list";
import { Vendor, VENDORS } from "../machine/software/vendors";
import { lockOf } from "./defaults/software-mirror";
import { INodes } from "./nodes";

/** A vendor whose package repository new machines need, if there is one. */
export function unmirroredVendor(nodes: INodes): Vendor | undefined {
  if (lockOf(nodes) !== undefined) {
    return undefined;
  }

  const urls = nodes._machines.software.sources.map(({ repository }) => urlOf(repository));
  return Object.values(VENDORS).find(({ packages }) => urls.some((url) => url.startsWith(packages)));
}
