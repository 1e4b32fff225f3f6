import * as v from 'valibot';
import { scopes } from '#domain/session/access/scopes.ts';
import type { EmbedConfig, HostPayloads, Message } from '#sdk/protocol.ts';
import { isTimeZone } from '#text/locale.ts';

/** As JSON in UTF-8. */
const maxBytes = 64 * 1024;

const finite = v.pipe(v.number(), v.finite());
/** A setting that only refines another is left out if it is invalid, so that a newer host's value does no harm. */
const refinement = <Schema extends v.GenericSchema>(schema: Schema) => v.fallback(v.optional(schema), undefined);

const theme = v.object({
  mode: v.picklist(['light', 'dark', 'system']),
  accent: refinement(v.string()),
  density: refinement(v.picklist(['comfortable', 'compact'])),
  contrast: refinement(v.literal('more')),
});

const locale = v.object({
  lang: v.string(),
  timeZone: refinement(v.pipe(v.string(), v.check(isTimeZone))),
  hour12: refinement(v.boolean()),
});

const config = v.object({
  scopes: v.pipe(
    v.optional(v.array(v.string()), []),
    v.transform((asked) => scopes.filter((scope) => scope === 'read' || asked.includes(scope))),
  ),
  route: v.optional(v.string()),
  chrome: v.optional(v.picklist(['full', 'none']), 'none'),
  autoHeight: v.optional(v.boolean()),
  theme: refinement(
    v.union([
      theme,
      v.pipe(
        theme.entries.mode,
        v.transform((mode) => ({ mode })),
      ),
    ]),
  ),
  locale: refinement(locale),
  servers: v.optional(v.array(v.string()), []),
  confirm: v.optional(v.boolean()),
});

function envelope<const Type extends string, Payload extends v.GenericSchema>(type: Type, p: Payload) {
  return v.object({ conclave: v.literal(1), type: v.literal(type), id: v.string(), re: refinement(v.string()), p });
}

const hostMessage = v.variant('type', [
  envelope(
    'token',
    v.object({
      kind: v.picklist(['service', 'nats-jwt', 'nats-jwt-bearer', 'auth-token']),
      value: v.pipe(v.string(), v.nonEmpty()),
      expiresAt: finite,
    }),
  ),
  envelope(
    'token-error',
    v.object({ reason: v.picklist(['denied', 'unavailable', 'login-required']), retryAfterMs: refinement(finite) }),
  ),
  envelope('navigate', v.object({ route: v.string() })),
  envelope('theme', theme),
  envelope('locale', locale),
  envelope('visibility', v.object({ visible: v.boolean() })),
  envelope('focus', v.object({ edge: v.picklist(['first', 'last']) })),
  envelope('revoke', v.fallback(v.object({}), {})),
  envelope('confirm-result', v.object({ nonce: v.string(), ok: v.boolean() })),
]);

/** Only what every version's `init` has, so that one of another version can be told from a malformed one. */
const init = v.object({
  conclave: v.number(),
  type: v.literal('init'),
  id: v.string(),
  p: v.object({ version: v.number(), nonce: v.string(), config: v.optional(v.unknown()) }),
});

export type HostMessage = Message<HostPayloads>;

/** `null`: malformed, too large or unknown. */
export function readHostMessage(data: unknown): HostMessage | null {
  const message = read(hostMessage, data);
  if (message === null) return null;
  const { re, ...rest } = message;
  return re === undefined ? rest : { ...rest, re };
}

export function readInit(data: unknown): v.InferOutput<typeof init> | null {
  return read(init, data);
}

export function readConfig(data: unknown): EmbedConfig | null {
  return read(config, data);
}

function read<Value>(schema: v.GenericSchema<unknown, Value>, data: unknown): Value | null {
  if (!fits(data)) return null;
  const parsed = v.safeParse(schema, data);
  return parsed.success ? parsed.output : null;
}

function fits(data: unknown): boolean {
  try {
    const text = JSON.stringify(data);
    return text.length <= maxBytes && new TextEncoder().encode(text).length <= maxBytes;
  } catch {
    // A cycle, a BigInt, or nothing at all.
    return false;
  }
}
