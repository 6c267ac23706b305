/** Terraform's values for expressions in a synthesized stack, such as `${var.region}`. A step's program cannot evaluate them. */
export type StepValues = ReadonlyArray<readonly [expression: string, value: string | null]>;
