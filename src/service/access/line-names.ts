/**
 * How the name in a line of the roles file is compared with the name that a provider or a proxy sends.
 *
 * A person's own line often takes rights away, so a line that fails to match must not leave them with the role of their
 * groups. A line that matches too readily, however, could give one person the role of another. There are therefore two
 * comparisons: a strict one, which lets a line give a role, and a loose one, which only lets it limit a role.
 */

const quotes = '"\'`“”‘’„«»';
const inQuotes = new RegExp(`^(@?)[${quotes}]+(.*?)[${quotes}]+$`, 'u');
/** What stands between the addresses of a list, or around one in `Name <address>`. */
const separators = /[\s<>,;]+|mailto:/u;

/**
 * Equal for names that are certainly one person's. Providers do not keep to one case in an address. Any other name
 * can be an ID in which case matters, and so can a letter outside ASCII.
 */
export function strictName(name: string): string {
  return isAddress(name) ? name.replaceAll(/[A-Z]/g, (letter) => letter.toLowerCase()) : name;
}

/** Equal for names that look alike: in another case, in full-width letters, or with invisible characters. */
export function looseName(name: string): string {
  return visibleName(name).toLowerCase();
}

/** The names that the author of a line probably meant: without quotes, and each address of a list by itself. */
export function namesMeant(written: string): readonly string[] {
  const name = unquoted(visibleName(written));
  const addresses = name.startsWith('@') ? [] : name.split(separators).map(unquoted).filter(isAddress);
  return addresses.length > 0 ? addresses : [name];
}

/** The commas of an LDAP name, such as `@cn=dev,ou=groups`, belong to it. */
export function isListOfNames(written: string): boolean {
  return /[\s,;|]@/.test(written) || (/[,;]/.test(written) && !written.includes('='));
}

function visibleName(name: string): string {
  return name.normalize('NFKC').replaceAll(/\p{Cf}/gu, '');
}

function unquoted(name: string): string {
  return name.replace(inQuotes, '$1$2');
}

function isAddress(name: string): boolean {
  return name.indexOf('@') > 0;
}
