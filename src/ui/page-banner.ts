import { createContext, type ReactNode } from 'react';

/** What the shell shows below the title of the current page. */
export const PageBannerContext = createContext<ReactNode>(null);
