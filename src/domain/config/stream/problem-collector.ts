import { ProblemCollector } from '#domain/config/schema/problem.ts';
import type { StreamPath } from './fields.ts';
import { streamRules, type StreamRule } from './rules.ts';

/** Collects the problems found by the stream rules. */
export class StreamProblemCollector extends ProblemCollector<StreamRule, StreamPath> {
  constructor() {
    super(streamRules);
  }
}
