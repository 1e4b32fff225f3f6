import { isIP } from 'node:net';
import { err, ok, type Result } from '#lib/result.ts';
import type { ServiceFlags } from '#service/command-line.ts';
import type { StartFailure } from '#service/failure.ts';
import { manualFile } from '#service/manual.ts';
import { isLoopback } from './addresses.ts';

/** Who can reach the service. */
export interface Exposure {
  /** The IP address to listen on. */
  readonly address: string;
  /** What people open. `null`: that address itself. */
  readonly url: URL | null;
  /** Whether only this machine can. */
  readonly isLocal: boolean;
}

/** Refuses to be reachable from other machines without a way for people to sign in, or by accident without TLS. */
export function readExposure(flags: ServiceFlags): Result<Exposure, StartFailure> {
  const { listen = 'localhost' } = flags;
  const address = listen === 'localhost' ? '127.0.0.1' : listen.replace(/^\[(.*)\]$/, '$1');
  if (isIP(address) === 0)
    return err({
      problem: '--listen must be an IP address, without a port.',
      next: 'Give an address of this machine, or 0.0.0.0 for all. The port follows --port, and the name --url.',
    });
  const read = readUrl(flags.url);
  if (!read.ok) return read;
  const url = read.value;
  if (flags['https-cert'] !== undefined && url?.protocol !== 'https:')
    return err({
      problem: '--https-cert needs an https:// address in --url.',
      next: 'Give the name in the certificate and the port, such as --url https://console.example.com:4280.',
    });
  const exposure = { address, url, isLocal: isLoopback(address) && (url === null || isLoopback(url.hostname)) };
  const refusal = exposure.isLocal ? null : (checkSignIn(flags, exposure) ?? checkEncryption(flags, exposure));
  return refusal === null ? ok(exposure) : err(refusal);
}

function checkSignIn(flags: ServiceFlags, { address, url }: Exposure): StartFailure | null {
  const ways = ['admin-password-file', 'auth-passwords', 'auth-tokens', 'auth-header', 'oidc-issuer'] as const;
  if (ways.every((way) => flags[way] === undefined))
    return {
      problem: `With this ${isLoopback(address) ? '--url' : '--listen'}, other machines can reach the service, so people need a way to sign in.`,
      next: `Put a password for "admin" into a file, and name it with --admin-password-file or CONCLAVE_ADMIN_PASSWORD_FILE. Or run "conclave user add NAME --role administrator --auth-passwords FILE", and start the service with the same --auth-passwords. Or use --oidc-issuer, --auth-tokens, or --auth-header behind a proxy. See ${manualFile('deploy')}`,
    };
  if (flags['code-file'] !== undefined)
    return {
      problem: '--code-file is only for this machine, because everyone who has its code is the same administrator.',
      next: 'Remove it, and give each person a password or a token.',
    };
  if (url !== null) return null;
  return {
    problem: 'With this --listen, the service must know the one address under which people open it.',
    next: 'Add it, such as --url https://console.example.com.',
  };
}

function checkEncryption(flags: ServiceFlags, { address, url }: Exposure): StartFailure | null {
  if (flags['allow-http'] === true || flags['https-cert'] !== undefined) return null;
  if (url?.protocol === 'http:' && !isLoopback(url.hostname))
    return {
      problem: 'With an http:// address in --url, passwords, tokens and cookies cross the network unencrypted.',
      next: 'Use https://, through a proxy or with --https-cert and --https-key. If the network itself is encrypted, add --allow-http.',
    };
  if (isLoopback(address)) return null;
  return {
    problem: 'With this --listen, passwords, tokens and cookies reach the service unencrypted.',
    next: 'Add --https-cert and --https-key. If only a proxy or a private network can reach that address, add --allow-http.',
  };
}

function readUrl(text: string | undefined): Result<URL | null, StartFailure> {
  if (text === undefined) return ok(null);
  const url = URL.canParse(text) ? new URL(text) : null;
  // The host and the path become part of the pages' policy and of a cookie's name.
  const shape = /^https?:\/\/([\w.-]+|\[[\da-f:]+\])(:\d+)?(\/[\w.~-]+)*\/?$/;
  if (url !== null && shape.test(url.href) && !['0.0.0.0', '[::]'].includes(url.hostname)) return ok(url);
  return err({
    problem: '--url must be the https:// or http:// address that people open, without a user, a query or a "#".',
    next: 'Give one such as https://console.example.com or https://example.com/conclave/.',
  });
}
