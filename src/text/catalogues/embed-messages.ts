import embed from './en/embed.ts';

/** Words about a frame and its host: loaded only by frames. */
export const embedMessages = { embed };
