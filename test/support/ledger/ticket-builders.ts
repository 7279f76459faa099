/**
 * Builds elections whose rolls come from exchanges, and the transactions that strike off voters by their
 * tickets.
 */
import { strict as assert } from 'node:assert'
import { toHex } from '../../../core/base/bytes.ts'
import { unwrap } from '../../../core/base/result.ts'
import type { Point } from '../../../core/crypto/group.ts'
import { createExchangeBallot } from '../../../core/election/exchange/ballot.ts'
import {
  type ExchangeTerms,
  exchangedCredentials,
  exchangeQuestion,
  exchangeUuid,
} from '../../../core/election/exchange/exchange.ts'
import { decodeRow } from '../../../core/election/numbers/tally.ts'
import { combineDecryptions } from '../../../core/election/tally/result.ts'
import { publicCredential } from '../../../core/election/voters/credentials.ts'
import { NEWEST_VERSION } from '../../../core/ledger/protocol-version.ts'
import { buildBeleniosTrustees, ownerOf, trusteePlace } from '../../../core/ledger/record/trustees.ts'
import { electionCeremony, requireElectionLists } from '../../../core/ledger/state/state.ts'
import {
  createTicketDecryption,
  createTicketShuffle,
  factorsIn,
  openedCredentials,
} from '../../../core/ledger/tickets/ticket-proofs.ts'
import type { Transaction } from '../../../core/ledger/transactions/transaction.ts'
import type { ElectionDraft, TicketBatch } from '../../../core/ledger/types.ts'
import { shareOf } from './ceremony-builders.ts'
import {
  aChain,
  aDraft,
  aGenesis,
  anAct,
  anOpenElection,
  anyBeleniosOf,
  aPreparation,
  aRoll,
  cast,
  closeElection,
  extend,
  keyOf,
  recordOf,
  secretOf,
  seededRandom,
  signed,
  strikeStepOf,
  type TestChain,
  takesRequests,
  thresholdTrustees,
  trusteeScalar,
} from './ledger-builders.ts'
import { aLongDecryption, aShuffle } from './mixing-builders.ts'
import { splitTicketStrikes } from './plain-transactions.ts'

export const ELECTION: string = aDraft().uuid
export const TWO_OF_THREE: Partial<ElectionDraft> = thresholdTrustees(3, 2)

/**
 * Returns the ticket of voter n, which is test voter n's credential. The voter's own credential is that of
 * test voter n + 1,000.
 */
export function ticketOf(voter: number): Uint8Array {
  return publicCredential(secretOf(voter))
}
export function credentialOf(voter: number): Uint8Array {
  return publicCredential(secretOf(credentialNumber(voter)))
}
export function credentialNumber(voter: number): number {
  return 1000 + voter
}

interface ExchangeOptions {
  readonly voters: number
  /** Voters who did not hand in a credential. */
  readonly without?: readonly number[]
  readonly number?: number
  readonly stated?: Partial<ExchangeTerms>
  readonly draft?: Partial<ElectionDraft>
}

function exchangeDraft(chain: TestChain, number: number, stated: Partial<ExchangeTerms> = {}): ElectionDraft {
  const question = exchangeQuestion({
    election: ELECTION,
    weight: 1n,
    group: 0,
    groups: 1,
    isReserve: false,
    ...stated,
  })
  const { time } = chain.state.head
  return aDraft({
    ...TWO_OF_THREE,
    uuid: exchangeUuid(ELECTION, number),
    questions: [question],
    opensAt: time + 5000,
    closesAt: time + 10_000,
  })
}

/** Drafts an exchange and does nothing for it, so that it is abandoned at its opening. */
export function draftExchange(chain: TestChain, number: number): void {
  extend(chain, [aPreparation(chain.networkId, exchangeDraft(chain, number), aRoll(1)).draft])
}

