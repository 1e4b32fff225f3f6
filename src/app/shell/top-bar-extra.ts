import type { ReactNode } from 'react';
import { createStore } from 'zustand';

/** A control that a build adds to the top bar. Only the demo's build has one. */
export const topBarExtra = createStore<{ readonly control: ReactNode }>(() => ({ control: null }));
