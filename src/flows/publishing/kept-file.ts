import * as v from 'valibot';
import type { BodyFile } from '#domain/publishing/body-file.ts';
import { err } from '#lib/result.ts';

/** A chosen file after a reload. Its content is gone, but it stays chosen, or the text would be sent in its place. */
export const keptFile = v.nullable(
  v.pipe(
    v.object({ name: v.string(), size: v.number() }),
    v.transform((file): BodyFile => ({ ...file, content: err('unreadable') })),
  ),
);
