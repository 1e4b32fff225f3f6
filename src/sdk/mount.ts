import type {
  AuditEvent,
  ConfirmRequest,
  Edge,
  EmbedError,
  FramePayloads,
  Handshake,
  HostPayloads,
  Locale,
  Message,
  Navigated,
  EmbedScope,
  Status,
  EmbedTheme,
  Token,
  TokenError,
  TokenRequest,
} from './protocol.ts';

export interface MountOptions {
  /** Conclave's base URL: https, or http on loopback. */
  readonly src: string;
  /** Called at the start and before each expiry. To refuse, return or throw a `TokenError`. Other errors are `unavailable`. */
  readonly getToken: (request: TokenRequest) => Promise<Token | TokenError> | Token | TokenError;
  /** Default: `['read']`. */
  readonly scopes?: readonly EmbedScope[] | undefined;
  readonly theme?: EmbedTheme | EmbedTheme['mode'] | undefined;
  readonly locale?: Locale | undefined;
  /** Relative to the cluster, such as `/streams`. */
  readonly route?: string | undefined;
  /** The host's address that a route is appended to. A link that is opened in a new tab, or copied, leads there. */
  readonly linkBase?: string | undefined;
  /** `full`: the frame shows its own navigation. Default: `none`. */
  readonly chrome?: 'full' | 'none' | undefined;
  /** The frame is as tall as its content. Otherwise it fills its element. */
  readonly autoHeight?: boolean | undefined;
  readonly servers?: readonly string[] | undefined;
  /** The frame's name for screen readers. */
  readonly title?: string | undefined;
  /** Not called for the host's own `navigate`, unless the frame ends up elsewhere. */
  readonly onNavigated?: ((navigated: Navigated) => void) | undefined;
  readonly onStatus?: ((status: Status) => void) | undefined;
  readonly onError?: ((error: EmbedError) => void) | undefined;
  /** Confirms destructive actions in the host's own page. `signal` aborts when the question is withdrawn. */
  readonly confirmAction?: ((request: ConfirmRequest, signal: AbortSignal) => Promise<boolean> | boolean) | undefined;
  readonly onAudit?: ((event: AuditEvent) => void) | undefined;
  /** Tab has left the frame. The browser has moved the focus on; a host with a focus trap can move it elsewhere. */
  readonly onFocusExit?: ((edge: Edge) => void) | undefined;
}

export interface MountedConsole {
  readonly navigate: (route: string) => void;
  readonly setTheme: (theme: EmbedTheme | EmbedTheme['mode']) => void;
  readonly setLocale: (locale: Locale) => void;
  /** For a frame that is covered. One that is hidden or scrolled away is noticed without this. */
  readonly setVisible: (visible: boolean) => void;
  readonly focus: (edge?: Edge) => void;
  /** Signs the frame out. It asks for no token until `reload`. */
  readonly revoke: () => void;
  /** Starts the frame again, with a new token. */
  readonly reload: () => void;
  readonly destroy: () => void;
}

type FromFrame = Message<FramePayloads & Pick<Handshake, 'hello'>>;

const version = 1;
/** How long a frame may take to say hello (ms). */
const patience = 10_000;
const tokenErrors = ['denied', 'login-required'] as const;

