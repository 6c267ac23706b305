/** The arguments of a Terraform block with one value in each line, such as `instance.root_block_device.volume_size: 20`. */
export function argumentLines(name: string, value: unknown): string[] {
  if (Array.isArray(value) && value.some((item) => typeof item === "object")) {
    return value.flatMap((item, index) => argumentLines(value.length === 1 ? name : `${name}[${index}]`, item));
  }
  if (typeof value === "object" && value !== null && !Array.isArray(value)) {
    return Object.entries(value).flatMap(([key, item]) => argumentLines(`${name}.${key}`, item));
  }
  const text = Array.isArray(value) ? value.join(", ") : String(value);
  return text === "" ? [] : [`${name}: ${text}`];
}
