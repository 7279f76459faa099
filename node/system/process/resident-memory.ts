/**
 * Measures the resident memory of this process. Returns undefined if the system does not tell: Linux
 * needs a spare file descriptor for it.
 */
export function measureResidentBytes(): number | undefined {
  try {
    return process.memoryUsage.rss()
  } catch {
    return undefined
  }
}
