/**
 * The exchange from which the roll of a prepared election comes: each voter has a ticket, and handed in the
 * credential that the simulator's voters have anyway. So their ballots are the same with an exchange and
 * without.
 */
import { strict as assert } from 'node:assert'
import { toHex } from '../../../../core/base/bytes.ts'
import { createExchangeBallot } from '../../../../core/election/exchange/ballot.ts'
import { exchangeQuestion, exchangeUuid } from '../../../../core/election/exchange/exchange.ts'
import { publicCredential } from '../../../../core/election/voters/credentials.ts'
import { mix } from '../../../../core/ledger/mixing/mix.ts'
import { rowsToShuffle, splitMixing } from '../../../../core/ledger/mixing/mixing-work.ts'
import { flatRows } from '../../../../core/ledger/mixing/mixnet.ts'
import { electionOf } from '../../../../core/ledger/record/belenios-election.ts'
import { electionCeremony, electionRecord } from '../../../../core/ledger/state/state.ts'
import { signTransaction } from '../../../../core/ledger/transactions/sign.ts'
import type { Transaction } from '../../../../core/ledger/transactions/transaction.ts'
import type { ElectionDraft } from '../../../../core/ledger/types.ts'
import { findDueTrusteeDuty } from '../../../../node/keys/trustee/duty.ts'
import { createMixJob } from '../../../../node/keys/trustee/publications.ts'
import { deriveTrusteePublicKey, deriveTrusteeSigningKey } from '../../../../node/keys/trustee-secrets.ts'
import {
  aDraft,
  aPreparation,
  cast,
  GENESIS_TIME,
  keyOf,
  secretOf,
  seededRandom,
  signed,
} from '../../../support/ledger/ledger-builders.ts'
import { splitTicketStrikes } from '../../../support/ledger/plain-transactions.ts'
import { VOTERS } from '../plan.ts'
import { actorOf, ceremonyActs, type Ground } from './ground.ts'

const OPENS_AFTER_MS = 20_000
const OPEN_FOR_MS = 5000
/** Test voters with this number and more have the tickets. */
const FIRST_TICKET = 1000

const secretOfTicket = (voter: number): bigint => secretOf(FIRST_TICKET + voter)
const ticketOf = (voter: number): Uint8Array => publicCredential(secretOfTicket(voter))
const VOTERS_OF_ROLL: readonly number[] = Array.from({ length: VOTERS }, (_, voter) => voter)

/** The credential of each ticket, both in hexadecimal. The world knows it; the ledger must not. */
export function credentialsByTicket(): ReadonlyMap<string, string> {
  return new Map(
    VOTERS_OF_ROLL.map((voter) => [toHex(ticketOf(voter)), toHex(publicCredential(secretOf(voter)))]),
  )
}

/** A registrar's list of voters on paper. */
export function strikeBy(
  networkId: Uint8Array,
  uuid: string,
  registrar: string,
  voters: readonly number[],
): Transaction {
  const [list] = splitTicketStrikes(uuid, keyOf(registrar), voters.map(ticketOf))
  assert.ok(list)
  return signed(networkId, list, registrar)
}

/** Holds the exchange of an election that is not drafted yet. */
export async function holdExchange(
  ground: Ground,
  { uuid: election, trustees, trusteeThreshold }: ElectionDraft,
  count: number,
): Promise<void> {
  const { networkId } = ground.chain.state()
  const opensAt = GENESIS_TIME + OPENS_AFTER_MS
  const draft = aDraft({
    uuid: exchangeUuid(election, 0),
    questions: [exchangeQuestion({ election, weight: 1n, group: 0, groups: 1, isReserve: false })],
    mandatoryTrustees: [],
    trustees,
    trusteeThreshold,
    opensAt,
    closesAt: opensAt + OPEN_FOR_MS,
  })
  const { uuid } = draft
  const roll = VOTERS_OF_ROLL.map((voter) => ({ credential: ticketOf(voter), weight: 1n }))
  const { draft: first, chunks, signatures } = aPreparation(networkId, draft, roll)
  await ground.extend([first])
  await ground.extend([...chunks, ...signatures])
  for (;;) {
    const acts = await ceremonyActs(ground, uuid, networkId, count)
    if (acts.length === 0) break
    await ground.extend(acts)
  }
  await ground.extend([], opensAt)
  const exchange = electionOf(electionRecord(ground.chain.state(), uuid)!)
  assert.ok(exchange, 'the exchange is open')
  await ground.extend(
    VOTERS_OF_ROLL.map((voter) => {
      const random = seededRandom(`exchange of voter ${voter}`)
      const credential = publicCredential(secretOf(voter))
      return cast(createExchangeBallot(exchange, secretOfTicket(voter), credential, random))
    }),
  )
  await ground.extend([], draft.closesAt)
  while (electionRecord(ground.chain.state(), uuid)?.phase === 'decrypting')
    for (const part of await nextWork(ground, uuid, count)) await ground.extend([part])
}

/** What the first trustee that is needed publishes next. */
async function nextWork(ground: Ground, uuid: string, count: number): Promise<readonly Transaction[]> {
  const state = ground.chain.state()
  const [record, ceremony] = [electionRecord(state, uuid)!, electionCeremony(state, uuid)!]
  for (let index = 0; index < count; index++) {
    const actor = actorOf(ground, state.networkId, index, 'the exchange')
    const key = deriveTrusteePublicKey(actor.seed)
    const duty = findDueTrusteeDuty({ record, ceremony }, key)
    if (duty === undefined) continue
    const job = await createMixJob(actor, duty, { record, ceremony }, flatRows(rowsToShuffle(state, uuid)!))
    assert.ok(job.ok)
    const parts = splitMixing(uuid, key, mix(job.value, actor.random))
    return parts.map((part) => signTransaction(state.networkId, part, deriveTrusteeSigningKey(actor.seed)))
  }
  throw new Error('no trustee is needed')
}
