// Machines lack `access` or `backup` only if the program turns that default off.

export const RESTORE_ACCESS = "remove DefaultSetting.ACCESS from `ignoreDefaults` or set `access`, and deploy the stack";

export const RESTORE_BACKUP = "remove DefaultSetting.BACKUP from `ignoreDefaults`, and deploy the stack";
