import { useEffect, useEffectEvent } from 'react';
import * as v from 'valibot';
import type { Need } from '#domain/session/access/grants.ts';
import type { ActionGroup } from '#state/actions/asset-actions.ts';
import { useRights } from '#state/sign-in/use-person.ts';
import { searchText, usePageSearch } from '#state/use-page-search.ts';
import { ButtonLink } from '#ui/button.tsx';
import { Menu, type MenuItem } from '#ui/menu.tsx';
import { useTranslation } from '#ui/translate.ts';

/** What an action does for the stream or consumer on screen. */
export type ActionHandler = {
  /** Left out of the menu. Its address still opens the plan, which says why it is refused. */
  readonly isHidden?: boolean;
  readonly label?: string;
} & ({ readonly href: string } | { readonly open: (onClose: () => void) => void });

interface ActionMenuProps<Id extends string> {
  readonly actions: readonly {
    readonly id: Id;
    readonly label: string;
    readonly group: ActionGroup;
    readonly need: Need;
  }[];
  /** `null`: the action has no plan for this target. */
  readonly handlers: Readonly<Record<Id, ActionHandler | null>>;
}

const search = v.object({ action: searchText('') });
const menuGroups = ['replicas', 'delivery', 'data', 'final'] as const;

/** The visible actions and the menu of the others. Opens the one that `?action=` names, and removes it on closing. */
export function ActionMenu<Id extends string>({ actions, handlers }: ActionMenuProps<Id>) {
  const { t } = useTranslation();
  const rights = useRights();
  const [{ action: asked }, set] = usePageSearch(search);
  const allowed = actions.flatMap((action) => {
    const handler: ActionHandler | null = handlers[action.id];
    return handler !== null && rights !== null && action.need(rights) ? [{ ...action, ...handler }] : [];
  });
  const openAsked = useEffectEvent((id: string) => {
    const action = allowed.find((one) => one.id === id);
    const forget = () => set({ action: '' });
    if (action !== undefined && 'open' in action) action.open(forget);
    else forget();
  });
  useEffect(() => {
    if (asked !== '') openAsked(asked);
  }, [asked]);
  const itemsOf = (group: ActionGroup) =>
    allowed
      .filter((action) => action.group === group && action.isHidden !== true)
      .map((action): MenuItem => {
        const { label } = action;
        return 'href' in action
          ? { label, href: action.href }
          : { label, onChoose: () => action.open(() => undefined) };
      });
  return (
    <>
      {itemsOf('visible').map(
        (item) =>
          'href' in item && (
            <ButtonLink key={item.label} href={item.href}>
              {item.label}
            </ButtonLink>
          ),
      )}
      <Menu
        label={t('streams:actions')}
        groups={menuGroups.map((id) => ({
          id,
          label: id === 'final' ? undefined : t(`streams:menu.groups.${id}`),
          isDanger: id === 'final',
          items: itemsOf(id),
        }))}
      />
    </>
  );
}
