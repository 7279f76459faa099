/** Builds the transactions of a count that validators review (`core/ledger/mixing/review.ts`). */
import { strict as assert } from 'node:assert'
import { equalBytes, toBigEndian } from '../../../core/base/bytes.ts'
import { present } from '../../../core/base/present.ts'
import { unwrap } from '../../../core/base/result.ts'
import { RELEASE } from '../../../core/ledger/kinds/release.ts'
import { mix } from '../../../core/ledger/mixing/mix.ts'
import { announcementOf } from '../../../core/ledger/mixing/mixing-work.ts'
import type { FlatRows } from '../../../core/ledger/mixing/mixnet.ts'
import { findingSubject, mixingPieces } from '../../../core/ledger/mixing/review.ts'
import {
  type LoadPiece,
  loadWork,
  type Reviewed,
  reviewedBy,
  reviewInput,
  reviewJob,
  rowsAfter,
} from '../../../core/ledger/mixing/review-job.ts'
import { NEWEST_VERSION, type Release } from '../../../core/ledger/protocol-version.ts'
import { electionCeremony } from '../../../core/ledger/state/state.ts'
import type { Transaction, TransactionOf } from '../../../core/ledger/transactions/transaction.ts'
import { decodeTransaction, transactionId } from '../../../core/ledger/transactions/transaction-ssz.ts'
import type { ReviewedWork, WorkOutcome } from '../../../core/ledger/types.ts'
import { withMemoryScratch } from '../../../node/system/files/scratch.ts'
import { shareOf } from './ceremony-builders.ts'
import {
  aChain,
  aGenesis,
  anOpenElection,
  anyBeleniosOf,
  cast,
  closeElection,
  extend,
  keyOf,
  recordOf,
  seededRandom,
  signed,
  type TestChain,
  thresholdTrustees,
} from './ledger-builders.ts'
import { ALL_TYPES, anAnyBallot } from './mixing-builders.ts'

/** A release in which validators review even the count of one ranking, from protocol version 4 on. */
export const ALWAYS_REVIEWING: Release = {
  ...RELEASE,
  versions: RELEASE.versions.map((rules) => (rules.maxBlockMixed ? { ...rules, maxBlockMixed: 0 } : rules)),
}

export interface TestCount {
  readonly chain: TestChain
  readonly uuid: string
}

export function pieceLoader({ blocks }: Pick<TestChain, 'blocks'>): LoadPiece {
  return async (id) => {
    for (const bytes of blocks.flatMap(({ transactions }) => transactions)) {
      const one = unwrap(decodeTransaction(bytes))
      if (one.kind === 'mixingPiece' && equalBytes(transactionId(one), id)) return one.content
    }
    assert.fail('no block has the piece')
  }
}

/** Closes an election with three ballots, four validators and two of three trustees. Voter 0 votes twice. */
export function aClosedCount(protocolVersion: number = NEWEST_VERSION): TestCount {
  const chain = aChain(aGenesis({ validators: 4, noticeBlocks: 2, protocolVersion }), ALWAYS_REVIEWING)
  const uuid = anOpenElection(chain, {
    voters: 4,
    draft: { questions: ALL_TYPES, ...thresholdTrustees(3, 2) },
  })
  for (const [i, voter] of [0, 1, 2, 0].entries())
    extend(chain, [cast(anAnyBallot(chain, uuid, voter, undefined, `ballot ${i}`))])
  closeElection(chain, uuid)
  return { chain, uuid }
}

async function run({ chain, uuid }: TestCount, work: ReviewedWork, rows: FlatRows) {
  return withMemoryScratch(reviewInput(recordOf(chain, uuid), work, pieceLoader(chain)), async (input) => {
    const job = reviewJob(chain.state, uuid, work, rows, input)
    return reviewedBy(mix(job, seededRandom('review')))
  })
}

export async function rowsOf(count: TestCount): Promise<FlatRows> {
  const last = recordOf(count.chain, count.uuid).review!.accepted.findLast(
    ({ kind }) => kind !== 'decryption',
  )
  if (last?.kind === 'shuffle') return rowsAfter(await loadWork(last, pieceLoader(count.chain)), 1)
  return last === undefined ? [] : (await run(count, last, [])).output
}

/** Verifies the work that waits first. */
export async function reviewOf(count: TestCount): Promise<Reviewed> {
  return run(count, recordOf(count.chain, count.uuid).review!.waiting[0]!, await rowsOf(count))
}

export function aFinding({ chain, uuid }: TestCount, number: number, outcome?: WorkOutcome): Transaction {
  const name = `validator ${number}`
  const subject = findingSubject(chain.state, recordOf(chain, uuid))!
  return signed(
    chain.networkId,
    { kind: 'finding', uuid, validator: keyOf(name), subject, ...present({ outcome }) },
    name,
  )
}

/** Lets three honest validators decide on all waiting work, and publish the votes. */
export async function reviewAll(count: TestCount): Promise<void> {
  const { chain, uuid } = count
  for (;;) {
    const work = recordOf(chain, uuid).review!.waiting[0]
    if (work === undefined) return
    const { outcome, output } = await reviewOf(count)
    extend(
      chain,
      [1, 2, 3].map((number) => aFinding(count, number, outcome)),
    )
    if (work.kind === 'result') extend(chain, mixingPieces(uuid, work, output[0]!))
  }
}

/** Creates the announcement and the pieces of the work that is due. `change` can falsify its bytes. */
export async function aWork(
  count: TestCount,
  number: number,
  change: (made: Uint8Array) => Uint8Array = (made) => made,
): Promise<readonly [Transaction, ...TransactionOf<'mixingPiece'>[]]> {
  const { chain, uuid } = count
  const name = `trustee ${number}`
  const [record, ceremony] = [recordOf(chain, uuid), electionCeremony(chain.state, uuid)!]
  const job = {
    kind: record.mixing!.turn === 0 ? 'reviewed-decryption' : 'shuffle',
    election: anyBeleniosOf(chain, uuid).json,
    rows: await rowsOf(count),
    tally: record.tally!,
    key: toBigEndian(shareOf(record.draft, ceremony, name), 32),
  } as const
  const made = change(mix(job, seededRandom(name)))
  const { part, pieces } = announcementOf(record, ceremony, keyOf(name), made)
  return [signed(chain.networkId, part, name), ...pieces]
}

/** Lets these trustees do their due work in turn, with a review before and after each. */
export async function workInTurn(count: TestCount, trustees: readonly number[]): Promise<TestCount> {
  await reviewAll(count)
  for (const number of trustees) {
    extend(count.chain, await aWork(count, number))
    await reviewAll(count)
  }
  return count
}
