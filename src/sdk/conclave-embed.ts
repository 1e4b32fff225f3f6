import { mount, type MountedConsole, type MountOptions } from './mount.ts';
import type { AuditEvent, Edge, EmbedError, Locale, Navigated, EmbedScope, Status, EmbedTheme } from './protocol.ts';

export * from './mount.ts';
export type * from './protocol.ts';

/** `<conclave-console src scopes theme accent density lang time-zone route link-base chrome auto-height servers label>`. */
export interface ConclaveConsoleElement extends HTMLElement, Omit<MountedConsole, 'focus' | 'destroy'> {
  /** The frame starts when this is set. */
  getToken: MountOptions['getToken'] | undefined;
  confirmAction: MountOptions['confirmAction'];
  focus(edge?: Edge | FocusOptions): void;
}

declare global {
  interface HTMLElementTagNameMap {
    'conclave-console': ConclaveConsoleElement;
  }
  interface HTMLElementEventMap {
    'conclave-navigated': CustomEvent<Navigated>;
    'conclave-status': CustomEvent<Status>;
    'conclave-error': CustomEvent<EmbedError>;
    'conclave-audit': CustomEvent<AuditEvent>;
    'conclave-focus-exit': CustomEvent<{ readonly edge: Edge }>;
  }
}

const themeAttributes = ['theme', 'accent', 'density'];
const localeAttributes = ['lang', 'time-zone'];
/** A change of one of these starts the frame again. */
const startAttributes = ['src', 'scopes', 'link-base', 'chrome', 'auto-height', 'servers', 'label'];

/** A function, because a server that renders the host's page has no `HTMLElement`. */
function elementClass(): CustomElementConstructor {
  return class extends HTMLElement implements ConclaveConsoleElement {
    static readonly observedAttributes = ['route', ...themeAttributes, ...localeAttributes, ...startAttributes];
    readonly #root = this.attachShadow({ mode: 'open' });
    #mounted: MountedConsole | undefined;
    #getToken: ConclaveConsoleElement['getToken'];
    #confirmAction: ConclaveConsoleElement['confirmAction'];
    /** What the frame shows now, and will show if it starts again. */
    readonly #shown: { route?: string; theme?: EmbedTheme | EmbedTheme['mode']; locale?: Locale } = {};
    #isWanted = true;
    #isRevoked = false;
    #isStale = false;

    constructor() {
      super();
      const sheet = new CSSStyleSheet();
      sheet.replaceSync(
        ':host{display:block;height:600px}:host([auto-height]:not([auto-height=false])){height:auto}:host([hidden]){display:none}',
      );
      this.#root.adoptedStyleSheets = [sheet];
      // A property that was set before the element was defined hides the accessor.
      for (const name of ['getToken', 'confirmAction']) {
        const early = Object.getOwnPropertyDescriptor(this, name);
        if (early && Reflect.deleteProperty(this, name)) Reflect.set(this, name, early.value);
      }
    }

    get getToken() {
      return this.#getToken;
    }

    set getToken(next) {
      if (!next !== !this.#getToken) this.#restart();
      this.#getToken = next;
    }

    get confirmAction() {
      return this.#confirmAction;
    }

    set confirmAction(next) {
      if (!next !== !this.#confirmAction) this.#restart();
      this.#confirmAction = next;
    }

    connectedCallback() {
      this.#restart();
    }

    disconnectedCallback() {
      this.#restart();
    }

    attributeChangedCallback(name: string, before: string | null, value: string | null) {
      // The user may have left the route that the attribute still names.
      if (value === before && name !== 'route') return;
      if (name === 'route') this.navigate(value ?? '/');
      else if (themeAttributes.includes(name))
        this.setTheme({
          mode: (['light', 'dark'] as const).find((mode) => mode === this.#text('theme')) ?? 'system',
          accent: this.#text('accent'),
          density: this.#text('density') === 'compact' ? 'compact' : undefined,
        });
      else if (localeAttributes.includes(name))
        this.setLocale({ lang: this.#text('lang') ?? navigator.language, timeZone: this.#text('time-zone') });
      else this.#restart();
    }

    navigate(route: string) {
      this.#shown.route = route;
      this.#mounted?.navigate(route);
    }

    setTheme(theme: EmbedTheme | EmbedTheme['mode']) {
      this.#shown.theme = theme;
      this.#mounted?.setTheme(theme);
    }

    setLocale(locale: Locale) {
      this.#shown.locale = locale;
      this.#mounted?.setLocale(locale);
    }

    setVisible(visible: boolean) {
      this.#isWanted = visible;
      this.#mounted?.setVisible(visible);
    }

    override focus(edge?: Edge | FocusOptions) {
      this.#mounted?.focus(edge === 'last' ? edge : 'first');
    }

    revoke() {
      this.#isRevoked = true;
      this.#mounted?.revoke();
    }

    reload() {
      this.#isRevoked = false;
      this.#restart();
    }

    #text(name: string): string | undefined {
      return this.getAttribute(name) ?? undefined;
    }

    #words(name: string): string[] | undefined {
      return this.#text(name)?.match(/[^\s,]+/gu) ?? undefined;
    }

    /** Once for all changes that are made together. */
    #restart() {
      if (this.#isStale) return;
      this.#isStale = true;
      queueMicrotask(() => {
        this.#isStale = false;
        this.#mounted?.destroy();
        this.#mounted = this.isConnected && this.#getToken ? this.#mount() : undefined;
        this.#mounted?.setVisible(this.#isWanted);
        if (this.#isRevoked) this.#mounted?.revoke();
      });
    }

    #mount(): MountedConsole {
      const tell = (name: string) => (detail: unknown) =>
        void this.dispatchEvent(new CustomEvent(`conclave-${name}`, { detail, bubbles: true, composed: true }));
      return mount(this.#root, {
        ...this.#shown,
        src: this.#text('src') ?? '',
        // oxlint-disable-next-line typescript/consistent-type-assertions -- the frame leaves out those that it does not know
        scopes: this.#words('scopes') as EmbedScope[] | undefined,
        servers: this.#words('servers'),
        chrome: this.#text('chrome') === 'full' ? 'full' : 'none',
        // Templates write a false value as text.
        autoHeight: (this.#text('auto-height') ?? 'false') !== 'false',
        linkBase: this.#text('link-base'),
        title: this.#text('label'),
        getToken: (request) => this.#getToken?.(request) ?? { reason: 'unavailable' },
        confirmAction: this.#confirmAction && ((request, signal) => this.#confirmAction?.(request, signal) ?? false),
        onNavigated: (navigated) => {
          this.#shown.route = navigated.route;
          tell('navigated')(navigated);
        },
        onStatus: tell('status'),
        onError: tell('error'),
        onAudit: tell('audit'),
        onFocusExit: (edge) => tell('focus-exit')({ edge }),
      });
    }
  };
}

if (typeof customElements !== 'undefined' && !customElements.get('conclave-console'))
  customElements.define('conclave-console', elementClass());
