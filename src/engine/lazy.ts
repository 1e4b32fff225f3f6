/** A value that is loaded on first use. */
export class Lazy<T> {
  readonly #load: () => Promise<T>;
  readonly #loaded: () => void;
  readonly #onError: (error: unknown) => void;
  #value: T | null = null;
  #loading = false;

  /** `loaded` is called once the value is available. A failed load is retried on the next `get`. */
  constructor(load: () => Promise<T>, loaded: () => void, onError: (error: unknown) => void) {
    this.#load = load;
    this.#loaded = loaded;
    this.#onError = onError;
  }

  /** `null`: not loaded yet. */
  get(): T | null {
    if (this.#value === null && !this.#loading) void this.#begin();
    return this.#value;
  }

  async #begin(): Promise<void> {
    this.#loading = true;
    try {
      this.#value = await this.#load();
      this.#loaded();
    } catch (error) {
      this.#onError(error);
    } finally {
      this.#loading = false;
    }
  }
}
