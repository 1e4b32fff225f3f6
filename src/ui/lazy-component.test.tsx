// @vitest-environment jsdom
import { render, screen } from '@testing-library/react';
import { expect, test, vi } from 'vitest';
import { lazyComponent } from './lazy-component.tsx';

test('requests the code of a part only after the page around it is rendered', async () => {
  const load = vi.fn(() => Promise.resolve(() => <p>part</p>));
  const Part = lazyComponent(load, <p>placeholder</p>);
  render(<Part />);
  screen.getByText('placeholder');
  expect(load).not.toHaveBeenCalled();
  await screen.findByText('part');
  expect(load).toHaveBeenCalledOnce();
});
