/** A construct ID as a part of a host name or of an ID in a framework: `WebShop` becomes `web-shop`. */
export function nameFromId(constructId: string): string {
  return constructId
    .replace(/([a-z0-9])([A-Z])/g, "$1-$2")
    .toLowerCase()
    .replace(/[^a-z0-9]+/g, "-")
    .replace(/^-|-$/g, "");
}
