import { ProblemCollector } from '../schema/problem';
import type { StreamPath } from './fields';
import { streamRules, type StreamRule } from './rules';

/** Collects the problems found by the stream rules. */
export class StreamProblemCollector extends ProblemCollector<StreamRule, StreamPath> {
  constructor() {
    super(streamRules);
  }
}
