/**
 * What `npm start` prints last. Scripts read the lines that begin with `Conclave is ready:`, `Wall:` and `Service:`, so
 * those have no decoration, and all of it is written at once.
 * @param address of the demo's page
 * @param service the service's addresses, or why there are none
 */
export function describeAddresses(address: string, service: string): string {
  const rule = '='.repeat(78);
  const aside = service.startsWith('Wall: ')
    ? ['For later: the same cluster through the Conclave service, without the Demo button.']
    : [];
  return [
    '',
    rule,
    'Open this address in your browser:',
    '',
    `Conclave is ready: ${address}`,
    '',
    'The Demo button at the top of the page has a tour, and causes and mends faults.',
    'Press Ctrl-C here to stop everything.',
    rule,
    '',
    ...aside,
    service,
  ].join('\n');
}
