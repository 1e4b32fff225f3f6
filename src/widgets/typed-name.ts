import { literal } from './literal';

/** Whether the user has typed a name, as it is or as it is shown. Nobody can see how its accents are encoded. */
export function isTypedName(typed: string, name: string): boolean {
  const plain = (text: string) => text.replaceAll('\u00a0', ' ').trim().normalize();
  return typed !== '' && [name, literal(name)].some((way) => plain(way) === plain(typed));
}
