import { CircleHelp } from 'lucide-react';
import { manualPath, type ManualSection } from '#text/manual.ts';
import { useTranslation } from '#ui/translate.ts';
import { manualHref } from '#widgets/manual-link.tsx';
import { useRouteInfo, type ScreenName } from './route-info.ts';

/** `null`: that of the page above it. */
const sections: Readonly<Record<ScreenName, ManualSection | null>> = {
  overview: 'overview',
  servers: 'maintenance',
  streams: 'streams',
  consumers: 'streams',
  failed: 'failed',
  kv: 'keys',
  objects: 'objects',
  clients: 'clients',
  accounts: 'accounts',
  placement: 'moves',
  lag: 'diagram',
  meta: 'repairs',
  topology: 'sites',
  'what-if': 'failureImpact',
  activity: 'activity',
  report: 'report',
  expected: 'expected',
  walls: 'walls',
  streaming: 'streaming',
  maintenance: 'maintenance',
  replace: 'replace',
  'rolling-restart': 'maintenance',
  restore: 'restore',
  search: 'messages',
  subject: 'liveSubjects',
  access: 'access',
  messages: 'messages',
  subjects: 'messages',
  replicas: 'verify',
  configuration: 'settings',
  publish: 'publish',
  edit: 'settings',
  create: null,
  fetch: 'fetch',
};

/** Opens the manual at the section for the current page. */
export function HelpLink() {
  const { t } = useTranslation();
  const { screen, part } = useRouteInfo();
  const href = manualHref(manualPath((part && sections[part]) ?? (screen && sections[screen]) ?? 'contents'));
  if (href === null) return null;
  return (
    <a
      href={href}
      target="_blank"
      className="flex h-7 items-center gap-1.5 rounded-control px-2 text-text-2 hover:bg-raised hover:text-text"
    >
      <CircleHelp size={14} aria-hidden />
      <span className="max-sm:sr-only">{t('shell:help')}</span>
    </a>
  );
}
