/** The contents of an election's files. */
import type { Translations } from '../rules/companion.ts'

/** A picture whose type, size and pixels are within the limits. */
export interface Picture {
  readonly type: 'image/jpeg' | 'image/png'
  readonly width: number
  readonly height: number
  readonly bytes: Uint8Array
}

/** What voters see beside the name of an answer. */
export interface Profile {
  /** A text in Markdown. */
  readonly statement?: string
  readonly picture?: Picture
  /** Set in place of a statement that the validators have removed. */
  readonly isStatementRemoved?: true
  /** Set in place of a picture that the validators have removed. */
  readonly isPictureRemoved?: true
}

/**
 * All statements and pictures of an election. They are one file, so no server learns who interests a voter.
 */
export interface Booklet {
  /** A profile for each answer to each question. A list comes before its candidates. */
  readonly profiles: readonly (readonly Profile[])[]
  /** The translations of the statements. */
  readonly translations: Translations
}
