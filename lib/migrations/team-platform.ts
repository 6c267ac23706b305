/**
 * A platform with 0.5.0 publishes neither its version nor the team's share, and its document accepts no time of a request.
 *
 * This postcondition of the team's parameter stops the plan. programs/terraform/team-request.sh has the same check for commands.
 */
export const SUPPORTED_PLATFORM = {
  condition: "${can(jsondecode(nonsensitive(self.value)).version)}",
  error_message:
    "The platform has version 0.5.0 of mesos-constructs, which is too old for this project. Ask the platform to upgrade, and to deploy its stack.",
};
