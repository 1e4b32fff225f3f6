import type { ReactNode } from 'react';
import { createStore, useStore } from 'zustand';

const store = createStore<{ readonly control: ReactNode }>(() => ({ control: null }));

/** Adds a control to the top bar. Only the demo's build has one. */
export const setTopBarExtra = (control: ReactNode): void => store.setState({ control });

export const useTopBarExtra = (): ReactNode => useStore(store).control;
