let subject: string | null = null;

/** Sets what the whole page is about, where another page could look the same. Dialogs and saved files then name it. */
export function setPageSubject(name: string | null): void {
  subject = name;
}

export function pageSubject(): string | null {
  return subject;
}
