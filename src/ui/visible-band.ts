/** A dialog gets at least this height, if the frame has it (px). */
const minHeight = 360;

/**
 * A frame can be much taller than the window. This sets `top`, `bottom` and `--band` of a fixed element to the part of
 * the frame that is on screen, now and whenever the frame is resized, and calls `onPlaced` each time. Returns a
 * function that stops it.
 */
export function placeInVisibleBand(element: HTMLElement, onPlaced: () => void): () => void {
  const probe = Object.assign(document.createElement('div'), { className: 'invisible fixed inset-0' });
  // An observer's root is the top-level window, even from a frame of another origin.
  const observer = new IntersectionObserver((entries) => {
    observer.disconnect();
    const seen = entries.at(-1)?.intersectionRect ?? { top: 0, height: innerHeight };
    const height = Math.min(Math.max(seen.height, minHeight), innerHeight);
    const top = Math.min(seen.top, innerHeight - height);
    element.style.top = `${String(top)}px`;
    element.style.bottom = `${String(innerHeight - top - height)}px`;
    element.style.setProperty('--band', `${String(height)}px`);
    onPlaced();
  });
  const measure = () => observer.observe(probe);
  document.body.append(probe);
  measure();
  addEventListener('resize', measure);
  return () => {
    removeEventListener('resize', measure);
    observer.disconnect();
    probe.remove();
  };
}
