/** The outcome of an operation that is expected to fail sometimes. Exceptions are reserved for bugs. */
export type Result<T, E> = Ok<T> | Err<E>;

export interface Ok<T> {
  readonly ok: true;
  readonly value: T;
}

export interface Err<E> {
  readonly ok: false;
  readonly error: E;
}

export function ok<T>(value: T): Ok<T> {
  return { ok: true, value };
}

export function err<E>(error: E): Err<E> {
  return { ok: false, error };
}

export function mapValue<Value, Failure>(
  result: Result<Value, Failure>,
  map: (value: Value) => Value,
): Result<Value, Failure> {
  return result.ok ? ok(map(result.value)) : result;
}
