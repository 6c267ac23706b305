import * as api from "./api";
import { checkArgumentsOf } from "./core/check-properties";

export * from "./api";

checkArgumentsOf(api);
