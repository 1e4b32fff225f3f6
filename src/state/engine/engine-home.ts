/** Where a page's engine runs: in its own worker, or in the Conclave service, which many pages share. */
export type EngineHome = 'worker' | 'service';

/** The service marks the documents that it serves. */
export function engineHome(): EngineHome {
  return document.querySelector('meta[name="conclave-engine"][content="service"]') === null ? 'worker' : 'service';
}
