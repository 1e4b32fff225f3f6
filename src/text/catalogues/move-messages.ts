import streamingMove from './en/streaming-move';
import streamingPlan from './en/streaming-plan';

/** Words of the move from NATS Streaming to JetStream: loaded with its tab. */
export const moveMessages = { 'streaming-move': streamingMove, 'streaming-plan': streamingPlan };
