/** Voters on paper who are struck off by their tickets, because nobody knows their credentials. */
import { strict as assert } from 'node:assert'
import { toHex } from '../../../core/base/bytes.ts'
import { unwrap } from '../../../core/base/result.ts'
import { encodePoint, GENERATOR, modOrder, ORDER, pointToHex } from '../../../core/crypto/group.ts'
import { hashToScalar } from '../../../core/crypto/hash.ts'
import { randomScalar } from '../../../core/crypto/random.ts'
import { multiplySecret } from '../../../core/crypto/secrets.ts'
import { type ArchiveEntry, writeArchive } from '../../../core/election/archive/archive.ts'
import { auditArchive } from '../../../core/election/audit/audit.ts'
import { exchangeUuid } from '../../../core/election/exchange/exchange.ts'
import { encodeLongDecryption } from '../../../core/election/mixnet/bytes.ts'
import { decodeRow } from '../../../core/election/numbers/tally.ts'
import type { AnyElection } from '../../../core/election/question-types.ts'
import { verifyPartialDecryption } from '../../../core/election/tally/partial-decryption.ts'
import type { PartialDecryption } from '../../../core/election/types.ts'
import { archiveTimestamp } from '../../../core/ledger/count/board.ts'
import { MAX_BATCH_TICKETS, MIN_BATCH_TICKETS } from '../../../core/ledger/limits.ts'
import { proveCounting } from '../../../core/ledger/proofs/proofs.ts'
import { computeVerificationKey } from '../../../core/ledger/record/trustees.ts'
import { STRUCK_OFF } from '../../../core/ledger/state/election-state.ts'
import { requireElectionLists, stateRoot } from '../../../core/ledger/state/state.ts'
import { ticketRow } from '../../../core/ledger/tickets/ticket-proofs.ts'
import { copyListValueAt } from '../../../core/ledger/trees/list-tree.ts'
import {
  aBallot,
  aDecryption,
  aFrozenElection,
  anAct,
  anyBeleniosOf,
  beleniosOf,
  cast,
  closeElection,
  extend,
  recordOf,
  seededRandom,
  type TestChain,
} from '../../support/ledger/ledger-builders.ts'
import { assertLastRefused, assertRefused } from '../../support/ledger/rejections.ts'
import {
  anExchangedElection,
  aTicketChain,
  aTicketDecryption,
  aTicketShuffle,
  aTicketStrike,
  credentialNumber,
  credentialOf,
  draftExchange,
  ELECTION,
  exchangeKeyOf,
  freezeElection,
  holdExchange,
  nameTickets,
  openBatches,
  openElection,
  openTickets,
  ticketOf,
} from '../../support/ledger/ticket-builders.ts'
import { boardEntries, loadState } from '../../support/ledger/whole-state.ts'

/** The chain after a restart from its durable image has the same state. */
function restart({ genesis, networkId, image, state }: TestChain): void {
  const loaded = unwrap(loadState(genesis, networkId, image.values()))
  assert.equal(toHex(stateRoot(loaded)), toHex(stateRoot(state)))
}

function isStruckOff(chain: TestChain, voter: number): boolean {
  const proof = proveCounting(chain.state, ELECTION, credentialOf(voter))
  assert.ok(proof, `voter ${voter} is on the roll`)
  return toHex(proof.ballotId) === toHex(STRUCK_OFF)
}

const upTo = (count: number, from = 0): readonly number[] => Array.from({ length: count }, (_, i) => from + i)

function vote(chain: TestChain, voters: readonly number[]): void {
  const election = beleniosOf(chain, ELECTION)
  extend(
    chain,
    voters.map((voter) => cast(aBallot(election, credentialNumber(voter), [[1, 0]]))),
  )
}

