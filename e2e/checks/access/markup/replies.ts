import type { ScriptedServer } from '#testing/scripted-server/scripted-server.ts';

export type Fields = Readonly<Record<string, unknown>>;

/** For each key, returns fields to add to the objects under it, whether they stand alone or in a list. */
type Additions = Readonly<Record<string, (known: Fields) => object | false>>;

/** Adds fields at any depth of the replies to `pattern`, from one server or from all. The key `''` is the reply. */
export function addToReplies({ switches }: ScriptedServer, pattern: string, additions: Additions, server?: string) {
  const spoiler = (reply: string) =>
    JSON.stringify(
      JSON.parse(reply, (key, value: unknown) => {
        const add = Object.hasOwn(additions, key) ? additions[key] : undefined;
        if (add === undefined || typeof value !== 'object' || value === null) return value;
        const extend = (known: Fields) => ({ ...known, ...add(known) });
        return Array.isArray(value) ? value.map(extend) : extend(value as Fields);
      }),
    );
  switches.spoil.push({ pattern, spoiler, ...(server === undefined ? {} : { server }) });
}
