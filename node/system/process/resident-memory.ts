/**
 * Reads the resident memory of this process, in bytes. Returns undefined if the system does not tell: Linux
 * needs a spare file descriptor for it.
 */
export function readResidentBytes(): number | undefined {
  try {
    return process.memoryUsage.rss()
  } catch {
    return undefined
  }
}
