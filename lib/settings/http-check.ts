/** Whether a health check or a readiness check of Marathon sends HTTP requests. */
export function isHttpCheck({ protocol, command }: { readonly protocol?: string; readonly command?: string }): boolean {
  return protocol === undefined ? command === undefined : protocol.includes("HTTP");
}
