import type { IncomingMessage } from 'node:http';
import { BlockList, isIP, isIPv4 } from 'node:net';
import { err, ok, type Result } from '#lib/result.ts';
import { commaList } from '#service/comma-list.ts';
import type { StartFailure } from '#service/failure.ts';

const loopback = new BlockList();
loopback.addSubnet('127.0.0.0', 8);
loopback.addAddress('::1', 'ipv6');

/** @param host an IP address, with or without brackets, or a name */
export function isLoopback(host: string): boolean {
  return host === 'localhost' || includes(loopback, host.replace(/^\[(.*)\]$/, '$1'));
}

/** Reads the addresses and CIDR ranges of `--proxy-from`. */
export function readProxies(lists: readonly string[]): Result<BlockList, StartFailure> {
  const proxies = new BlockList();
  for (const range of lists.flatMap(commaList)) {
    const [, address = '', bits] = /^([^/]+)(?:\/(\d{1,3}))?$/.exec(range) ?? [];
    const [family, allBits] = isIPv4(address) ? (['ipv4', 32] as const) : (['ipv6', 128] as const);
    if (isIP(address) === 0 || Number(bits) > allBits)
      return err({
        problem: '--proxy-from must list IP addresses or ranges, not names.',
        next: 'Give the address from which the proxy connects, such as 127.0.0.1 or 10.0.3.0/24.',
      });
    proxies.addSubnet(address, Number(bits ?? allBits), family);
  }
  const isEverybody = [
    ['1.0.0.0', '223.0.0.0'],
    ['2000::', '3fff::'],
  ].some((ends) => ends.every((end) => includes(proxies, end)));
  if (!isEverybody) return ok(proxies);
  return err({
    problem: '--proxy-from includes every address, so anyone could claim to be anyone.',
    next: 'Give only the addresses from which the proxy connects.',
  });
}

export function isFromProxy({ socket }: IncomingMessage, proxies: BlockList): boolean {
  return includes(proxies, socket.remoteAddress ?? '');
}

/**
 * The sender's address, or for IPv6 its network, in which one machine can take any address. `X-Forwarded-For` is read
 * from its end, and only as far as named proxies wrote it.
 */
export function clientOf({ socket, headersDistinct }: IncomingMessage, proxies: BlockList): string {
  const hops = (headersDistinct['x-forwarded-for'] ?? []).flatMap((list) => list.split(',')).map((hop) => hop.trim());
  let address = socket.remoteAddress ?? '';
  while (includes(proxies, address) && isIP(hops.at(-1) ?? '') !== 0) address = hops.pop() ?? '';
  const plain = address.replace(/^::ffff:(?=\d+\.)/i, '');
  return isIP(plain) === 6 ? networkOf(plain) : plain;
}

function networkOf(address: string): string {
  const [head = [], tail = []] = address.split('::').map((half) => half.split(':').filter((group) => group !== ''));
  const groups = [...head, ...Array.from({ length: 8 - head.length - tail.length }, () => '0'), ...tail];
  const network = groups.slice(0, 4).map((group) => Number.parseInt(group, 16).toString(16));
  return `${network.join(':')}::/64`;
}

/** An IPv4 range also includes its addresses as an IPv6 socket reports them, such as `::ffff:10.0.0.1`. */
function includes(ranges: BlockList, address: string): boolean {
  const version = isIP(address);
  return version !== 0 && ranges.check(address, version === 4 ? 'ipv4' : 'ipv6');
}
