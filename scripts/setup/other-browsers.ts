import { install, mayInstall, onPath } from './programs.ts';

const packages = ['firefox-esr', 'webkit2gtk-driver', 'xvfb'];

interface OtherBrowsers {
  readonly firefox: string;
  readonly webKitDriver: string;
  /** WebKitGTK has no headless mode. */
  readonly xvfb: string;
}

function find(): OtherBrowsers | undefined {
  const firefox = onPath(['firefox', 'firefox-esr']);
  const webKitDriver = onPath(['WebKitWebDriver']);
  const xvfb = onPath(['Xvfb']);
  if (firefox === undefined || webKitDriver === undefined || xvfb === undefined) return undefined;
  return { firefox, webKitDriver, xvfb };
}

/** Finds Firefox and WebKit, or installs them as root on Debian. Resolves with their paths. */
export async function ensureOtherBrowsers(): Promise<OtherBrowsers> {
  if (find() === undefined && mayInstall()) await install(packages);
  const found = find();
  if (found === undefined) throw new Error(`no Firefox or WebKit: install ${packages.join(', ')}`);
  return found;
}
