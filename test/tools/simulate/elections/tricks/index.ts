/** The tricks of faulty parties, by name. */

import { badShare } from './bad-share.ts'
import { ballotFlood } from './ballot-flood.ts'
import { lateWithdrawal, loneRegistrar, thief } from './changed-plans.ts'
import { crowdOut } from './crowd-out.ts'
import { draftFlood, longList } from './draft-flood.ts'
import { bareLetters, copiedTicket, missingEntries, stolenLogIn, unverifiedAddress } from './enrolment.ts'
import { extreme } from './extreme.ts'
import { falseFactor } from './false-factor.ts'
import { falseRoll, falseStrike } from './false-files.ts'
import { furtherExchange } from './further-exchange.ts'
import { late } from './late.ts'
import { markAsUuid } from './mark-as-uuid.ts'
import { falseName, farFuture } from './odd-draft.ts'
import { oneVoter } from './one-voter.ts'
import { otherTotals } from './other-totals.ts'
import { overLimit } from './over-limit.ts'
import { ownShuffles } from './own-shuffles.ts'
import { proposer } from './proposer.ts'
import { replay } from './replay.ts'
import { RETURN_CODE_TRICKS } from './return-codes.ts'
import { secondCeremony } from './second-ceremony.ts'
import { silent } from './silent.ts'
import { staleShuffle } from './stale-shuffle.ts'
import { tamper } from './tamper.ts'
import type { Trick } from './trick.ts'
import { twoGroups } from './two-groups.ts'
import { rollFlood, withdrawnRoll } from './withdrawn-roll.ts'

/** The tricks that name no kind of transaction. */
export const GENERAL_TRICKS: Readonly<Record<string, Trick>> = {
  replay,
  extreme,
  tamper,
  late,
  silent,
  proposer,
}

export const TRICKS: Readonly<Record<string, Trick>> = {
  ...GENERAL_TRICKS,
  'ballot-flood': ballotFlood,
  'crowd-out': crowdOut,
  'far-future': farFuture,
  'false-name': falseName,
  'other-totals': otherTotals,
  'bad-share': badShare,
  'stale-shuffle': staleShuffle,
  'false-factor': falseFactor,
  'draft-flood': draftFlood,
  'long-list': longList,
  'withdrawn-roll': withdrawnRoll,
  'roll-flood': rollFlood,
  'mark-as-uuid': markAsUuid,
  'further-exchange': furtherExchange,
  'false-roll': falseRoll,
  'false-strike': falseStrike,
  'bare-letters': bareLetters,
  'unverified-address': unverifiedAddress,
  'missing-entries': missingEntries,
  'stolen-log-in': stolenLogIn,
  'copied-ticket': copiedTicket,
  'two-groups': twoGroups,
  'second-ceremony': secondCeremony,
  'own-shuffles': ownShuffles,
  'one-voter': oneVoter,
  thief,
  'lone-registrar': loneRegistrar,
  'late-withdrawal': lateWithdrawal,
  'over-limit': overLimit,
  ...RETURN_CODE_TRICKS,
}
