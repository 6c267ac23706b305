/** The length from which a stack stores a text once, as a Terraform local. Shorter texts save too little. */
export const LONG_TEXT = 1000;
