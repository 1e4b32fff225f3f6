import streaming from './en/streaming';
import move from './en/streaming-move';
import plan from './en/streaming-plan';

/** Words about NATS Streaming: loaded with its page. */
export const streamingMessages = { streaming, 'streaming-move': move, 'streaming-plan': plan };
