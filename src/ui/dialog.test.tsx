// @vitest-environment jsdom
import { cleanup, fireEvent, render, screen } from '@testing-library/react';
import { afterEach, beforeAll, describe, expect, it, vi } from 'vitest';
import { Dialog } from './dialog.tsx';

const onClose = vi.fn<() => void>();
const show = (holdsText: boolean) => {
  render(
    <Dialog title="Write" closeLabel="Close" onClose={onClose} holdsText={holdsText}>
      <textarea aria-label="Value" />
    </Dialog>,
  );
  return screen.getByRole('dialog', { hidden: true });
};

beforeAll(() => {
  // jsdom does not implement these methods.
  HTMLDialogElement.prototype.showModal = () => undefined;
  HTMLDialogElement.prototype.close = () => undefined;
});
afterEach(() => {
  cleanup();
  onClose.mockClear();
});

describe('a dialog', () => {
  it('closes on a backdrop click', () => {
    const dialog = show(false);
    fireEvent.pointerDown(dialog);
    fireEvent.click(dialog);
    expect(onClose).toHaveBeenCalledOnce();
  });

  it('stays open when a text selection is dragged outside it', () => {
    const dialog = show(false);
    fireEvent.pointerDown(screen.getByLabelText('Value'));
    fireEvent.click(dialog);
    expect(onClose).not.toHaveBeenCalled();
  });

  it('stays open on a backdrop click while it contains typed text', () => {
    const dialog = show(true);
    fireEvent.pointerDown(dialog);
    fireEvent.click(dialog);
    expect(onClose).not.toHaveBeenCalled();
  });
});
