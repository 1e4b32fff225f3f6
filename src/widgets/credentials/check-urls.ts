/** A URL error, as a key under `url` in the `connect` catalogue. */
type UrlFault = 'empty' | 'notUrl' | 'scheme' | 'credentials' | 'fragment' | 'mixed';

export interface UrlCheck {
  readonly urls: readonly string[];
  readonly fault: { readonly kind: UrlFault; readonly url: string } | null;
  /** Whether any URL is unencrypted and not loopback. */
  readonly plain: boolean;
}

/**
 * Checks URLs separated by line breaks or commas. `secure`: the page was served over HTTPS, so browsers block `ws:`.
 */
export function checkUrls(text: string, secure: boolean): UrlCheck {
  const urls = text
    .split(/[\s,]+/u)
    .filter(Boolean)
    .map((url) => url.replace(/\/$/u, ''));
  if (urls.length === 0) return { urls, fault: { kind: 'empty', url: '' }, plain: false };
  for (const url of urls) {
    const kind = faultOf(url, secure);
    // Never echo a URL that contains credentials.
    if (kind !== null) return { urls, fault: { kind, url: kind === 'credentials' ? '' : url }, plain: false };
  }
  return { urls, fault: null, plain: urls.some((url) => url.startsWith('ws:') && !isLoopback(new URL(url).hostname)) };
}

function faultOf(text: string, secure: boolean): UrlFault | null {
  if (!URL.canParse(text)) return text.includes('@') ? 'credentials' : 'notUrl';
  const url = new URL(text);
  if (url.username !== '' || url.password !== '') return 'credentials';
  if (url.protocol !== 'ws:' && url.protocol !== 'wss:') return 'scheme';
  if (url.hash !== '' || text.includes('#')) return 'fragment';
  // Browsers treat loopback addresses as secure.
  return secure && url.protocol === 'ws:' && !isLoopback(url.hostname) ? 'mixed' : null;
}

function isLoopback(host: string): boolean {
  return host === 'localhost' || host.endsWith('.localhost') || host === '[::1]' || /^127\.\d+\.\d+\.\d+$/u.test(host);
}
