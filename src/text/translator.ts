import type { TFunction } from 'i18next';
import { formatNumber } from './locale.ts';

/** Filled in by `catalogues`, so that every layer may name a message and none has to know where it stands. */
// oxlint-disable-next-line typescript/no-empty-object-type -- declaration merging needs an interface
export interface Catalogue {}

/** Where one wording cannot be true everywhere, `key_service` replaces `key` in a page that uses the Conclave service. */
type MessageContext = 'service';
type Plural = 'zero' | 'one' | 'two' | 'few' | 'many' | 'other';
type WithoutPlural<Name extends string> = Name extends `${infer Stem}_${Plural}` ? Stem : Name;
type WithoutContext<Name extends string> = Name extends `${infer Stem}_${MessageContext}` ? Stem : Name;
type PathsOf<Part> = {
  [Name in keyof Part & string]: Part[Name] extends string
    ? WithoutContext<WithoutPlural<Name>>
    : `${Name}.${PathsOf<Part[Name]>}`;
}[keyof Part & string];

/**
 * `namespace:path.to.message`, without its endings. One flat union: the types of i18next, which work out the result
 * of each call as well, take minutes for a thousand messages.
 */
export type MessageKey = {
  [Space in Extract<keyof Catalogue, string>]: `${Space}:${PathsOf<Catalogue[Space]>}`;
}[Extract<keyof Catalogue, string>];

/**
 * Values for the placeholders of a message. Numbers are formatted for the language (`6,000`), so identifiers such as
 * error codes and ports are passed as strings. `count` also selects the plural form.
 */
export type MessageValues = Readonly<Record<string, string | number | bigint>>;

/** The text of a message in the language of the page. */
export type Translate = (key: MessageKey, values?: MessageValues) => string;

let pageContext: MessageContext | null = null;

/** Call before the first render. `null`: only the plain messages. */
export function setMessageContext(chosen: MessageContext | null): void {
  pageContext = chosen;
}

/** The words of an instance of i18next, without React. Good until its language changes. */
export function translate(t: TFunction, fixedContext?: MessageContext): Translate {
  const look: Translate = (key, values = {}) => {
    const replace = Object.fromEntries(
      Object.entries(values).map(([name, value]) => [name, typeof value === 'string' ? value : formatNumber(value)]),
    );
    const { count } = values;
    const context = fixedContext ?? pageContext;
    return t(key, { ...(context && { context }), replace, ...(count === undefined ? {} : { count: Number(count) }) });
  };
  // Most messages have no values, and looking them up would take a seventh of a render.
  const known = { plain: new Map<MessageKey, string>(), service: new Map<MessageKey, string>() };
  return (key, values) => {
    if (values !== undefined) return look(key, values);
    const texts = known[pageContext ?? 'plain'];
    const text = texts.get(key) ?? look(key);
    const isLoaded = !key.endsWith(`:${text}`);
    if (isLoaded) texts.set(key, text);
    return text;
  };
}
