/** The environment variable with the names of the losses that the operator accepts. */
export const LOSS_VARIABLE = "MESOS_CONSTRUCTS_ACCEPT_LOSS";
