import { install, mayInstall, onPath } from './programs.ts';

const packages = ['firefox-esr', 'webkit2gtk-driver', 'xvfb'];

function find() {
  const paths = {
    FIREFOX_PATH: onPath(['firefox', 'firefox-esr']),
    WEBKIT_DRIVER_PATH: onPath(['WebKitWebDriver']),
    // WebKitGTK has no headless mode.
    XVFB_PATH: onPath(['Xvfb']),
  };
  return Object.values(paths).includes(undefined) ? undefined : paths;
}

/** Finds Firefox and WebKit, or installs them as root on Debian. Resolves with environment variables for the tests. */
export async function ensureOtherBrowsers() {
  if (find() === undefined && mayInstall()) await install(packages);
  const found = find();
  if (found === undefined) throw new Error(`no Firefox or WebKit: install ${packages.join(', ')}`);
  return found;
}
