import type { DurationMs } from '#domain/base/time.ts';
import { isTimeZone, languages, type Language } from '#text/locale.ts';

export const wallPages = [
  'verdict',
  'cluster',
  'servers',
  'placement',
  'lag',
  'consumers',
  'throughput',
  'findings',
  'events',
] as const;
export type WallPage = (typeof wallPages)[number];

/** How a wall looks. All of it is in the wall's address. */
export interface WallSettings {
  /** In the order in which they are shown. */
  readonly pages: readonly [WallPage, ...WallPage[]];
  /** How long each screenful is shown. */
  readonly rotate: DurationMs;
  /** Multiplies the size of all text. */
  readonly scale: number;
  readonly theme: 'dark' | 'light';
  /** `null`: the browser's. */
  readonly language: Language | null;
  /** An IANA name. `null`: the browser's. */
  readonly timeZone: string | null;
}

export const defaultWallSettings: WallSettings = {
  pages: wallPages,
  rotate: 20_000,
  scale: 1,
  theme: 'dark',
  language: null,
  timeZone: null,
};

export const scaleRange = { min: 0.6, max: 1.5 } as const;
/** In seconds. */
export const rotateRange = { min: 5, max: 3600 } as const;

/** A parameter that is ignored. */
export interface ParameterFault {
  readonly kind: 'unknown' | 'invalid';
  readonly name: string;
  readonly value: string;
}

/** Each returns the settings that a value makes, or `null` if it is invalid. */
const parameters: Readonly<Record<string, (value: string) => Partial<WallSettings> | null>> = {
  // Names the wall to the service.
  wall: () => ({}),
  pages(value) {
    const names = [...new Set(value.split(',').map((name) => name.trim().toLowerCase()))];
    const [first, ...rest] = names.flatMap((name) => wallPages.filter((page) => page === name));
    return first !== undefined && rest.length + 1 === names.length ? { pages: [first, ...rest] } : null;
  },
  rotate(value) {
    const [, amount, unit] = /^(\d+)(s|m|)$/.exec(value) ?? [];
    const seconds = Number(amount) * (unit === 'm' ? 60 : 1);
    return seconds >= rotateRange.min && seconds <= rotateRange.max ? { rotate: seconds * 1000 } : null;
  },
  scale(value) {
    const scale = Number(value);
    return scale >= scaleRange.min && scale <= scaleRange.max ? { scale } : null;
  },
  theme: (theme) => (theme === 'dark' || theme === 'light' ? { theme } : null),
  lang(value) {
    const language = languages.find((one) => one.toLowerCase() === value.toLowerCase());
    return language === undefined ? null : { language };
  },
  tz: (timeZone) => (isTimeZone(timeZone) ? { timeZone } : null),
};

/** Reads the query of a wall's address. A wall must start whatever it says, so a faulty parameter keeps its default. */
export function readWallSettings(query: string): {
  readonly settings: WallSettings;
  readonly faults: readonly ParameterFault[];
} {
  let settings = defaultWallSettings;
  const faults: ParameterFault[] = [];
  for (const [name, value] of new URLSearchParams(query)) {
    const read = Object.hasOwn(parameters, name) ? parameters[name] : undefined;
    const given = read?.(value) ?? null;
    if (given === null) faults.push({ kind: read === undefined ? 'unknown' : 'invalid', name, value });
    else settings = { ...settings, ...given };
  }
  return { settings, faults };
}

/** The query for these settings, without `?` and without defaults. */
export function wallQuery({ pages, rotate, scale, theme, language, timeZone }: WallSettings): string {
  const usual = defaultWallSettings;
  return [
    pages.join() !== usual.pages.join() && `pages=${pages.join()}`,
    rotate !== usual.rotate && `rotate=${String(rotate / 1000)}s`,
    scale !== usual.scale && `scale=${String(scale)}`,
    theme !== usual.theme && `theme=${theme}`,
    language !== null && `lang=${language}`,
    timeZone !== null && `tz=${encodeURIComponent(timeZone).replaceAll('%2F', '/')}`,
  ]
    .filter((part) => part !== false)
    .join('&');
}

/** At scale 1, the smallest text as a part of the screen's shorter side: 40 px at 1080p. */
const smallestText = 40 / 1080;
/** Of IBM Plex Sans, as a part of the font size. */
const capHeight = 0.7;
/** Capitals must span 16 minutes of arc to be read with ease (in radians). */
const legibleAngle = (16 / 60) * (Math.PI / 180);

/** The least scale, in steps of 0.05, at which all text on a 16:9 screen is legible. `isEnough`: it is within the range. */
export function suggestedScale(
  diagonalInches: number,
  distanceMetres: number,
): { readonly scale: number; readonly isEnough: boolean } {
  const shorterSide = diagonalInches * 0.0254 * (9 / Math.hypot(16, 9));
  const needed = Math.ceil((20 * distanceMetres * legibleAngle) / (shorterSide * smallestText * capHeight)) / 20;
  return { scale: Math.min(Math.max(needed, scaleRange.min), scaleRange.max), isEnough: needed <= scaleRange.max };
}
