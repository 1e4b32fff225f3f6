import type { EmbedError, ErrorCode } from '#sdk/protocol.ts';
import { literal } from '#text/literal.ts';
import { joinSentences } from '#text/locale.ts';
import type { Translate } from '#ui/translate.ts';
import { minWidth } from './frame-layout.ts';

/** The others are for when this code does not run. */
export type ProblemCode = Exclude<ErrorCode, 'bad-src' | 'no-hello' | 'sandboxed'>;

export interface Problem {
  readonly code: ProblemCode;
  /** The origin or the version concerned. */
  readonly detail?: string;
}

/** Each source has at most one problem at a time. */
export type ProblemSource = 'start' | 'lost' | 'failed' | 'cluster' | 'build' | 'width' | 'route' | 'storage';

/** Only a reload ends these. */
const fatal: readonly ErrorCode[] = [
  'no-host',
  'foreign-origin',
  'nested-frame',
  'host-too-old',
  'host-too-new',
  'bad-config',
  'server-not-listed',
  'no-servers',
  'load-failed',
  'signed-out',
];

export function problemText({ code, detail = '' }: Problem, t: Translate) {
  const values = { detail: literal(detail), origin: location.origin, width: minWidth };
  return { title: t(`embed:problem.${code}.title`), body: t(`embed:problem.${code}.body`, values) };
}

/** A problem as it is sent to the host. */
export function errorOf(problem: Problem, t: Translate): EmbedError {
  const { title, body } = problemText(problem, t);
  const message = joinSentences([t('embed:sentence', { title }), body]);
  return { code: problem.code, message, fatal: fatal.includes(problem.code) };
}
