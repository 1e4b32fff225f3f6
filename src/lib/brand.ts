declare const brand: unique symbol;

/** A nominal `T` that cannot be confused with another `T`. Only its own constructors create one. */
export type Brand<T, Name extends string> = T & { readonly [brand]: Name };