/** Shows Conclave in a frame inside `element`. */
export function mount(element: Element | ShadowRoot, options: MountOptions): MountedConsole {
  const { src, scopes = ['read'], chrome = 'none', autoHeight = false, servers = [], confirmAction } = options;
  let { route, locale } = options;
  let theme = options.theme && fullTheme(options.theme);
  const address = frameAddress(src, options.linkBase);
  const frame = document.createElement('iframe');
  const note = document.createElement('p');
  const questions = new Map<string, AbortController>();
  let port: MessagePort | undefined;
  let nonce: string | undefined;
  let timer: ReturnType<typeof setTimeout> | undefined;
  let sent = 0;
  /** Documents that have loaded, less those that have said hello. Either can come first. */
  let unheard = 0;
  let lastNavigate: string | undefined;
  let isRevoked = false;
  let isWanted = true;
  let isInView = true;

  function envelope(type: string, p: object, re?: string) {
    return { conclave: version, type, id: `h${++sent}`, ...(re === undefined ? {} : { re }), p };
  }

  function send<Type extends keyof HostPayloads>(type: Type, payload: HostPayloads[Type], re?: string): string {
    const message = envelope(type, payload, re);
    port?.postMessage(message);
    return message.id;
  }

  const sendVisibility = () => send('visibility', { visible: isWanted && isInView });

  function withdrawQuestions() {
    for (const question of questions.values()) question.abort();
    questions.clear();
  }

  function hangUp() {
    clearTimeout(timer);
    withdrawQuestions();
    port?.close();
    port = undefined;
  }

  /** For what the frame cannot say itself. */
  function fail(code: 'bad-src' | 'no-hello') {
    const message = explanation(code, address?.origin ?? '', locale?.lang ?? document.documentElement.lang);
    note.textContent = message;
    frame.style.display = 'none';
    element.append(note);
    options.onError?.({ code, message, fatal: true });
  }

  function awaitHello() {
    hangUp();
    timer = setTimeout(() => {
      unheard = 0;
      if (frame.isConnected) fail('no-hello');
    }, patience);
  }

  function showFrame() {
    clearTimeout(timer);
    note.remove();
    frame.style.display = 'block';
  }

  function onWindowMessage({ source, origin, data }: MessageEvent<unknown>) {
    if (source === null || source !== frame.contentWindow || !isFromFrame(data)) return;
    // A sandbox that the host itself is in can take the frame's origin away.
    if (data.type === 'error' && (origin === address?.origin || (origin === 'null' && data.p.code === 'sandboxed'))) {
      unheard = -1;
      showFrame();
      options.onError?.(data.p);
    }
    if (data.type !== 'hello' || origin !== address?.origin || data.p.nonce === nonce) return;
    ({ nonce } = data.p);
    unheard = unheard > 0 ? 0 : -1;
    hangUp();
    showFrame();
    const { port1, port2 } = new MessageChannel();
    port = port1;
    port1.onmessage = (event: MessageEvent<unknown>) => {
      if (port === port1 && isFromFrame(event.data)) receive(event.data);
    };
    // Also without a common version: the frame knows which side is behind, and says so to both the user and the host.
    const config = { scopes, route, chrome, autoHeight, theme, locale, servers, confirm: confirmAction !== undefined };
    frame.contentWindow.postMessage(envelope('init', { version, nonce, config: plain(config) }), origin, [port2]);
    if (isRevoked) send('revoke', {});
    sendVisibility();
  }

  function receive(message: FromFrame) {
    switch (message.type) {
      case 'token-request':
        return void answerToken(message.p, message.id);
      case 'confirm-request':
        return void answerQuestion(message.p, message.id);
      case 'confirm-cancel':
        return questions.get(message.p.nonce)?.abort();
      case 'navigated': {
        // The answer to an earlier `navigate` would take a host that mirrors it back.
        if (message.re !== undefined && message.re !== lastNavigate) return;
        const isEcho = message.re !== undefined && message.p.route === route;
        ({ route } = message.p);
        return isEcho ? undefined : options.onNavigated?.(message.p);
      }
      case 'height':
        if (autoHeight) frame.height = String(message.p.px);
        return;
      case 'status':
        return options.onStatus?.(message.p);
      case 'focus-exit':
        return options.onFocusExit?.(message.p.edge);
      case 'audit':
        return options.onAudit?.(message.p.event);
      case 'error':
        return options.onError?.(message.p);
      case 'hello':
      case 'ready':
    }
  }

  async function answerToken(request: TokenRequest, id: string) {
    const asker = port;
    let answer: Partial<Token & TokenError> | null | undefined;
    try {
      if (!isRevoked) answer = await options.getToken(request);
    } catch (error) {
      // Only these two fields are passed on. The rest of an error may quote a response.
      const { reason, retryAfterMs }: Partial<TokenError> = typeof error === 'object' ? (error ?? {}) : {};
      answer = reason && { reason, retryAfterMs };
    }
    if (port !== asker || isRevoked) return;
    const { kind, value, expiresAt, reason, retryAfterMs } = answer ?? {};
    if (kind !== undefined && typeof value === 'string' && typeof expiresAt === 'number')
      send('token', { kind, value, expiresAt }, id);
    else
      send(
        'token-error',
        plain({ reason: tokenErrors.find((one) => one === reason) ?? 'unavailable', retryAfterMs }),
        id,
      );
  }

  async function answerQuestion(request: ConfirmRequest, id: string) {
    const question = new AbortController();
    questions.set(request.nonce, question);
    let answer: unknown;
    try {
      answer = await confirmAction?.(request, question.signal);
    } finally {
      questions.delete(request.nonce);
      if (!question.signal.aborted) send('confirm-result', { nonce: request.nonce, ok: answer === true }, id);
    }
  }

  function load() {
    frame.remove();
    unheard = 0;
    if (address === null) {
      // Later, so that the caller can listen first.
      timer = setTimeout(() => fail('bad-src'));
      return;
    }
    showFrame();
    awaitHello();
    frame.src = address.href;
    element.append(frame);
  }

  // Attributes, because a host's policy may forbid styles, and so that any rule of the host overrides them.
  for (const [name, value] of Object.entries({
    sandbox:
      'allow-scripts allow-same-origin allow-forms allow-downloads allow-modals allow-popups allow-popups-to-escape-sandbox',
    allow: 'clipboard-write; fullscreen',
    referrerpolicy: 'no-referrer',
    loading: 'eager',
    title: options.title ?? 'Conclave',
    part: 'frame',
    width: '100%',
    height: autoHeight ? '200' : '100%',
    frameborder: '0',
  }))
    frame.setAttribute(name, value);
  note.setAttribute('role', 'alert');
  note.setAttribute('part', 'error');
  frame.addEventListener('load', () => {
    if (++unheard > 0) awaitHello();
  });
  const observer = new IntersectionObserver((entries) => {
    isInView = entries.at(-1)?.isIntersecting ?? true;
    sendVisibility();
  });
  observer.observe(frame);
  addEventListener('message', onWindowMessage);
  load();

  return {
    navigate(to) {
      if (to === route) return;
      route = to;
      lastNavigate = send('navigate', { route });
    },
    setTheme(next) {
      theme = fullTheme(next);
      send('theme', plain(theme));
    },
    setLocale(next) {
      locale = next;
      send('locale', plain(locale));
    },
    setVisible(visible) {
      isWanted = visible;
      sendVisibility();
    },
    focus(edge = 'first') {
      frame.focus();
      send('focus', { edge });
    },
    revoke() {
      isRevoked = true;
      withdrawQuestions();
      send('revoke', {});
    },
    reload() {
      isRevoked = false;
      load();
    },
    destroy() {
      hangUp();
      observer.disconnect();
      removeEventListener('message', onWindowMessage);
      frame.remove();
      note.remove();
    },
  };
}

