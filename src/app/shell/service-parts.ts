import type { ComponentType } from 'react';

/** What the shell shows in place of its own parts when the page uses the Conclave service. */
export interface ServiceParts {
  readonly Banners: ComponentType<{ readonly controls: boolean }>;
  readonly SignOut: ComponentType;
}

let parts: ServiceParts | null = null;

/** Call before the first render. The shell does not import them, so that a page without the service never loads them. */
export function setServiceParts(given: ServiceParts): void {
  parts = given;
}

export function serviceParts(): ServiceParts | null {
  return parts;
}
