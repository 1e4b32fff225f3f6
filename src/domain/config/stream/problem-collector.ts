import { ProblemCollector } from '../schema/problem';
import type { StreamPath } from './fields';
import { streamRules, type StreamRule } from './rules';

/** What the rules of streams have found so far. */
export class StreamProblemCollector extends ProblemCollector<StreamRule, StreamPath> {
  constructor() {
    super(streamRules);
  }
}
