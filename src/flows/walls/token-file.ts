export interface TokenFileContent {
  /** With the standing token. */
  readonly address: string;
  readonly language: string;
  readonly title: string;
  readonly lines: readonly string[];
}

/** How long an attempt may take, and the pause after one that failed (ms). */
const timeout = 10_000;
const pause = 2000;

/**
 * A start page for a kiosk, which goes to its wall as soon as the service responds. It asks for an image, because a page
 * from a disk cannot read a status, and a proxy's error page must not count.
 */
export function tokenFile({ address, language, title, lines }: TokenFileContent): string {
  return `<!doctype html>
<html lang="${escaped(language)}">
<meta charset="utf-8">
<meta name="viewport" content="width=device-width, initial-scale=1">
<meta name="referrer" content="no-referrer">
<title>${escaped(title)}</title>
<style>
  html { height: 100%; background: #14161a; color: #e8eaee; font: 5vmin/1.3 system-ui, sans-serif; cursor: none; }
  body { height: 100%; margin: 0 6vmin; display: grid; align-content: center; gap: 3vmin; overflow-wrap: anywhere; }
  h1 { margin: 0; font-size: 11vmin; line-height: 1.1; color: #f2b84b; }
  p { margin: 0; }
</style>
<body data-address="${escaped(address)}">
<h1>${escaped(title)}</h1>
${lines.map((line) => `<p>${escaped(line)}</p>`).join('\n')}
<script>
  const address = document.body.dataset.address;
  const probe = new Image();
  let timer;
  function askIn(ms) {
    clearTimeout(timer);
    timer = setTimeout(() => {
      probe.src = new URL('favicon-unknown.svg?' + Date.now(), address);
      askIn(${String(timeout)});
    }, ms);
  }
  probe.onerror = () => askIn(${String(pause)});
  probe.onload = () => {
    clearTimeout(timer);
    location.replace(address);
  };
  askIn(0);
</script>
</body>
</html>
`;
}

function escaped(text: string): string {
  return text.replaceAll(/[&<>"]/g, (character) => `&#${String(character.codePointAt(0))};`);
}
