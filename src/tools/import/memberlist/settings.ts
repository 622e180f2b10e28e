import type { ConfiguredProgram } from "../../../protocols/memberlist/programs.ts";
import type { ReadSetting } from "./configuration.ts";
import type { ConfigEntry } from "./entry.ts";
import type { Findings } from "./findings.ts";
import { expanded, isUnknown, optionValue } from "./values.ts";

/** An entry under the one key that all its spellings share: in a file, in a chart's values, or as a flag. */
export interface Setting extends ConfigEntry {
  readonly key: string;
}

/** The configuration that one kind of process ends up with. */
export class Settings {
  readonly #layers: readonly Setting[];
  readonly #environment: ReadonlyMap<string, string>;
  readonly #findings: Findings;

  /** Later settings override earlier ones. */
  constructor(layers: readonly Setting[], environment: ReadonlyMap<string, string>, findings: Findings) {
    this.#layers = layers;
    this.#environment = environment;
    this.#findings = findings;
  }

  all(key: string): Setting[] {
    return this.#layers.filter((setting) => setting.key === key);
  }

  keys(): string[] {
    return [...new Set(this.#layers.map(({ key }) => key))];
  }

  hasAny(prefix: string): boolean {
    return this.#layers.some(({ key }) => key.startsWith(prefix));
  }

  /** The setting in force, which counts as used. */
  take(key: string): Setting | undefined {
    return this.#findings.use(this.find(key));
  }

  /** Undefined if it is not set, or only at deployment. */
  find(key: string): Setting | undefined {
    const earlier = this.all(key);
    const last = earlier.pop();
    if (last === undefined) return undefined;
    for (const setting of earlier) this.#findings.skip(setting, `overridden by ${last.file}:${last.line}`);
    const setting = { ...last, value: expanded(last.value ?? "", this.#environment) };
    if (isUnknown(setting)) {
      this.#findings.skip(last, "its value is filled in elsewhere");
      this.#assume(key, `the default for ${key}, whose value is filled in elsewhere`);
      return undefined;
    }
    for (const [, variable = ""] of last.value?.matchAll(/\$\{(\w+)/g) ?? [])
      if (!this.#environment.has(variable))
        this.#assume(key, `${variable} has no literal value, so its default applies`);
    return setting;
  }

  #assume(key: string, assumption: string): void {
    if (key === "target" || key.includes(".ring.")) this.#findings.guess("rings", assumption);
    else this.#findings.assumed.add(assumption);
  }
}

/** The model has one value of each option for all nodes, so the one that most nodes have wins. */
export function readConfiguredOptions(
  program: ConfiguredProgram,
  processes: readonly { readonly nodes: number; readonly settings: Settings }[],
  findings: Findings,
): ReadSetting[] {
  const read = Object.entries(program.options).flatMap(([key, option]) => {
    const votes = processes.map(({ nodes, settings }) => {
      const setting = settings.find(key);
      return { nodes, setting, value: setting && optionValue(option, setting) };
    });
    const support = (value?: string) => votes.reduce((sum, vote) => sum + (vote.value === value ? vote.nodes : 0), 0);
    const { setting, value } = votes.reduce((a, b) => (support(b.value) > support(a.value) ? b : a));
    for (const vote of votes) {
      if (vote.value === value) findings.use(vote.setting);
      else if (vote.setting)
        findings.skip(vote.setting, "most nodes have another value, and the model has one for all");
      else findings.assumed.add(`${key} applies to all nodes, although some do not set it`);
    }
    return setting && value
      ? [{ option, value, from: { file: setting.file, line: setting.line, name: setting.name } }]
      : [];
  });
  return read.sort((a, b) => a.from.line - b.from.line);
}