/** Holds an exchange for {@link ELECTION}. Returns the resulting credentials. */
export function holdExchange(
  chain: TestChain,
  { voters, without = [], number = 0, stated, draft }: ExchangeOptions,
): readonly Uint8Array[] {
  const uuid = exchangeUuid(ELECTION, number)
  anOpenElection(chain, { voters, draft: { ...exchangeDraft(chain, number, stated), ...draft } })
  const exchange = anyBeleniosOf(chain, uuid)
  const present = Array.from({ length: voters }, (_, voter) => voter).filter((one) => !without.includes(one))
  extend(
    chain,
    present.map((voter) =>
      cast(createExchangeBallot(exchange, secretOf(voter), credentialOf(voter), seededRandom(`b ${voter}`))),
    ),
  )
  closeElection(chain, uuid)
  for (const publish of [aShuffle, aLongDecryption])
    for (const name of shufflersOf(chain, uuid))
      for (const part of publish(chain, uuid, name)) extend(chain, [part])
  assert.equal(recordOf(chain, uuid).phase, 'tallied', recordOf(chain, uuid).reason)
  return exchangedCredentials(decryptedPoints(chain, uuid))
}

/** As many trustees as can decrypt. */
function shufflersOf(chain: TestChain, uuid: string): readonly string[] {
  const { mandatoryTrustees, trustees, trusteeThreshold } = recordOf(chain, uuid).draft
  return [...mandatoryTrustees, ...trustees.slice(0, trusteeThreshold)].map(({ name }) => name)
}

function decryptedPoints(chain: TestChain, uuid: string): readonly Point[] {
  const election = requireElectionLists(chain.state, uuid)
  assert.ok(election?.mixnet)
  const { record, ceremony, mixnet } = election
  const row = mixnet.shuffles.at(-1)!.ciphertexts[0]!
  const decryptions = record.decryptions.map(({ owner }, i) => ({
    owner,
    decryption: mixnet.decryptions[i]!,
  }))
  const tally = { ciphertexts: [decodeRow(row)!] }
  return unwrap(combineDecryptions(buildBeleniosTrustees(record.draft, ceremony), tally, decryptions)).flat()
}

/** Creates a chain of four validators. */
export function aTicketChain(protocolVersion: number = NEWEST_VERSION): TestChain {
  return aChain(aGenesis({ validators: 4, protocolVersion }))
}

/** Creates a chain with an exchange and its frozen election. */
export function anExchangedElection(options: ExchangeOptions, protocolVersion?: number): TestChain {
  const chain = aTicketChain(protocolVersion)
  freezeElection(chain, holdExchange(chain, options))
  return chain
}

/** Drafts {@link ELECTION} with these voters and brings it to `frozen`. */
export function freezeElection(
  chain: TestChain,
  credentials: readonly Uint8Array[],
  changes: Partial<ElectionDraft> = TWO_OF_THREE,
): void {
  const { time } = chain.state.head
  const draft = aDraft({ opensAt: time + 10_000, closesAt: time + 60_000, ...changes })
  const roll = credentials.map((credential) => ({ credential, weight: 1n }))
  const { draft: first, keys, chunks, signatures } = aPreparation(chain.networkId, draft, roll)
  extend(chain, [first])
  extend(chain, [...keys, ...chunks, ...signatures])
  assert.equal(recordOf(chain, ELECTION).phase, 'frozen')
}

export function openElection(chain: TestChain): void {
  extend(chain, [], recordOf(chain, ELECTION).draft.opensAt)
}

/** Creates a registrar's list of tickets to strike off, in the form that the election takes. */
export function aTicketStrike(
  chain: Pick<TestChain, 'networkId' | 'state'>,
  name: string,
  voters: readonly number[],
  isRetraction = false,
): Transaction {
  const [list] = splitTicketStrikes(ELECTION, keyOf(name), voters.map(ticketOf))
  assert.ok(list)
  if (!takesRequests(chain, ELECTION)) return signed(chain.networkId, list, name)
  const step = strikeStepOf(chain, ELECTION, name)
  return anAct(chain, ELECTION, name, { kind: 'ticketStrike', voters: list.tickets, step }, isRetraction)
}

