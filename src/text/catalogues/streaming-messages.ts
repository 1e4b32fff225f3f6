import streaming from './en/streaming';

/** Words about NATS Streaming: loaded with its page. */
export const streamingMessages = { streaming };
