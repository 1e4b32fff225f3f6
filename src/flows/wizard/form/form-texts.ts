import type { PartName } from '#domain/config/schema/field.ts';
import type { ProblemParameter } from '#domain/config/schema/problem.ts';

/** The texts for one field catalogue: streams or consumers. */
export interface FormTexts {
  readonly label: (field: string) => string;
  readonly help: (field: string) => string;
  readonly option: (field: string, value: string) => string;
  readonly optionHelp: (field: string, value: string) => string;
  readonly partLabel: (part: PartName, field: string) => string;
  readonly partHelp: (part: PartName, field: string) => string;
  readonly rule: (rule: string, parameters: Readonly<Record<string, ProblemParameter>>) => string;
}
