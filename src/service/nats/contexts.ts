import { existsSync, readdirSync } from 'node:fs';
import { basename, join, resolve } from 'node:path';
import * as v from 'valibot';
import { jsonFault } from '#domain/config/form/json-fault.ts';
import { parseCliContext } from '#domain/session/access/read-credentials.ts';
import { findCommonMistake } from '#domain/session/installation/config-text.ts';
import { err, ok, type Result } from '#lib/result.ts';
import { unicodeText } from '#lib/unicode-text.ts';
import { notUnicode, type StartFailure } from '#service/failure.ts';
import { expandPath, homeFolder, readSmallFile } from './small-file.ts';

/** A context of the `nats` CLI. */
export interface ContextFile {
  readonly name: string;
  readonly path: string;
}

const text = v.nullish(v.string(), '');
/** jsm.go 0.5.1, `natscontext/context.go`, `settings`. */
const contextSchema = v.object({
  url: text,
  user: text,
  password: text,
  token: text,
  creds: text,
  nkey: text,
  user_jwt: text,
  user_seed: text,
  ca: text,
  cert: text,
  key: text,
  tls_first: v.nullish(v.boolean(), false),
  inbox_prefix: text,
  jetstream_domain: text,
  jetstream_api_prefix: text,
  jetstream_event_prefix: text,
  nsc: text,
  socks_proxy: text,
  windows_cert_store: text,
});

/** An empty string means that the field is not set. */
export type ContextFields = Readonly<v.InferOutput<typeof contextSchema>>;

export const emptyContext: ContextFields = v.parse(contextSchema, {});

const natsFolder = (env: NodeJS.ProcessEnv) => join(env['XDG_CONFIG_HOME'] || join(homeFolder(env), '.config'), 'nats');

/** The context that `nats context select` chose, if any. */
export function selectedContext(env: NodeJS.ProcessEnv): Result<ContextFile | null, StartFailure> {
  const path = join(natsFolder(env), 'context.txt');
  const file = existsSync(path) ? readSmallFile(path, 'file') : ok(new Uint8Array());
  if (!file.ok) return file;
  const name = unicodeText(file.value)?.trim();
  if (name === undefined) return err(notUnicode(`The file ${path}`));
  return name === '' ? ok(null) : findContext(name, env);
}

/** @param name of a context, or the path of a `.json` file */
export function findContext(name: string, env: NodeJS.ProcessEnv): Result<ContextFile, StartFailure> {
  const isPath = /[/\\]/.test(name);
  const given = resolve(expandPath(name, env));
  if (name.endsWith('.json') && (isPath || existsSync(given)))
    return ok({ name: basename(given, '.json'), path: given });
  if (knownContexts(env).includes(name)) return ok({ name, path: resolve(natsFolder(env), 'context', `${name}.json`) });
  // A URL may contain a password.
  if (/:\/\/|@/.test(name) && isPath) return err({ problem: 'A URL is not a nats context.', next: 'Use --server.' });
  return err({ problem: `There is no nats context "${name}" in ${natsFolder(env)}.`, next: howToName(env) });
}

export function readContext({ name, path }: ContextFile): Result<ContextFields, StartFailure> {
  const file = readSmallFile(path, 'context file');
  if (!file.ok) return file;
  // The parsers' own messages are not shown, because they quote the file.
  const broken = (fault: string) =>
    err({
      problem: `The context file ${path} ${fault}.`,
      next: `Correct the file, or write it anew with: nats context add ${name} --server URL`,
    });
  const content = unicodeText(file.value);
  if (content === null) return err(notUnicode(`The context file ${path}`));
  const json = parseCliContext(content);
  if (json === null) return broken(whyNoObject(content));
  const fields = v.safeParse(contextSchema, json);
  return fields.success
    ? ok(fields.output)
    : broken(`has a value of the wrong type in "${v.getDotPath(fields.issues[0])}"`);
}

function whyNoObject(content: string): string {
  if (content.trim() === '') return 'is empty';
  const mistake = findCommonMistake(content);
  if (mistake !== null)
    return `has a ${mistake.kind === 'comment' ? 'comment' : 'trailing comma'} in line ${mistake.line}`;
  const fault = jsonFault(content);
  return fault === null ? 'is not a JSON object' : `has a syntax error in line ${fault.line}, column ${fault.column}`;
}

function knownContexts(env: NodeJS.ProcessEnv): readonly string[] {
  try {
    const files = readdirSync(join(natsFolder(env), 'context')).filter((file) => file.endsWith('.json'));
    return files.map((file) => basename(file, '.json')).sort();
  } catch {
    return [];
  }
}

export function howToName(env: NodeJS.ProcessEnv): string {
  const known = knownContexts(env);
  const direct = 'conclave --server nats://HOST:4222';
  return known.length === 0
    ? `Run "${direct}", or save a context first: nats context add NAME --server nats://HOST:4222 --select`
    : `Run "conclave --context NAME" with one of these: ${known.join(', ')}. Or name a server: ${direct}`;
}