function fullTheme(theme: EmbedTheme | EmbedTheme['mode']): EmbedTheme {
  return typeof theme === 'string' ? { mode: theme } : theme;
}

/** A copy that can be posted. Frameworks hand over proxies, which cannot. */
function plain<Value>(value: Value): Value {
  // oxlint-disable-next-line typescript/no-unsafe-return -- a copy has the type of its original
  return JSON.parse(JSON.stringify(value));
}

/** Checks the envelope. The payload is Conclave's own, since it comes from Conclave's origin. */
function isFromFrame(data: unknown): data is FromFrame {
  const { conclave, p }: { conclave?: unknown; p?: unknown } = typeof data === 'object' ? (data ?? {}) : {};
  return conclave === version && typeof p === 'object' && p !== null;
}

function frameAddress(src: string, linkBase: string | undefined): URL | null {
  try {
    const url = new URL(src, location.href);
    const isLoopback = /^((.+\.)?localhost|127(\.\d+){3}|\[::1\])$/u.test(url.hostname);
    const isSecure = url.protocol === 'https:' || (url.protocol === 'http:' && isLoopback);
    if (!src || !isSecure || url.username + url.password + url.search + url.hash !== '') return null;
    url.pathname = url.pathname.replace(/\/?(?:(?<=\/)embed\.html)?$/u, '/embed.html');
    url.search = 'embed=1';
    if (linkBase !== undefined) url.searchParams.set('link-base', new URL(linkBase, location.href).href);
    return url;
  } catch {
    return null;
  }
}

function explanation(code: 'bad-src' | 'no-hello', conclave: string, lang: string): string {
  const isChinese = /^zh\b/iu.test(lang);
  const host = location.origin;
  if (code === 'bad-src')
    return isChinese
      ? 'Conclave 的地址无效。src 必须是 https 地址（本机可用 http），且不含用户名、查询参数或片段。'
      : 'The address of Conclave is not valid. src must be an https URL (or http on loopback) without a user, query or fragment.';
  return isChinese
    ? `${conclave} 上的 Conclave 没有响应。请检查该地址，并确认其 config.json 的 embed.origins 中列有 ${host}。`
    : `Conclave at ${conclave} did not respond. Check that address, and that embed.origins in its config.json lists ${host}.`;
}
