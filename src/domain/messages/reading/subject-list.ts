import { matcherOf } from '#lib/typed-text.ts';
import { add, compare, type Count } from '#domain/base/count.ts';
import type { SubjectRow } from './subjects.ts';

/** Subjects with their message counts, sorted by character so that those under one token are adjacent. */
export interface SubjectList {
  readonly subjects: readonly string[];
  readonly counts: readonly Count[];
}

export function subjectList(messages: ReadonlyMap<string, Count>): SubjectList {
  const subjects = [...messages.keys()].sort();
  return { subjects, counts: subjects.map((subject) => messages.get(subject) ?? 0) };
}

/** The subjects under a prefix, with one row per next token. */
export interface Branch {
  readonly rows: readonly SubjectRow[];
  readonly subjects: number;
  readonly messages: Count;
}

/** The next tokens under `under`, excluding the subject `under` itself. */
export function branchOf({ subjects, counts }: SubjectList, under: string): Branch {
  const prefix = under === '' ? '' : `${under}.`;
  const rows = new Map<string, { -readonly [Field in keyof SubjectRow]: SubjectRow[Field] }>();
  let total: Count = 0;
  let found = 0;
  for (let index = prefix === '' ? 0 : lowerBound(subjects, prefix); index < subjects.length; index += 1) {
    const subject = subjects[index] ?? '';
    if (!subject.startsWith(prefix)) break;
    const messages = counts[index] ?? 0;
    const end = subject.indexOf('.', prefix.length);
    const path = end < 0 ? subject : subject.slice(0, end);
    const row = rows.get(path) ?? { label: path.slice(prefix.length), path, own: null, below: 0, messages: 0 };
    if (end < 0) row.own = messages;
    else row.below += 1;
    row.messages = add(row.messages, messages);
    rows.set(path, row);
    total = add(total, messages);
    found += 1;
  }
  return {
    rows: [...rows.values()],
    subjects: found,
    messages: total,
  };
}

/** The full subjects under `under` that contain the words of the text, ignoring case. */
export function searchSubjects({ subjects, counts }: SubjectList, under: string, text: string): Branch {
  const prefix = under === '' ? '' : `${under}.`;
  const matches = matcherOf(text);
  const rows: SubjectRow[] = [];
  let total: Count = 0;
  for (const [index, subject] of subjects.entries()) {
    if (!subject.startsWith(prefix) || !matches(subject)) continue;
    const messages = counts[index] ?? 0;
    rows.push({ label: subject, path: subject, own: messages, below: 0, messages });
    total = add(total, messages);
  }
  return { rows, subjects: rows.length, messages: total };
}

export function sortBranch(branch: Branch, sort: 'name' | 'messages'): Branch {
  const byName = (a: SubjectRow, b: SubjectRow) => (a.label < b.label ? -1 : a.label > b.label ? 1 : 0);
  const byMessages = (a: SubjectRow, b: SubjectRow) => compare(b.messages, a.messages) || byName(a, b);
  return { ...branch, rows: branch.rows.toSorted(sort === 'name' ? byName : byMessages) };
}

/** The index of the first element that is not less than `text`. */
function lowerBound(sorted: readonly string[], text: string): number {
  let low = 0;
  let high = sorted.length;
  while (low < high) {
    const middle = (low + high) >>> 1;
    if ((sorted[middle] ?? '') < text) low = middle + 1;
    else high = middle;
  }
  return low;
}
