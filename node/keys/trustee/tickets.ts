/**
 * Shuffles and decrypts ("opens") the tickets of voters who voted on paper, so that their credentials can be
 * struck off (`core/ledger/tickets/ticket-batches.ts`). The trustee acts only if the drafts match the ones
 * that it has recorded (`dkg-guard.ts`). It shuffles any batch of tickets, but decrypts a batch only if all
 * of these conditions hold (T22):
 *
 * 1. Each ticket is signed by as many registrars as the election's roll requires. The ciphertexts come from
 *    the ballots that were cast with these tickets, and each shuffle follows from the previous shuffle. The
 *    trustee checks all this itself, from the signed transactions (`core/ledger/tickets/ticket-evidence.ts`).
 * 2. The trustee's records show that it has opened none of the tickets in another batch. Comparing two
 *    batches that differ in one ticket would reveal the credential of that ticket's voter. The trustee
 *    records a batch on disk before decrypting it.
 * 3. If the exchange closed before the trustee's home was restored from a backup, the operator must have
 *    allowed the decryption. The restored records lack any batch that was opened after the backup.
 * 4. If a registrar of the election has a successor, a trustee without its own chain needs the operator's
 *    permission, too. A faulty quorum could invent successors, and sign for any ticket in their name.
 *
 * Unlike a tally, a batch needs no minimum number of voters: it reveals no vote, and its voters are struck
 * off in public.
 */

import { assert } from '../../../core/base/assert.ts'
import { equalBytes, toBigEndian, toHex } from '../../../core/base/bytes.ts'
import { isoTime } from '../../../core/base/iso-time.ts'
import { ok, type Result, refuse } from '../../../core/base/result.ts'
import { sha256Hex } from '../../../core/base/sha256.ts'
import { reasonOf } from '../../../core/base/text.ts'
import type { AnyBallot } from '../../../core/election/question-types.ts'
import { electionOf } from '../../../core/ledger/record/belenios-election.ts'
import { ownerOf, trusteePlace } from '../../../core/ledger/record/trustees.ts'
import { awaitedFor } from '../../../core/ledger/tickets/ticket-batches.ts'
import { provenCiphertexts } from '../../../core/ledger/tickets/ticket-evidence.ts'
import { factorsIn, openedCredentials, ticketRow } from '../../../core/ledger/tickets/ticket-proofs.ts'
import type { Transaction, TransactionOf } from '../../../core/ledger/transactions/transaction.ts'
import type { Mixer } from '../../chain/verifier/verifier.ts'
import { type DecryptionGate, listRegistrarSuccessions } from '../../safety/decryption-gate.ts'
import type { OpenBatch } from '../../safety/gate-board.ts'
import type { DecryptionRecords } from '../../safety/trustee-decryptions.ts'
import { hashCeremonyStepInputs, hashDraft, hashValuesToHex } from '../../safety/view-hashes.ts'
import type { Clock } from '../../system/time/clock.ts'
import type { DutyRejection, DutyResult } from '../trustee-port.ts'
import { deriveTrusteePublicKey } from '../trustee-secrets.ts'
import type { DkgGuard } from './dkg-guard.ts'
import { deriveDecryptionKey, signAsTrustee, type TrusteeIdentity } from './transactions.ts'

interface TicketDependencies {
  readonly clock: Pick<Clock, 'now'>
  readonly gate: Pick<DecryptionGate, 'mayDecryptTickets'>
  readonly decryptions: Pick<DecryptionRecords, 'recordTicketBatchDecryption'>
  readonly dkgGuard: Pick<DkgGuard, 'admitDraft' | 'recordDraft'>
  readonly mixer: Mixer
  /** Ends the mixer's work when the trustee stops. */
  readonly stopping: AbortSignal
}

/** The trustee that acts, its batch, and what it needs for that. */
interface TicketWork extends TicketDependencies, OpenBatch {
  readonly actor: TrusteeIdentity
}

/** A trustee's current duty for a batch. */
export interface TicketDuty {
  readonly kind: 'ticket-shuffle' | 'ticket-decryption'
  /** Identifies this step of this batch: a hash of all data that the trustee's decision depends on. */
  readonly key: string
  readonly index: number
  readonly owner: number
}

/** Returns a trustee's current duty for a batch, or undefined if it has none. */
export function findTicketDuty(
  networkId: Uint8Array,
  publicKey: Uint8Array,
  { election, batch, exchange, isCounting }: OpenBatch,
): TicketDuty | undefined {
  const { record, ceremony } = exchange
  const index = trusteePlace(record.draft, publicKey)
  if (index === undefined) return undefined

  const owner = ownerOf(record.draft, ceremony, index)
  const { step, owners } = awaitedFor(batch, exchange)
  if (owner === undefined || !owners.includes(owner)) return undefined

  const key = hashValuesToHex(
    [
      hashDraft(networkId, election),
      hashCeremonyStepInputs(networkId, 'decryption', exchange),
      record.electionHash,
    ],
    listRegistrarSuccessions(election).map(({ joining }) => joining),
    [isCounting, batch.number, step, batch.tickets, batch.ballots, batch.lists, batch.ciphertexts],
    batch.shuffles.map(({ transaction }) => transaction),
    batch.decryptions.map((decryption) => [decryption.owner, decryption.factors]),
  )
  return { kind: `ticket-${step}`, key, index, owner }
}

/**
 * Creates the trustee's next transaction for a batch. Returns undefined if the trustee must wait for the
 * operator's permission.
 */
