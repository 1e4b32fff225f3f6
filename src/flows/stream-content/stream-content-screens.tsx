import { lazy } from 'react';

/** Screens that show a stream's contents, loaded on demand. */
export const StreamMessages = lazy(async () => ({ default: (await import('./messages-page')).MessagesPage }));
export const StreamSubjects = lazy(async () => ({ default: (await import('./subjects-page')).SubjectsPage }));
