import embed from './en/embed';

/** Words about a frame and its host: loaded only by frames. */
export const embedMessages = { embed };
