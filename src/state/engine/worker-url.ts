interface ScriptPolicy {
  readonly createScriptURL: (url: string) => string;
}

declare global {
  // Missing from TypeScript's DOM types, and from older browsers.
  var trustedTypes: { createPolicy<Rules extends ScriptPolicy>(name: string, rules: Rules): Rules } | undefined;
}

let policy: ScriptPolicy | undefined;

/**
 * The URL of one of the build's own workers, as the page's CSP requires it: from the Trusted Types policy
 * `conclave-worker`, which can be created only once. Browsers without Trusted Types get the plain string.
 */
export function workerUrl(script: string): string {
  policy ??= globalThis.trustedTypes?.createPolicy('conclave-worker', {
    createScriptURL: (url) => {
      if (new URL(url, location.href).origin !== location.origin) throw new TypeError('refused: not our worker');
      return url;
    },
  });
  return policy?.createScriptURL(script) ?? script;
}
