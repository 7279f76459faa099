/** Imports nothing, because the library's type declarations include this file. */

/** The reason why a verdict is withheld. */
export type VerdictGap =
  /** The count of the paper ballots is missing. An archive never has it. */
  | 'paper'
  /** Paper ballots without a strike, strikes without a paper ballot, or sealed ballots could change it. */
  | 'uncertain'
  /** The registrars have voided the result. */
  | 'voided'
  /** Before protocol version 6: the quorum depends on a difference between paper ballots and strikes. */
  | 'paper-turnout'
  /** Before protocol version 6: all ballots together exceed the voters, in number or in weight. */
  | 'paper-weight'
  /** In protocol version 5: the count began without some strikes, and paper ballots exceed the others. */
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
  /** An archive does not show the spare codes, removals, withdrawals or lot that could decide. */
  | 'changes'
  /** The record has failed a check. */
  | 'unverified'