/** Lets enough registrars name the tickets of these voters. */
export function nameTickets(chain: TestChain, voters: readonly number[]): void {
  extend(
    chain,
    ['registrar 1', 'registrar 2'].map((name) => aTicketStrike(chain, name, voters)),
  )
}

export function openBatches(chain: TestChain): readonly TicketBatch[] {
  return recordOf(chain, ELECTION).tickets?.open ?? []
}

/** Creates a trustee's shuffle of an open batch. `change` can falsify it. */
export function aTicketShuffle(
  chain: TestChain,
  name: string,
  batch: TicketBatch = openBatches(chain)[0]!,
  change: (shuffle: Uint8Array) => Uint8Array = (same) => same,
): Transaction {
  const exchange = anyBeleniosOf(chain, exchangeUuid(ELECTION, batch.exchange))
  const step = batch.shuffles.length
  const shuffle = createTicketShuffle(exchange, batch.ciphertexts, seededRandom(`ticket shuffle of ${name}`))
  return signed(
    chain.networkId,
    {
      kind: 'ticketShuffle',
      uuid: ELECTION,
      trustee: keyOf(name),
      batch: batch.number,
      step,
      tickets: step === 0 ? batch.tickets : [],
      shuffle: change(shuffle),
    },
    name,
  )
}

/** Returns a trustee's private key for an exchange. */
export function exchangeKeyOf(chain: TestChain, uuid: string, name: string): bigint {
  const { draft } = recordOf(chain, uuid)
  const isMandatory = draft.mandatoryTrustees.some((trustee) => trustee.name === name)
  return isMandatory ? trusteeScalar(uuid, name) : shareOf(draft, electionCeremony(chain.state, uuid)!, name)
}

/** Creates a trustee's decryption of an open batch. */
export function aTicketDecryption(
  chain: TestChain,
  name: string,
  batch: TicketBatch = openBatches(chain)[0]!,
  change: (made: { decryption: Uint8Array; credentials: readonly Uint8Array[] }) => {
    decryption: Uint8Array
    credentials: readonly Uint8Array[]
  } = (same) => same,
): Transaction {
  const uuid = exchangeUuid(ELECTION, batch.exchange)
  const record = recordOf(chain, uuid)
  const ceremony = electionCeremony(chain.state, uuid)!
  const random = seededRandom(`ticket decryption of ${name}`)
  const decryption = createTicketDecryption(
    anyBeleniosOf(chain, uuid),
    batch.ciphertexts,
    exchangeKeyOf(chain, uuid, name),
    random,
  )
  const owner = ownerOf(record.draft, ceremony, trusteePlace(record.draft, keyOf(name))!)!
  const own = { owner, factors: factorsIn(decryption, batch.tickets.length) }
  const credentials =
    openedCredentials({ record, ceremony }, batch.ciphertexts, [...batch.decryptions, own]) ?? []
  return signed(
    chain.networkId,
    {
      kind: 'ticketDecryption',
      uuid: ELECTION,
      trustee: keyOf(name),
      batch: batch.number,
      step: batch.decryptions.length,
      ...change({ decryption, credentials }),
    },
    name,
  )
}

/** Lets these trustees shuffle and decrypt all batches, including those that begin in the meantime. */
export function openTickets(chain: TestChain, names: readonly string[] = ['trustee 1', 'trustee 2']): void {
  extend(chain, [])
  while (openBatches(chain).length > 0) {
    for (const name of names) extend(chain, [aTicketShuffle(chain, name)])
    for (const name of names) extend(chain, [aTicketDecryption(chain, name)])
    extend(chain, [])
  }
}

/** Returns the credentials in hexadecimal, sorted. */
export function inHex(credentials: readonly Uint8Array[]): readonly string[] {
  return credentials.map(toHex).sort()
}
