import clusters from './en/clusters';
import service from './en/service';

/** Words about the Conclave service: loaded only by the pages that it serves. */
export const serviceMessages = { clusters, service };
