import * as v from 'valibot';

/** The setting `embed` of `config.json`. */
export const embedSetting = v.object({ origins: v.array(v.pipe(v.string(), v.check(isHostOrigin))) });

/**
 * Whether the text is an origin exactly as browsers write it, and one whose pages a network cannot change. It goes into
 * a header and into web servers' configurations, so its host may have only what `frame-ancestors` takes literally.
 */
function isHostOrigin(text: string) {
  if (!/^https?:\/\/[a-z\d-]+(\.[a-z\d-]+)*(:\d+)?$/.test(text)) return false;
  try {
    const { origin, protocol, hostname } = new URL(text);
    return origin === text && (protocol === 'https:' || /^(127(\.\d+){3}|(.+\.)?localhost)$/.test(hostname));
  } catch {
    return false;
  }
}
