import { useLocation, useSearch } from '@tanstack/react-router';

/** Returns a function that gives the address of a guide beside the current page. */
export function useGuideHref(): (incident: string, finding?: string) => string {
  const path = useLocation({ select: ({ href }) => href.replace(/[?#].*/su, '') });
  const search: Readonly<Record<string, string>> = useSearch({ strict: false });
  return (incident, finding = '') => {
    const values = Object.entries({ ...search, incident, finding }).filter(([, value]) => value !== '');
    return `#${path}?${new URLSearchParams(values).toString()}`;
  };
}
