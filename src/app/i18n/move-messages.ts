import streamingMove from './en/streaming-move';

/** Words of the move from NATS Streaming to JetStream: loaded with its tab. */
export const moveMessages = { 'streaming-move': streamingMove };
