/** How long a browser may take to start the download, in ms. */
const revokeDelayMs = 30_000;

/**
 * Saves a file through the browser. The name comes from a cluster, so only characters that every file system accepts
 * are kept.
 */
export function saveFile(content: Blob, name: string): void {
  const address = URL.createObjectURL(content);
  const link = document.createElement('a');
  link.href = address;
  link.download = name.replace(/[^\w.-]+/g, '-');
  link.click();
  setTimeout(() => URL.revokeObjectURL(address), revokeDelayMs);
}
