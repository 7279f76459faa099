/** The small differences between a text for a person at a terminal, and the released text that scripts read. */
import { isoTime } from '../../../../core/base/iso-time.ts'
import { clockTime, machineTimeZone } from './local-time.ts'

export interface Wording {
  readonly isForPerson: boolean
  /** Returns words that scripts get in capitals, such as "Not checked". */
  stress(words: string): string
  /** Formats a time: local for a person, and as ISO 8601 for scripts. */
  time(ms: number): string
  /** Writes a number with its noun. Scripts always get the plural, which is the noun with an s by default. */
  count(number: number, noun: string, plural?: string): string
}

export const FOR_SCRIPTS: Wording = {
  isForPerson: false,
  stress: (words) => words.toUpperCase(),
  time: isoTime,
  count: (number, noun, plural = `${noun}s`) => `${number} ${plural}`,
}

export const FOR_PERSON: Wording = {
  isForPerson: true,
  stress: (words) => words,
  time: (ms) => `${clockTime(ms)} (${machineTimeZone()})`,
  count: (number, noun, plural = `${noun}s`) => `${number} ${number === 1 ? noun : plural}`,
}
