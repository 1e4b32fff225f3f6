import { useState } from 'react';
import * as v from 'valibot';
import { emptyDraft, type PublishDraft } from '#domain/publishing/publish-draft.ts';
import type { StreamModel } from '#domain/cluster/model/cluster-model.ts';
import { onHolderChange } from '#lib/storage.ts';
import { keepInput, keptInput } from '#state/stored/kept-input.ts';
import { keptFile } from './kept-file.ts';

/** Drafts survive navigation. */
const drafts = new Map<string, PublishDraft>();
onHolderChange(() => drafts.clear());

const text = v.string();
const keptDraft = v.object({
  ...{ mode: v.picklist(['one', 'many']), subject: text, body: text, type: v.optional(text, ''), file: keptFile },
  headers: v.pipe(v.array(v.object({ name: text, value: text })), v.readonly()),
  ...{ id: text, lastSequence: text, lastSubjectSequence: text, ttl: text, from: text, count: text, every: text },
});

/** The input of the publish form. `key` names the cluster too, because clusters may share a stream name. */
export function usePublishDraft(
  key: string,
  first: () => PublishDraft,
): readonly [PublishDraft, (part: Partial<PublishDraft>) => void] {
  const name = `publish\n${key}`;
  const [draft, setDraft] = useState<PublishDraft>(() => drafts.get(key) ?? keptInput(name, keptDraft) ?? first());
  // The stream's configuration, which suggests the subject, can arrive after the form has opened.
  const lateSubject = draft.subject === '' && !drafts.has(key) ? first().subject : '';
  if (lateSubject !== '') setDraft({ ...draft, subject: lateSubject });
  const change = (part: Partial<PublishDraft>) => {
    // A file loads asynchronously; keep what was typed in the meantime.
    const next = { ...(drafts.get(key) ?? draft), ...part };
    drafts.set(key, next);
    keepInput(name, next);
    setDraft(next);
  };
  return [draft, change];
}

/** Starts with the stream's first subject without wildcards. */
export function firstDraft(model: StreamModel | null): PublishDraft {
  const literalSubject = model?.config?.subjects.find((subject) => !/(^|\.)[*>](\.|$)/.test(subject));
  return { ...emptyDraft, subject: literalSubject ?? '' };
}
