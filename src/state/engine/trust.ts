/**
 * Casts a value from the engine to its protocol type. Page and engine are from the same build, which `hello` checks,
 * and both take their types from `engine/protocol`. This is the only type assertion in the view.
 */
// oxlint-disable-next-line typescript/no-unnecessary-type-parameters
export function trust<T>(value: unknown): T {
  // oxlint-disable-next-line typescript/consistent-type-assertions
  return value as T;
}
