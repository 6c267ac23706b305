/**
 * An instance from AWS provider 5 has its interface in the first of these arguments, and one from provider 6.10 in the second.
 * Terraform must ignore both, or the upgrade of the provider replaces every instance.
 *
 * The examples used provider 5 until 0.3.0. Every release accepts it, so this stays for as long as the library does.
 */
export const INTERFACE_ARGUMENTS = ["network_interface", "primary_network_interface"];
