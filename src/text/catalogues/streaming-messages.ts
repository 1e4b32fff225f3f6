import streaming from './en/streaming.ts';
import move from './en/streaming-move.ts';
import plan from './en/streaming-plan.ts';

/** Words about NATS Streaming: loaded with its page. */
export const streamingMessages = { streaming, 'streaming-move': move, 'streaming-plan': plan };
