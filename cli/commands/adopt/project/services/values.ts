import { parseJson } from "../../../../../lib/core/parse-json";
import { BYTES, MILLISECONDS } from "../../../../../lib/settings/amounts";
import { SettingDefinition } from "../../../../../lib/settings/flag-entry";
import { Call, call, Code, Name } from "../code/code";

/** A row of a catalogue of Mesos, ZooKeeper, Marathon, or Metronome. */
export type Row = Pick<SettingDefinition, "name" | "property" | "unit" | "separator" | "default" | "enum" | "values"> & {
  readonly type: SettingDefinition["type"] | "json";
  readonly bare?: string;
};

const DURATIONS = { days: 86_400_000, hours: 3_600_000, minutes: 60_000, seconds: 1000, milliseconds: 1 };
const SIZES = { tebibytes: 2 ** 40, gibibytes: 2 ** 30, mebibytes: 2 ** 20, kibibytes: 2 ** 10, bytes: 1 };

function duration(milliseconds: number, unitOfZero = "seconds"): Call {
  return inLargestUnit("Duration", milliseconds, DURATIONS, unitOfZero);
}

export function size(bytes: number): Call {
  return inLargestUnit("Size", Math.round(bytes), SIZES, "bytes");
}

function inLargestUnit(type: string, amount: number, units: Readonly<Record<string, number>>, ofZero: string): Call {
  const names = Object.keys(units);
  const unit = amount === 0 ? ofZero : (names.find((name) => amount % units[name] === 0) ?? names[names.length - 1]);
  return call(`${type}.${unit}`, amount / units[unit]);
}

/** Converts the text of a setting to the value of its property. Invalid text stays text, so the library explains what is wrong. */
export function typedValue({ type, unit, separator = ",", enum: enumName, values = {} }: Row, text: string): Code {
  switch (type) {
    case "bool":
      return /^(true|1|yes|on|)$/i.test(text) ? true : /^(false|0|no|off)$/i.test(text) ? false : text;
    case "int":
    case "double":
      return numberOf(text);
    case "duration":
    case "bytes": {
      const amount = amountOf(text, type === "duration" ? MILLISECONDS : BYTES, unit);
      return amount === undefined
        ? text
        : type === "duration"
          ? duration(amount, unit === "hrs" ? "hours" : undefined)
          : size(amount);
    }
    case "list":
      return [...new Set(text.split(separator).flatMap((item) => item.trim() || []))];
    case "enum": {
      const member = Object.keys(values).find((value) => value.toLowerCase() === text.toLowerCase());
      return member === undefined ? text : new Name(`${enumName}.${member.toUpperCase()}`);
    }
    case "json":
      return parseJson<Code>(text) ?? text;
    default:
      return text;
  }
}

/** A number, or else the text, which the library then refuses with its own explanation. */
export function numberOf(text: string): number | string {
  return /^[+-]?(\d+\.?\d*|\.\d+)(e[+-]?\d+)?$/i.test(text) && Number.isFinite(Number(text)) ? Number(text) : text;
}

function amountOf(text: string, units: Readonly<Record<string, number>>, implied = ""): number | undefined {
  const [, amount, given] = /^(\d*\.?\d+) *([a-z]*)$/i.exec(text.trim()) ?? [];
  const unit = Object.keys(units).find((name) => name.toLowerCase() === (given === "" ? implied : given)?.toLowerCase());
  return unit === undefined ? undefined : Number((Number(amount) * units[unit]).toPrecision(15));
}