export async function createTicketTransaction(
  duty: TicketDuty,
  work: TicketWork,
): Promise<DutyResult | undefined> {
  const { dkgGuard, gate } = work
  try {
    const admitted = await dkgGuard.admitDraft(duty.index, work.exchange)
    if (!admitted.ok) return admitted

    // Also compare the election's draft with the recorded draft, because the draft names the registrars who
    // must sign the tickets.
    const recorded = await dkgGuard.recordDraft(work.election)
    if (!recorded.ok) return recorded

    if (duty.kind === 'ticket-shuffle') return await shuffleTickets(work)
    if (!(await gate.mayDecryptTickets(work))) return undefined
    const proven = await verifyAndRecordBatch(work)
    return proven.ok ? await decryptTickets(duty, work) : proven
  } catch (error) {
    return refuse('later', reasonOf(error))
  }
}

async function shuffleTickets(work: TicketWork): Promise<DutyResult> {
  const { batch, mixer, stopping } = work
  const step = batch.shuffles.length
  const shuffle = await mixer({ kind: 'ticket-shuffle', ...buildTicketMixerInput(work) }, stopping)
  const tickets = step === 0 ? batch.tickets : []
  return signForBatch(work, { kind: 'ticketShuffle', step, tickets, shuffle })
}

/**
 * Checks a batch against the signed transactions of registrars, voters and trustees, and records it. Rejects
 * if a ticket was decrypted in another batch, or if the disk fails.
 */
async function verifyAndRecordBatch(work: TicketWork): Promise<Result<void, DutyRejection>> {
  const { actor, election, batch, exchange } = work
  const { networkId, seed } = actor
  if (!work.isCounting)
    return refuse('refused', `batch ${batch.number} of tickets is of an exchange that does not count`)

  const fetchTransactions = async <K extends Transaction['kind']>(
    ids: readonly Uint8Array[],
    ...kinds: readonly K[]
  ): Promise<readonly TransactionOf<K>[] | undefined> => {
    const found: TransactionOf<K>[] = []
    for (const id of ids) {
      const transaction = await actor.transaction(id)
      if (!kinds.some((kind) => kind === transaction?.kind)) return undefined
      found.push(transaction as TransactionOf<K>)
    }
    return found
  }

  const lists = await fetchTransactions(batch.lists, 'ticketStrike', 'request')
  const cast = await fetchTransactions(batch.ballots, 'ballot')
  const shuffles = await fetchTransactions(
    batch.shuffles.map(({ transaction }) => transaction),
    'ticketShuffle',
  )
  if (lists === undefined || cast === undefined || shuffles === undefined)
    return refuse('later', 'a list, ballot or shuffle of the tickets cannot be read yet')

  const ballots = cast.map(({ ballot }): AnyBallot => ballot)
  const context = { networkId, election, exchange }
  const proven = provenCiphertexts(context, { tickets: batch.tickets, lists, ballots, shuffles })
  if (!proven.ok) return refuse('refused', `batch ${batch.number} of tickets: ${proven.error.detail}`)
  if (!equalBytes(proven.value, batch.ciphertexts))
    return refuse('refused', `batch ${batch.number} of tickets has other ciphertexts than were shuffled`)

  await work.decryptions.recordTicketBatchDecryption({
    network: toHex(networkId),
    election: election.draft.uuid,
    trustee: toHex(deriveTrusteePublicKey(seed)),
    kind: 'tickets',
    hash: sha256Hex(batch.ciphertexts),
    voters: batch.tickets.length,
    at: isoTime(work.clock.now()),
    tickets: batch.tickets.map(toHex),
  })
  return ok(undefined)
}

async function decryptTickets({ index, owner }: TicketDuty, work: TicketWork): Promise<DutyResult> {
  const { actor, batch, exchange, mixer, stopping } = work
  const key = await deriveDecryptionKey(actor, { kind: 'decryption', index }, exchange)
  if (!key.ok) return key

  const decryption = await mixer(
    { kind: 'ticket-decryption', ...buildTicketMixerInput(work), key: toBigEndian(key.value, 32) },
    stopping,
  )

  const ownDecryption = { owner, factors: factorsIn(decryption, batch.tickets.length) }
  const credentials =
    openedCredentials(exchange, batch.ciphertexts, [...batch.decryptions, ownDecryption]) ?? []
  const step = batch.decryptions.length
  return signForBatch(work, { kind: 'ticketDecryption', step, decryption, credentials })
}

/** The fields of a transaction about a batch that depend on its kind. */
type BatchFields<K extends Transaction['kind']> = Omit<
  TransactionOf<K>,
  'uuid' | 'trustee' | 'batch' | 'signature'
>

function signForBatch(
  { actor, election, batch }: TicketWork,
  fields: BatchFields<'ticketShuffle'> | BatchFields<'ticketDecryption'>,
): DutyResult {
  const trustee = deriveTrusteePublicKey(actor.seed)
  return ok(signAsTrustee(actor, { ...fields, uuid: election.draft.uuid, trustee, batch: batch.number }))
}

function buildTicketMixerInput({ batch, exchange }: OpenBatch): {
  readonly election: string
  readonly rows: readonly ReturnType<typeof ticketRow>[]
} {
  const json = electionOf(exchange.record)?.json
  assert(json !== undefined, 'an exchange that has a result was opened')
  return { election: json, rows: [ticketRow(batch.ciphertexts)] }
}
