/** Extracts the name from a configuration; empty if it has none. Rounded integers do not matter here. */
export function nameInConfig(config: string, ...fields: readonly string[]): string {
  try {
    const value: unknown = JSON.parse(config);
    if (typeof value !== 'object' || value === null) return '';
    const members: Readonly<Record<string, unknown>> = { ...value };
    return (
      fields.map((field) => members[field]).find((name): name is string => typeof name === 'string' && name !== '') ??
      ''
    );
  } catch {
    return '';
  }
}
