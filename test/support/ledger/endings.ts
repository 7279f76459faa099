/** Builds what the end of an election needs from protocol version 5 on: groups, releases and declarations. */

import type { ElectionSeries, Provisions } from '../../../core/election/rules/provisions.ts'
import type { ElectionRules } from '../../../core/election/rules/types.ts'
import type { AccompaniedDraft } from '../../../core/ledger/record/companion.ts'
import { memberUuid, seriesId } from '../../../core/ledger/record/series.ts'
import { statusOf } from '../../../core/ledger/record/status.ts'
import { pollDrafts } from '../../../core/ledger/record/verify-poll.ts'
import { releaseFigures, resultFigures } from '../../../core/ledger/requests/figures.ts'
import { resolveUnstrikeAct } from '../../../core/ledger/requests/unstrike.ts'
import type { Transaction } from '../../../core/ledger/transactions/transaction.ts'
import type {
  Act,
  ElectionDraft,
  ElectionOffice,
  ElectionRecord,
  Lot,
  Request,
} from '../../../core/ledger/types.ts'
import { aVote, credentialOf } from './changes.ts'
import { aDraftWith } from './companions.ts'
import {
  aDecryption,
  aDraft,
  aRequestFor,
  aRequestSignature,
  aStrike,
  extend,
  keyOf,
  recordOf,
  type TestChain,
} from './ledger-builders.ts'

/** As many registrars as `aDraft` needs. */
export const TWO_REGISTRARS: readonly string[] = ['registrar 1', 'registrar 2']

/** An act, or a function that gives it for each election of a request. */
export type RequestedAct = Act | ((record: ElectionRecord) => Act)

export const CANCEL: Act = { kind: 'cancel' }
export const RELEASE: RequestedAct = (record) => ({ kind: 'release', figures: releaseFigures(record) })

export function declaring(...lots: readonly Lot[]): (record: ElectionRecord) => Act {
  return (record) => ({ kind: 'declare', figures: resultFigures(record), lots })
}

export const ACCEPT: RequestedAct = (record) => ({
  kind: 'declare',
  figures: resultFigures(record),
  lots: [],
  acceptsDifference: true,
})

/** Returns the act that takes back the strikes of these test voters. */
export function unstriking(...voters: readonly number[]): RequestedAct {
  return (record) => resolveUnstrikeAct(record, voters.map(credentialOf))
}

/** Returns the totals of paper ballots that all say no to the question of `aDraft`. */
export function noOnPaper(ballots: number, weight: bigint = BigInt(ballots)): Act {
  const details = { weight, invalid: [0n], numbers: [[]] }
  return { kind: 'totals', totals: { ballots, counts: [[0n, weight]], details } }
}

/** Adds the blocks that release these elections, begin their counts and decrypt them. */
export function releaseAndCount(chain: TestChain, ...uuids: readonly string[]): void {
  agreeOn(chain, uuids, RELEASE)
  extend(chain, [])
  for (const uuid of uuids) decryptBy(chain, uuid)
}

/** Returns the act that gives one named party's seat to another. */
export function succeeding(office: ElectionOffice, leaving: string, joining: string): Act {
  return { kind: 'succeed', office, leaving: keyOf(leaving), joining: keyOf(joining) }
}

/** Returns a request for an act in one or several elections. */
export function requestOfAct(
  chain: TestChain,
  uuids: string | readonly string[],
  act: RequestedAct,
): Request {
  const parts = [uuids]
    .flat()
    .map((uuid) => ({ uuid, act: typeof act === 'function' ? act(recordOf(chain, uuid)) : act }))
  return aRequestFor(chain, 'registrar 1', parts)
}

/** Returns one registrar's signature under {@link requestOfAct}. */
export function requestedBy(
  chain: TestChain,
  name: string,
  uuids: string | readonly string[],
  act: RequestedAct,
  isRetraction = false,
): Transaction {
  return aRequestSignature(chain, name, requestOfAct(chain, uuids, act), isRetraction)
}

/** Adds a block in which these registrars sign one request. */
export function agreeOn(
  chain: TestChain,
  uuids: string | readonly string[],
  act: RequestedAct,
  names: readonly string[] = TWO_REGISTRARS,
): void {
  extend(
    chain,
    names.map((name) => requestedBy(chain, name, uuids, act)),
  )
}

/** Adds a block in which two registrars strike off these voters. */
export function strikeOff(chain: TestChain, uuid: string, ...voters: readonly number[]): void {
  extend(
    chain,
    TWO_REGISTRARS.map((name) => aStrike(chain, uuid, name, voters)),
  )
}

export function castVotes(chain: TestChain, uuid: string, ...voters: readonly number[]): void {
  extend(
    chain,
    voters.map((voter) => aVote(chain, uuid, voter)),
  )
}

/** Adds a block with the decryptions of these trustees. The default is those of `aDraft`. */
export function decryptBy(chain: TestChain, uuid: string, names = ['validator 1', 'validator 2']): void {
  extend(
    chain,
    names.map((name) => aDecryption(chain, uuid, name)),
  )
}

/** Returns an election's status, and for a closed one its reason to wait: `closed: release`. */
export function statusTextOf(chain: TestChain, uuid: string): string {
  const record = recordOf(chain, uuid)
  return [statusOf(record), record.ending?.awaits ?? []].flat().join(': ')
}

/** Returns the drafts of a poll. Each element of `electorates` has what its draft differs in. */
export function electorateDrafts(
  { networkId }: TestChain,
  provisions: Provisions,
  electorates: readonly Partial<ElectionDraft>[] = [{}, {}],
): readonly AccompaniedDraft[] {
  const names = { poll: 'Bridge', electorates: electorates.map((_, i) => `Ward ${i + 1}`) }
  const drafts = electorates.map((changes) => aDraftWith({ provisions }, changes))
  return pollDrafts(networkId, keyOf('administrator 1'), names, drafts).drafts
}

const NAMED = { name: 'Town', nonce: aDraft().uuid }

function memberUuidOf(
  { networkId }: TestChain,
  series: ElectionSeries,
  first: ElectionDraft,
  number: number,
): string {
  return memberUuid(seriesId(networkId, keyOf('administrator 1'), first, series), number)
}

/** Returns the drafts of a series of two ballot papers. */
export function paperDrafts(chain: TestChain, provisions: Provisions): readonly AccompaniedDraft[] {
  const series: ElectionSeries = { kind: 'papers', ...NAMED, papers: ['Mayor', 'Council'] }
  return series.papers.map((name, number) =>
    aDraftWith({ series, provisions }, { uuid: memberUuidOf(chain, series, aDraft(), number), name }),
  )
}

/**
 * Returns the draft of a meeting's roster, which has number 0, or of a motion. `officers` are the roster's.
 */
export function meetingDraft(
  chain: TestChain,
  number: number,
  provisions: Provisions = {},
  officers: Partial<ElectionDraft> = {},
  rules?: ElectionRules,
): AccompaniedDraft {
  const series: ElectionSeries = { kind: 'meeting', ...NAMED, motions: 8 }
  const uuid = memberUuidOf(chain, series, aDraft(officers), number)
  return aDraftWith(
    { series, provisions: { ...provisions, opensByHand: true }, ...(rules && { rules }) },
    { ...officers, uuid },
  )
}
