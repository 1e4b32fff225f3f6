import { clsx } from 'clsx';
import { ChevronDown } from 'lucide-react';
import type { FocusEvent, KeyboardEvent, ReactNode } from 'react';
import { Button, IconButton } from './button.tsx';
import { Popover } from './popover.tsx';

/** A link or a command. */
export type MenuItem = { readonly label: string } & ({ readonly href: string } | { readonly onChoose: () => void });

interface MenuGroup {
  readonly id: string;
  readonly label?: string | undefined;
  readonly isDanger?: boolean;
  readonly items: readonly MenuItem[];
}

interface MenuProps {
  readonly label: string;
  /** Shown in place of the label. Such a button keeps its place while there are no items. */
  readonly icon?: ReactNode;
  readonly align?: 'left' | 'right';
  readonly groups: readonly MenuGroup[];
}

/** A button with a menu, or nothing if there are no items. Arrows, Home, End and first letters move in it. */
export function Menu({ label, icon, align = 'right', groups }: MenuProps) {
  const shown = groups.filter(({ items }) => items.length > 0);
  if (shown.length === 0 && icon === undefined) return null;
  return (
    <Popover
      role="menu"
      label={label}
      align={align}
      onOpened={(menu) => itemsIn(menu)[0]?.focus({ preventScroll: true })}
      onKeyDown={moveFocus}
      trigger={(attributes) =>
        icon !== undefined ? (
          <IconButton label={label} {...attributes} disabled={shown.length === 0} onKeyDown={openOnArrow}>
            {icon}
          </IconButton>
        ) : (
          <Button {...attributes} onKeyDown={openOnArrow}>
            {label}
            <ChevronDown size={14} aria-hidden />
          </Button>
        )
      }
    >
      {(close) => shown.map((group) => <Group key={group.id} group={group} close={close} />)}
    </Popover>
  );
}

function Group({ group, close }: { readonly group: MenuGroup; readonly close: () => void }) {
  const shared = {
    role: 'menuitem',
    tabIndex: -1,
    // A menu that scrolls needs one tab stop.
    onFocus: ({ currentTarget }: FocusEvent<HTMLElement>) => currentTarget.setAttribute('tabindex', '0'),
    onBlur: ({ currentTarget }: FocusEvent<HTMLElement>) => currentTarget.setAttribute('tabindex', '-1'),
    className: clsx(
      'flex min-h-7 w-full items-center rounded-control px-2 text-left no-underline hover:bg-raised focus:bg-raised',
      'focus-visible:focus-ring-inset pointer-coarse:min-h-10',
      group.isDanger === true ? 'text-crit-ink' : 'text-text',
    ),
  };
  return (
    <div role="group" aria-label={group.label} className="border-line not-first:mt-1 not-first:border-t not-first:pt-1">
      {group.label !== undefined && (
        <div aria-hidden className="type-label px-2 pt-1.5 pb-0.5 text-text-3">
          {group.label}
        </div>
      )}
      {group.items.map((item) =>
        'href' in item ? (
          <a key={item.label} {...shared} href={item.href}>
            {item.label}
          </a>
        ) : (
          <button
            key={item.label}
            type="button"
            {...shared}
            onClick={() => {
              // First, so that a dialog returns the focus to the menu's button.
              close();
              item.onChoose();
            }}
          >
            {item.label}
          </button>
        ),
      )}
    </div>
  );
}

const itemsIn = (menu: HTMLElement) => [...menu.querySelectorAll<HTMLElement>('[role=menuitem]')];

function openOnArrow(event: KeyboardEvent<HTMLButtonElement>) {
  if (event.key !== 'ArrowDown') return;
  event.preventDefault();
  event.currentTarget.click();
}

function moveFocus(event: KeyboardEvent<HTMLElement>) {
  const { key } = event;
  if (event.ctrlKey || event.metaKey || event.altKey) return;
  const items = itemsIn(event.currentTarget);
  const at = items.findIndex((item) => item === document.activeElement);
  const isLetter = /^\S$/u.test(key);
  const following = [...items.slice(at + 1), ...items.slice(0, at + 1)];
  const byKey: Readonly<Record<string, HTMLElement | undefined>> = {
    ArrowDown: following[0],
    ArrowUp: items.at(at - 1),
    Home: items[0],
    End: items.at(-1),
  };
  if (!isLetter && !(key in byKey)) return;
  // A letter is not also one of the page's shortcuts.
  event.preventDefault();
  event.stopPropagation();
  (byKey[key] ?? following.find(({ textContent }) => textContent.toLowerCase().startsWith(key.toLowerCase())))?.focus();
}