describe('a voter who voted on paper, and whose credential nobody knows', () => {
  it('waits for 39 others, and is struck off with nineteen of them', () => {
    const chain = anExchangedElection({ voters: 40 })
    openElection(chain)
    vote(chain, [3])
    nameTickets(chain, upTo(20))
    nameTickets(chain, upTo(19, 20))
    extend(chain, [])
    assert.deepEqual([openBatches(chain).length, recordOf(chain, ELECTION).tickets?.waiting], [0, 39])
    restart(chain)
    nameTickets(chain, [39])
    extend(chain, [])
    assert.equal(openBatches(chain)[0]?.tickets.length, 20)
    restart(chain)
    extend(chain, [aTicketShuffle(chain, 'trustee 3')])
    extend(chain, [aTicketShuffle(chain, 'trustee 1')])
    extend(chain, [aTicketDecryption(chain, 'trustee 2')])
    restart(chain)
    extend(chain, [aTicketDecryption(chain, 'trustee 3')])
    assert.deepEqual(
      upTo(40).filter((voter) => isStruckOff(chain, voter)),
      upTo(20),
    )
    const { paper, tickets, voted } = recordOf(chain, ELECTION)
    assert.deepEqual([paper?.struck, paper?.withdrawn, voted], [20, 1, 0])
    assert.deepEqual([tickets?.waiting, tickets?.opened, tickets?.open], [20, 20, []])
    restart(chain)
  })

  it('is struck off alone at the last call, and the count waits for it', async () => {
    const chain = anExchangedElection({ voters: 4 })
    openElection(chain)
    vote(chain, [0, 1, 2])
    nameTickets(chain, [1])
    closeElection(chain, ELECTION)
    assert.deepEqual([recordOf(chain, ELECTION).phase, openBatches(chain)[0]?.tickets.length], ['sorting', 1])
    const late = cast(aBallot(beleniosOf(chain, ELECTION), credentialNumber(3)))
    assertRefused(chain, late, 'not-open', 'check')
    extend(chain, [], chain.state.head.time + 3_600_000)
    assert.equal(recordOf(chain, ELECTION).phase, 'sorting')
    openTickets(chain)
    assert.deepEqual([recordOf(chain, ELECTION).phase, isStruckOff(chain, 1)], ['decrypting', true])
    extend(
      chain,
      ['trustee 1', 'trustee 3'].map((name) => aDecryption(chain, ELECTION, name)),
    )
    const { result, ballots, voted, paper } = recordOf(chain, ELECTION)
    assert.deepEqual([result, ballots, voted, paper?.leftOut], [[[2n, 0n]], 3, 2, 1])
    const entries: ArchiveEntry[] = []
    for await (const entry of boardEntries(
      chain.state,
      ELECTION,
      async (id) => chain.ballots.get(toHex(id))!,
    ))
      entries.push(entry)
    const report = auditArchive(writeArchive(archiveTimestamp(recordOf(chain, ELECTION)), entries))
    assert.deepEqual(
      report.checks.filter(({ ok }) => !ok),
      [],
    )
    restart(chain)
  })

  it('is only noted without a ballot in the exchange, and nobody waits for it', () => {
    const chain = anExchangedElection({ voters: 4, without: [2] })
    nameTickets(chain, [2])
    const { tickets } = recordOf(chain, ELECTION)
    assert.deepEqual([tickets?.named, tickets?.absent, tickets?.waiting], [1, 1, 0])
    openElection(chain)
    closeElection(chain, ELECTION)
    assert.equal(recordOf(chain, ELECTION).phase, 'decrypting')
    restart(chain)
  })

  it('leaves the count as it is if the credential is not on the roll', () => {
    const chain = aTicketChain()
    const credentials = holdExchange(chain, { voters: 4 })
    freezeElection(
      chain,
      credentials.filter((one) => toHex(one) !== toHex(credentialOf(1))),
    )
    openElection(chain)
    vote(chain, [0])
    nameTickets(chain, [1])
    closeElection(chain, ELECTION)
    openTickets(chain)
    const { phase, paper, voted } = recordOf(chain, ELECTION)
    assert.deepEqual([phase, paper?.struck, voted], ['decrypting', 0, 1])
    restart(chain)
  })

  it('shares its batch evenly with many others, and each exchange has one batch at a time', () => {
    const chain = anExchangedElection({ voters: MAX_BATCH_TICKETS + 4 })
    openElection(chain)
    const all = upTo(MAX_BATCH_TICKETS + 2)
    nameTickets(chain, all.slice(0, MAX_BATCH_TICKETS - 9))
    nameTickets(chain, all.slice(MAX_BATCH_TICKETS - 9))
    assert.equal(openBatches(chain)[0]?.tickets.length, MAX_BATCH_TICKETS - 9 - MIN_BATCH_TICKETS)
    closeElection(chain, ELECTION)
    assert.equal(openBatches(chain).length, 1)
    openTickets(chain)
    assert.ok(all.every((voter) => isStruckOff(chain, voter)))
    assert.equal(recordOf(chain, ELECTION).tickets?.batches, 2)
  })

  it('cannot be told from others of the batch by the registrars who named the tickets', () => {
    const chain = anExchangedElection({ voters: 24 })
    extend(chain, [aTicketStrike(chain, 'registrar 1', upTo(20))])
    extend(chain, [aTicketStrike(chain, 'registrar 2', upTo(10))])
    extend(chain, [aTicketStrike(chain, 'registrar 3', upTo(10, 10))])
    closeElection(chain, ELECTION)
    openTickets(chain)
    const { strikes } = requireElectionLists(chain.state, ELECTION)!
    const kinds = new Set(upTo(24).map((place) => toHex(copyListValueAt(strikes, place))))
    assert.equal(kinds.size, 2, 'those who are struck off, and the others')
  })

  it('is opened by the ticket for the reserve only if the first exchange was abandoned', () => {
    const reserve = { voters: 5, stated: { isReserve: true }, number: 1 }
    const abandoned = aTicketChain()
    draftExchange(abandoned, 0)
    closeElection(abandoned, exchangeUuid(ELECTION, 0))
    freezeElection(abandoned, holdExchange(abandoned, reserve))
    assert.equal(recordOf(abandoned, exchangeUuid(ELECTION, 0)).phase, 'abandoned')
    extend(abandoned, [aTicketStrike(abandoned, 'registrar 1', [4])])
    const held = aTicketChain()
    holdExchange(held, { voters: 3 })
    freezeElection(held, holdExchange(held, reserve))
    extend(held, [aTicketStrike(held, 'registrar 1', [1])])
    assertRefused(held, aTicketStrike(held, 'registrar 1', [4]), 'unknown-ticket', 'check')
  })
})

