/** Imports nothing of psephos, because the command loads it before it has refused an old Node.js. */
import { readFileSync } from 'node:fs'

/** Reads the name of this release, such as `0.6.0`, from package.json. */
export function loadVersion(): string {
  try {
    const { name, version } = JSON.parse(readFileSync(new URL('../../package.json', import.meta.url), 'utf8'))
    return name === 'psephos' ? String(version) : 'unknown'
  } catch {
    return 'unknown'
  }
}
