import type { Count, Limit } from '#domain/base/count.ts';
import type { DurationNs } from '#domain/base/time.ts';
import type { SinceRelease } from '#domain/base/version.ts';

/**
 * A field's type and wire name. `default` is what the server assumes when the field is omitted: empty for lists, absent
 * for parts, off for flags. Durations are in nanoseconds and sizes in bytes; a `limit` of -1 means unlimited.
 */
export type Shape = { readonly wire: string; readonly since: SinceRelease } & (
  | { readonly kind: 'name' | 'text' | 'subject'; readonly default: string }
  | { readonly kind: 'subjects' | 'texts'; readonly default: readonly string[] }
  | { readonly kind: 'count'; readonly default: number }
  | { readonly kind: 'limit' | 'byteLimit'; readonly default: Limit }
  | { readonly kind: 'duration'; readonly default: number }
  | { readonly kind: 'durations'; readonly default: readonly number[] }
  /** RFC 3339, kept as text to preserve nanoseconds. */
  | { readonly kind: 'time'; readonly default: null }
  | { readonly kind: 'flag'; readonly default: false }
  /** User-defined keys and values. */
  | { readonly kind: 'entries'; readonly default: Readonly<Record<string, string>> }
  /** An enum; each value has the release that introduced it. */
  | { readonly kind: 'choice'; readonly options: Readonly<Record<string, SinceRelease>>; readonly default: string }
  | { readonly kind: 'part'; readonly part: PartName; readonly fields: Shapes; readonly default: null }
  | { readonly kind: 'parts'; readonly part: PartName; readonly fields: Shapes; readonly default: readonly never[] }
);

export type Shapes = Readonly<Record<string, Shape>>;

/** Nested objects, whose fields a form shows together. */
export type PartName =
  | 'placement'
  | 'source'
  | 'external'
  | 'sourceConsumer'
  | 'transform'
  | 'republish'
  | 'consumerLimits';

export type FieldGroup =
  | 'essentials'
  | 'limits'
  | 'placement'
  | 'sourcing'
  | 'subjects'
  | 'protection'
  | 'publishing'
  | 'delivery'
  | 'acknowledgement'
  | 'pull'
  | 'push'
  | 'priority'
  | 'advanced';

/** Why a field cannot be changed freely after the stream or consumer is created. */
export type EditRestriction =
  /** Defines the asset's identity or storage: changing it requires a new asset. */
  | 'identity'
  | 'stored'
  /** A consumer's start position is fixed; resetting is a separate command (2.14+). */
  | 'started'
  /**
   * Only between limits and interest retention, and only from 2.10.
   * https://github.com/nats-io/nats-server/blob/v2.14.5/server/stream.go#L2299
   */
  | 'notWorkQueue'
  /** Can be enabled but never disabled. */
  | 'onlyOn'
  /** Can be removed (2.12+), which promotes a mirror to an independent stream, but not changed. */
  | 'onlyRemoved'
  /** Accepted, but ignored after creation. */
  | 'noEffect'
  /** Editable from the given release on. */
  | 'sinceRelease'
  /** Can move to another subject while the current one has no subscribers; never between push and pull. */
  | 'whileUnbound'
  /** Changed by a separate request (`CONSUMER.PAUSE`). */
  | 'otherRequest';

export type EditRule =
  | { readonly kind: 'free'; readonly since?: SinceRelease }
  | { readonly kind: 'fixed'; readonly why: EditRestriction }
  | { readonly kind: 'limited'; readonly why: EditRestriction; readonly since?: SinceRelease };

/** Where a field appears in the form and how it can be edited later. */
interface FieldTraits {
  readonly group: FieldGroup;
  readonly edit: EditRule;
  /** Once set, its effect cannot be undone. */
  readonly irreversible: boolean;
  /** Written even at its default, because clients and people interpret its absence differently. */
  readonly always?: boolean;
  /**
   * The value that the server substitutes when the field is omitted, if constant. Shown as a hint, in the field's unit.
   */
  readonly serverDefault?: number;
}

export type Field = Shape & FieldTraits;
export type ConfigFields = Readonly<Record<string, Field>>;

/** The value type for a shape. */
type ValueOf<S> = S extends { readonly kind: 'name' | 'text' | 'subject' }
  ? string
  : S extends { readonly kind: 'subjects' | 'texts' }
    ? readonly string[]
    : S extends { readonly kind: 'count' }
      ? Count
      : S extends { readonly kind: 'limit' | 'byteLimit' }
        ? Limit
        : S extends { readonly kind: 'duration' }
          ? DurationNs
          : S extends { readonly kind: 'durations' }
            ? readonly DurationNs[]
            : S extends { readonly kind: 'time' }
              ? string | null
              : S extends { readonly kind: 'flag' }
                ? boolean
                : S extends { readonly kind: 'entries' }
                  ? Readonly<Record<string, string>>
                  : S extends { readonly kind: 'choice'; readonly options: infer Options }
                    ? keyof Options
                    : S extends { readonly kind: 'part'; readonly fields: infer Inner }
                      ? ConfigOf<Inner> | null
                      : S extends { readonly kind: 'parts'; readonly fields: infer Inner }
                        ? readonly ConfigOf<Inner>[]
                        : never;

/** The configuration type for a field catalogue. */
export type ConfigOf<F> = { readonly [Key in keyof F]: ValueOf<F[Key]> };

/** A dotted path to a field or nested field, as in form libraries: `mirror.name`, `sources.1.filterSubject`. */
export type PathIn<F> = (keyof F & string) | `${keyof F & string}.${string}`;
