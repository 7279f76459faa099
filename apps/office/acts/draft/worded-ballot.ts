/** Ballot papers as a view shows them. */
import type { Picture, Profile } from '../../../../core/election/files/types.ts'
import type { ElectionOrganiser } from '../../../../core/election/rules/appearance.ts'

/** A ballot paper, or the head that several share. Only the sentences of psephos have isolation marks. */
export interface WordedBallot {
  readonly organiser?: (Omit<ElectionOrganiser, 'logo'> & { readonly logo?: Picture | undefined }) | undefined
  readonly name?: string
  /** In Markdown. */
  readonly description?: string
  readonly audience?: string
  readonly questions?: readonly WordedQuestion[]
  readonly quorum?: string
  readonly translations?: readonly {
    readonly heading: string
    readonly pairs: readonly (readonly string[])[]
  }[]
}

export interface WordedQuestion {
  /** Such as "Question 2". Undefined for the only question. */
  readonly number: string | undefined
  readonly text: string
  /** How voters answer. */
  readonly rule: string
  readonly grades: readonly string[]
  readonly document:
    | { readonly name: string; readonly bytes: number; readonly address: string | undefined }
    | undefined
  readonly notes: readonly string[]
  readonly answers: readonly WordedAnswer[]
  /** The paragraphs on how the answers decide. */
  readonly decision: readonly string[]
}

export interface WordedAnswer extends Profile {
  readonly text: string
  readonly cost: string | undefined
  /** A line that names a project's categories. */
  readonly category?: string
  /** Set if the answer is a list of candidates. */
  readonly candidates?: readonly WordedAnswer[]
}
