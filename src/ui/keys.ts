/** Whether a key press goes to a text field or native select, in which case shortcuts must ignore it. */
export function isTyping(event: KeyboardEvent): boolean {
  const target = event.target;
  return target instanceof HTMLElement && target.closest('input, textarea, select, [contenteditable]') !== null;
}
