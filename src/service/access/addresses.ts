import { BlockList, isIP } from 'node:net';

const loopback = new BlockList();
loopback.addSubnet('127.0.0.0', 8);
loopback.addAddress('::1', 'ipv6');

/** @param host an IP address, with or without brackets, or a name */
export function isLoopback(host: string): boolean {
  return host === 'localhost' || includes(loopback, host.replace(/^\[(.*)\]$/, '$1'));
}

/** An IPv4 range also includes its addresses as an IPv6 socket reports them, such as `::ffff:10.0.0.1`. */
function includes(ranges: BlockList, address: string): boolean {
  const version = isIP(address);
  return version !== 0 && ranges.check(address, version === 4 ? 'ipv4' : 'ipv6');
}