describe('a list of tickets', () => {
  const chain = anExchangedElection({ voters: 5 })
  const strike = (name: string, tickets: readonly Uint8Array[]) =>
    anAct(chain, ELECTION, name, { kind: 'ticketStrike', voters: tickets, step: 0 })

  it('is refused with tickets that are not on the roll of the exchange', () => {
    assertRefused(chain, aTicketStrike(chain, 'registrar 1', [7]), 'unknown-ticket', 'check')
    assertRefused(chain, strike('registrar 1', [credentialOf(1)]), 'unknown-ticket', 'check')
  })

  it('is refused if it is empty or out of order, and by a stranger', () => {
    const sorted = [1, 2].map(ticketOf).sort((a, b) => (a[31]! < b[31]! ? -1 : 1))
    assertRefused(chain, strike('registrar 1', []), 'strike-invalid', 'check')
    assertRefused(chain, strike('registrar 1', sorted.toReversed()), 'strike-invalid', 'check')
    assertRefused(chain, strike('registrar 1', [ticketOf(1), ticketOf(1)]), 'strike-invalid', 'check')
    assertRefused(chain, strike('validator 1', [ticketOf(1)]), 'unknown-registrar', 'check')
  })

  it('is refused if it names nobody new, so that a replay does nothing', () => {
    const [first, second, third] = ['registrar 1', 'registrar 2', 'registrar 3'].map((name) =>
      aTicketStrike(chain, name, [1]),
    ) as [ReturnType<typeof strike>, ReturnType<typeof strike>, ReturnType<typeof strike>]
    extend(chain, [first])
    assertRefused(chain, first, 'already-struck', 'check')
    extend(chain, [second])
    assertRefused(chain, third, 'already-struck', 'check')
  })

  it('comes too late after the closing in version 4, and is told what remains', () => {
    const chain = anExchangedElection({ voters: 3 }, 4)
    openElection(chain)
    closeElection(chain, ELECTION)
    const late = aTicketStrike(chain, 'registrar 1', [2])
    assertRefused(chain, late, 'too-late', 'check', /their paper ballots must not/)
  })

  it('is unknown in protocol version 2, and without an exchange', () => {
    const older = anExchangedElection({ voters: 3 }, 2)
    assertRefused(older, aTicketStrike(older, 'registrar 1', [1]), 'wrong-version', 'check')
    const plain = aTicketChain()
    aFrozenElection(plain)
    assertRefused(plain, aTicketStrike(plain, 'registrar 1', [1]), 'unknown-ticket', 'check')
  })
})

/**
 * False factors with proofs as in the specification, whose text has no factors: the second commitment is
 * chosen first, and the factor follows from the challenge.
 */
function forgedFactors(
  { fingerprint }: AnyElection,
  ciphertexts: Uint8Array,
  key: bigint,
): PartialDecryption {
  const random = seededRandom('forger')
  const publicKey = pointToHex(multiplySecret(GENERATOR, key))
  const forged = decodeRow(ticketRow(ciphertexts))!.map(({ alpha }) => {
    const [first, second] = [randomScalar(random), randomScalar(random)]
    const commitments = [multiplySecret(GENERATOR, first), multiplySecret(alpha, second)]
    const text = commitments.map(pointToHex).join(',')
    const challenge = hashToScalar(`decrypt|${fingerprint}|${publicKey}|${text}`)
    const response = modOrder(first - key * challenge)
    const factor = multiplySecret(alpha, modOrder((second - response) * inverse(challenge)))
    return { factor: encodePoint(factor), proof: { challenge, response } }
  })
  return { factors: [forged.map(({ factor }) => factor)], proofs: [forged.map(({ proof }) => proof)] }
}

