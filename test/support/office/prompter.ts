/** A prompter for tests, which agrees to everything. */
import type { Prompter } from '../../../apps/cli/prompter.ts'

/** Creates a prompter that adds each warning to `warnings`. */
export function aPrompter(warnings: string[] = []): Prompter {
  return {
    progress: () => {},
    warn: (line) => void warnings.push(line),
    show: () => {},
    preview: (text: string) => text,
    agrees: async () => true,
    confirms: async () => true,
    passphrase: () => async () => '',
    signal: () => new AbortController().signal,
  }
}
