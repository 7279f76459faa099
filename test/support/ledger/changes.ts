/** Builds elections whose plans can change, and the registrars' requests. */
import { equalBytes } from '../../../core/base/bytes.ts'
import type { ClosingRange } from '../../../core/election/rules/provisions.ts'
import { compareCredentials } from '../../../core/election/voters/credential-order.ts'
import { publicCredential } from '../../../core/election/voters/credentials.ts'
import type { AccompaniedDraft } from '../../../core/ledger/record/companion.ts'
import { registrarSeatOf } from '../../../core/ledger/record/registrars.ts'
import { electionRecord } from '../../../core/ledger/state/state.ts'
import type { Transaction } from '../../../core/ledger/transactions/transaction.ts'
import type { ChangeRequest, PlanChange } from '../../../core/ledger/types.ts'
import { draftBy } from './companions.ts'
import {
  aBallot,
  aPreparation,
  aRequestSignature,
  aRoll,
  beleniosOf,
  cast,
  extend,
  GENESIS_TIME,
  keyOf,
  secretOf,
  signed,
  type TestChain,
  takesRequests,
} from './ledger-builders.ts'

export const atSecond = (second: number): number => GENESIS_TIME + second * 1000
export const credentialOf = (voter: number): Uint8Array => publicCredential(secretOf(voter))

/** A range around the closing of `aDraft`, which opens at second 10 and closes at second 20. */
export const RANGE: ClosingRange = {
  earliest: atSecond(14),
  latest: atSecond(300),
  reopenMs: 10_000,
  leastVoters: 3,
}

/** Size of the rolls here. Spares are taken from the end. */
export const ROLL_SIZE = 7

/** Returns the places of these test voters on the sorted roll. */
export function rollIndexesOf(voters: readonly number[]): readonly number[] {
  const sorted = aRoll(ROLL_SIZE)
    .map(({ credential }) => credential)
    .sort(compareCredentials)
  return [...sorted.keys()].filter((place) =>
    voters.some((voter) => equalBytes(credentialOf(voter), sorted[place]!)),
  )
}

/** Publishes a draft with its key and roll. Returns a function that makes a signature under that roll. */
export function published(
  chain: TestChain,
  draft: AccompaniedDraft,
  weights?: readonly bigint[],
): (registrar: number, spares?: readonly number[], step?: number) => Transaction {
  const all = aPreparation(chain.networkId, draft, aRoll(ROLL_SIZE, weights), weights !== undefined)
  if (electionRecord(chain.state, draft.uuid) === undefined) extend(chain, [all.draft])
  extend(chain, [...all.keys, ...all.chunks])
  const { rollHash } = all.chunks.find((chunk) => chunk.kind === 'rollChunk')!
  return (registrar, spares = [], step = 0) => {
    const name = `registrar ${registrar}`
    return signed(
      chain.networkId,
      { kind: 'rollSignature', uuid: draft.uuid, registrar: keyOf(name), rollHash, spares, step },
      name,
    )
  }
}

/** Brings a draft to `frozen`, with these test voters as spares. Returns its uuid. */
export function frozenWith(
  chain: TestChain,
  draft: AccompaniedDraft,
  spares: readonly number[] = [],
  weights?: readonly bigint[],
): string {
  const signature = published(chain, draft, weights)
  const seated = [1, 2, 3, 4, 5].filter((n) => registrarSeatOf({ draft }, keyOf(`registrar ${n}`)) >= 0)
  extend(
    chain,
    seated.slice(0, draft.registrarThreshold).map((n) => signature(n, rollIndexesOf(spares))),
  )
  return draft.uuid
}

/** Drafts all electorates of a poll, and then brings each to `frozen`. Returns their uuids. */
export function frozenPoll(
  chain: TestChain,
  drafts: readonly AccompaniedDraft[],
  spares: readonly number[] = [],
): string[] {
  for (const draft of drafts) extend(chain, [draftBy(chain, draft)])
  return drafts.map((draft) => frozenWith(chain, draft, spares))
}

export function aRequest(change: PlanChange, more: Partial<ChangeRequest> = {}): ChangeRequest {
  return { change, reason: 'The board has decided so', expiresAt: atSecond(3600), ...more }
}

export function aSignature(
  chain: Pick<TestChain, 'networkId' | 'state'>,
  uuid: string,
  registrar: number,
  request: ChangeRequest,
  isRetraction = false,
): Transaction {
  const name = `registrar ${registrar}`
  const { change: act, ...terms } = request
  if (takesRequests(chain, uuid))
    return aRequestSignature(chain, name, { parts: [{ uuid, act }], ...terms }, isRetraction)
  return signed(
    chain.networkId,
    { kind: 'change', uuid, registrar: keyOf(name), request, isRetraction },
    name,
  )
}

/** Returns the two signatures that make a change. */
export function agreed(chain: TestChain, uuid: string, change: PlanChange): readonly Transaction[] {
  return [1, 2].map((registrar) => aSignature(chain, uuid, registrar, aRequest(change)))
}

export function replacing(voter: number, spare: number): PlanChange {
  return { kind: 'replace', credential: credentialOf(voter), spare: credentialOf(spare) }
}

export function aVote(
  chain: TestChain,
  uuid: string,
  voter: number,
  answer: 'Yes' | 'No' = 'Yes',
): Transaction {
  return cast(aBallot(beleniosOf(chain, uuid), voter, [answer === 'Yes' ? [1, 0] : [0, 1]]))
}