/** By Fermat's little theorem. */
function inverse(value: bigint): bigint {
  let [result, base] = [1n, value]
  for (let exponent = ORDER - 2n; exponent > 0n; exponent >>= 1n) {
    if (exponent % 2n === 1n) result = modOrder(result * base)
    base = modOrder(base * base)
  }
  return result
}

describe('the trustees of an exchange', () => {
  const beginning = (): TestChain => {
    const chain = anExchangedElection({ voters: 5 })
    openElection(chain)
    nameTickets(chain, [0, 1, 2])
    closeElection(chain, ELECTION)
    return chain
  }

  it('take no turns: the second of two shuffles at the same time is made again', () => {
    const chain = beginning()
    const [one, other] = ['trustee 3', 'trustee 2'].map((name) => aTicketShuffle(chain, name))
    assertLastRefused(chain, [one!, other!], 'wrong-step')
    extend(chain, [one!])
    assertRefused(chain, aTicketShuffle(chain, 'trustee 3'), 'step-done', 'check')
    assertRefused(chain, aTicketDecryption(chain, 'trustee 1'), 'wrong-step', 'check')
    extend(chain, [aTicketShuffle(chain, 'trustee 2')])
    assertRefused(chain, aTicketShuffle(chain, 'trustee 1'), 'wrong-step', 'check')
    const [first, second] = ['trustee 1', 'trustee 2'].map((name) => aTicketDecryption(chain, name))
    assertLastRefused(chain, [first!, second!], 'wrong-step')
    extend(chain, [second!])
    extend(chain, [aTicketDecryption(chain, 'trustee 1')])
    assert.ok([0, 1, 2].every((voter) => isStruckOff(chain, voter)))
  })

  it('cannot save a voter by a factor that fits commitments which were chosen first', () => {
    const chain = beginning()
    for (const name of ['trustee 1', 'trustee 2']) extend(chain, [aTicketShuffle(chain, name)])
    const uuid = exchangeUuid(ELECTION, 0)
    const exchange = anyBeleniosOf(chain, uuid)
    const { ciphertexts } = openBatches(chain)[0]!
    const forged = forgedFactors(exchange, ciphertexts, exchangeKeyOf(chain, uuid, 'trustee 1'))
    const { record, ceremony } = requireElectionLists(chain.state, uuid)!
    const row = decodeRow(ticketRow(ciphertexts))!
    const key = computeVerificationKey(record.draft, ceremony, 1)
    const asBelenios = verifyPartialDecryption(exchange, { ciphertexts: [row] }, key, forged)
    assert.ok(asBelenios.ok, 'the proofs of the specification accept it')
    const decryption = aTicketDecryption(chain, 'trustee 1', undefined, ({ credentials }) => {
      return { decryption: encodeLongDecryption(forged), credentials }
    })
    assertRefused(chain, decryption, 'decryption-invalid', 'verify', /proof/)
  })

  it('cannot have a shuffle or decryption of another length verified', () => {
    const chain = beginning()
    assertRefused(
      chain,
      aTicketShuffle(chain, 'trustee 1', undefined, (bytes) => bytes.slice(1)),
      'malformed',
      'check',
    )
    for (const name of ['trustee 1', 'trustee 2']) extend(chain, [aTicketShuffle(chain, name)])
    const short = aTicketDecryption(chain, 'trustee 1', undefined, ({ decryption, credentials }) => ({
      decryption: decryption.slice(1),
      credentials,
    }))
    assertRefused(chain, short, 'malformed', 'check')
  })

  it('cannot open a batch in which they swapped a ciphertext, or hid a credential', () => {
    const chain = beginning()
    const flipped = (bytes: Uint8Array): Uint8Array => bytes.with(bytes.length - 1, bytes.at(-1)! ^ 1)
    const named = /trustee 1 \(trustee 1/
    const shuffle = aTicketShuffle(chain, 'trustee 1', undefined, flipped)
    assertRefused(chain, shuffle, 'shuffle-invalid', 'verify', named)
    for (const name of ['trustee 1', 'trustee 2']) extend(chain, [aTicketShuffle(chain, name)])
    const wrong = aTicketDecryption(chain, 'trustee 1', undefined, ({ decryption, credentials }) => {
      return { decryption: flipped(decryption), credentials }
    })
    assertRefused(chain, wrong, 'decryption-invalid', 'verify', named)
    extend(chain, [aTicketDecryption(chain, 'trustee 1')])
    const hiding = aTicketDecryption(chain, 'trustee 2', undefined, ({ decryption, credentials }) => {
      return { decryption, credentials: credentials.slice(1) }
    })
    assertRefused(chain, hiding, 'decryption-invalid', 'verify', /other credentials/)
  })
})
