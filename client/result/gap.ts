/** Imports nothing, because the library's type declarations include this file. */

/** The reason why a verdict is withheld. */
export type Gap =
  /** The count of the paper ballots is missing. */
  | 'paper'
  /** Paper ballots and struck-off voters differ in number, and the quorum depends on that. */
  | 'paper-turnout'
  /** Paper and electronic ballots together exceed the voters, in number or in weight. */
  | 'paper-weight'
  /** The count began while strikes were missing, and paper ballots exceed the struck-off voters. */
  | 'strikes'
  /** The election names a companion, but the companion is missing. */
  | 'rules'
  /** The figures are those of one electorate of a poll. */
  | 'part-of-poll'
  /** An electorate of the poll has no result. */
  | 'electorates'
  /** Not given any more: a poll whose electorates have different rules has no sum. */
  | 'other-rules'
  /** A candidate has withdrawn in only some electorates of the poll. */
  | 'other-candidates'
  /** The draft allows spare codes or withdrawals, but the figures do not show the changes. */
  | 'changes'
  /** The record has failed a check. */
  | 'unverified'
