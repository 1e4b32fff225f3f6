/** Compares what a release served with what is served today. Additions are allowed; each result lists what broke. */
import { isRecord } from '#lib/is-record.ts';

const typeOf = (value: unknown) => (value === null ? 'null' : Array.isArray(value) ? 'array' : typeof value);

/**
 * The fields of a released JSON value that today's lacks, or has with another type. The items of a list count together.
 * `null` means unknown, so it fits any type, as an empty list fits any items.
 */
export function brokenFields(released: unknown, today: unknown): readonly string[] {
  return brokenAmong([released], [today], '$');
}

function brokenAmong(released: readonly unknown[], today: readonly unknown[], path: string): readonly string[] {
  const [before, now] = [released.filter((one) => one !== null), today.filter((one) => one !== null)];
  if (before.length === 0 || now.length === 0) return [];
  const changed = before.map(typeOf).find((type) => !now.map(typeOf).includes(type));
  if (changed !== undefined) return [`${path} is no longer of type ${changed}`];
  const itemsOf = (values: readonly unknown[]) => values.filter((one) => Array.isArray(one)).flat() as unknown[];
  const objectsOf = (values: readonly unknown[]) => values.filter(isRecord).filter((one) => !Array.isArray(one));
  const fieldOf = (values: readonly unknown[], key: string) =>
    objectsOf(values).flatMap((one) => (key in one ? [one[key]] : []));
  return [
    ...brokenAmong(itemsOf(before), itemsOf(now), `${path}[]`),
    ...[...new Set(objectsOf(before).flatMap(Object.keys))].flatMap((key) =>
      fieldOf(now, key).length === 0
        ? [`${path}.${key} is missing`]
        : brokenAmong(fieldOf(before, key), fieldOf(now, key), `${path}.${key}`),
    ),
  ];
}

/**
 * The statements of a released JSON Schema or OpenAPI document that today's no longer makes, such as a field's type or
 * one of its values. Also the new statements that match `forbidden`, about a place that the release had.
 */
export function brokenStatements(released: unknown, today: unknown, forbidden: RegExp): readonly string[] {
  const [before, now] = [new Set(statementsOf(released)), new Set(statementsOf(today))];
  const placeOf = (statement: string) => statement.replace(/\.[^.]* = .*$/, '');
  const places = new Set([...before].map(placeOf));
  return [
    ...[...before].filter((one) => !now.has(one)).map((one) => `no longer: ${one}`),
    ...[...now].filter((one) => !before.has(one) && forbidden.test(one) && places.has(placeOf(one))),
  ];
}

/** The order of a list does not count, and neither does prose. */
function statementsOf(value: unknown, path = ''): readonly string[] {
  if (Array.isArray(value))
    return value.flatMap((item) =>
      statementsOf(item, isRecord(item) && 'name' in item ? `${path}.${String(item['name'])}` : path),
    );
  if (isRecord(value)) return Object.entries(value).flatMap(([key, field]) => statementsOf(field, `${path}.${key}`));
  return /\.(description|summary|title)$/.test(path) ? [] : [`${path} = ${JSON.stringify(value)}`];
}
