/** The check of a batch of tickets, with one piece of its evidence wrong at a time. */
import { strict as assert } from 'node:assert'
import { toHex } from '../../../core/base/bytes.ts'
import { type CodedError, type Result, unwrap } from '../../../core/base/result.ts'
import { exchangeUuid } from '../../../core/election/exchange/exchange.ts'
import { checkTransaction } from '../../../core/ledger/kinds/check.ts'
import { requireElectionLists } from '../../../core/ledger/state/state.ts'
import {
  type BatchEvidence,
  provenCiphertexts,
  provenCredentials,
} from '../../../core/ledger/tickets/ticket-evidence.ts'
import type { Transaction, TransactionOf } from '../../../core/ledger/transactions/transaction.ts'
import {
  anAct,
  closeElection,
  extend,
  keyOf,
  recordOf,
  signed,
} from '../../support/ledger/ledger-builders.ts'
import {
  anExchangedElection,
  aTicketDecryption,
  aTicketShuffle,
  aTicketStrike,
  credentialOf,
  ELECTION,
  inHex,
  openBatches,
  openElection,
} from '../../support/ledger/ticket-builders.ts'

type List = TransactionOf<'request'>
type Shuffle = TransactionOf<'ticketShuffle'>
type Decryption = TransactionOf<'ticketDecryption'>

const signature = new Uint8Array(64)

function assertUnproven(proven: Result<unknown, CodedError>, detail: RegExp): void {
  assert.ok(!proven.ok, 'the evidence was accepted')
  assert.equal(proven.error.code, 'unproven')
  assert.match(proven.error.detail, detail)
}

describe('a batch of two tickets', () => {
  const chain = anExchangedElection({ voters: 2 })
  const { networkId } = chain
  function published(transaction: Transaction): Transaction {
    extend(chain, [transaction])
    return transaction
  }
  openElection(chain)
  const list1 = published(aTicketStrike(chain, 'registrar 1', [0, 1])) as List
  const list2 = published(aTicketStrike(chain, 'registrar 2', [0, 1])) as List
  closeElection(chain, ELECTION)
  const unshuffled = chain.state
  const shuffle1 = published(aTicketShuffle(chain, 'trustee 1')) as Shuffle
  const shuffledOnce = chain.state
  const shuffle2 = published(aTicketShuffle(chain, 'trustee 2')) as Shuffle
  const { tickets, ciphertexts, ballots: ids } = openBatches(chain)[0]!
  const decryption1 = published(aTicketDecryption(chain, 'trustee 1')) as Decryption
  const decryption2 = aTicketDecryption(chain, 'trustee 2') as Decryption
  const ballots = ids.map((id) => chain.ballots.get(toHex(id))!)
  const place = {
    networkId,
    election: recordOf(chain, ELECTION),
    exchange: requireElectionLists(chain.state, exchangeUuid(ELECTION, 0))!,
  }
  const evidence: BatchEvidence = { tickets, lists: [list1, list2], ballots, shuffles: [shuffle1, shuffle2] }
  const shuffleBy = (name: string, shuffle: Shuffle) =>
    signed(networkId, { ...shuffle, trustee: keyOf(name) }, name) as Shuffle
  const decryptionBy = (name: string) =>
    signed(networkId, { ...decryption2, trustee: keyOf(name) }, name) as Decryption

  const olderList = (uuid: string) =>
    signed(
      networkId,
      { kind: 'ticketStrike', uuid, registrar: keyOf('registrar 2'), tickets },
      'registrar 2',
    ) as TransactionOf<'ticketStrike'>

  it('is proved by lists of version 4, too', () => {
    assert.ok(provenCiphertexts(place, { ...evidence, lists: [list1, olderList(ELECTION)] }).ok)
  })

  it('is proved by its lists, ballots, shuffles and decryptions', () => {
    assert.deepEqual(unwrap(provenCiphertexts(place, evidence)), ciphertexts)
    assert.deepEqual(
      inHex(unwrap(provenCredentials(place, ciphertexts, [decryption1, decryption2]))),
      inHex([0, 1].map(credentialOf)),
    )
  })

  const FALSE: Readonly<Record<string, readonly [RegExp, Partial<BatchEvidence>]>> = {
    'no tickets': [/no tickets/, { tickets: [] }],
    'a ticket twice': [/twice/, { tickets: tickets.with(1, tickets[0]!) }],
    'an unsigned list': [/not signed by a registrar/, { lists: [list1, { ...list2, signature }] }],
    'a stranger’s list': [
      /not signed by a registrar/,
      { lists: [list1, aTicketStrike(chain, 'stranger', [0, 1]) as List] },
    ],
    'a list for another election': [
      /not signed by a registrar/,
      { lists: [list1, anAct(chain, 'Second1Bridge2', 'registrar 2', list2.request.parts[0]!.act) as List] },
    ],
    'a retraction': [
      /not signed by a registrar/,
      { lists: [list1, aTicketStrike(chain, 'registrar 2', [0, 1], true) as List] },
    ],
    'a request for another act': [
      /not signed by a registrar/,
      { lists: [list1, anAct(chain, ELECTION, 'registrar 2', { kind: 'cancel' }) as List] },
    ],
    'a list of version 4 for another election': [
      /not signed by a registrar/,
      { lists: [list1, olderList('Second1Bridge2')] },
    ],
    'one list twice': [/^1 of 2 registrars/, { lists: [list1, list1] }],
    'a list that lacks a ticket': [
      /^1 of 2 registrars/,
      { lists: [list1, aTicketStrike(chain, 'registrar 2', [0, 2]) as List] },
    ],
    'a missing ballot': [/another ticket/, { ballots: ballots.slice(0, 1) }],
    'a ballot twice': [/another ticket/, { ballots: ballots.with(1, ballots[0]!) }],
    'a ballot with another uuid': [
      /another ticket/,
      { ballots: ballots.with(1, { ...ballots[1]!, uuid: ELECTION }) },
    ],
    'a ballot with another election hash': [
      /another ticket/,
      { ballots: ballots.with(1, { ...ballots[1]!, electionHash: networkId }) },
    ],
    'a ballot with another ciphertext': [
      /not signed with its ticket/,
      { ballots: ballots.with(1, { ...ballots[1]!, answers: ballots[0]!.answers }) },
    ],
    'shuffles out of order': [/shuffle 1 is false/, { shuffles: [shuffle2, shuffle1] }],
    'an unsigned shuffle': [/shuffle 2 is false/, { shuffles: [shuffle1, { ...shuffle2, signature }] }],
    'a stranger’s shuffle': [/shuffle 1 is false/, { shuffles: [shuffleBy('stranger', shuffle1)] }],
    'two shuffles of one trustee': [
      /too few trustees have shuffled/,
      { shuffles: [shuffle1, shuffleBy('trustee 1', shuffle2)] },
    ],
  }
  for (const [what, [detail, change]] of Object.entries(FALSE))
    it(`is unproven with ${what}`, () =>
      assertUnproven(provenCiphertexts(place, { ...evidence, ...change }), detail))

  it('is unproven in an election that is no exchange, or in an exchange without a key', () => {
    const { electionKey: _, ...keyless } = place.exchange.record
    for (const record of [place.election, keyless])
      assertUnproven(
        provenCiphertexts({ ...place, exchange: { ...place.exchange, record } }, evidence),
        /the exchange is wrong/,
      )
  })

  const SECOND: Readonly<Record<string, readonly [RegExp, ...Decryption[]]>> = {
    missing: [/too few trustees have decrypted/],
    'the first again': [/too few trustees have decrypted/, decryption1],
    unsigned: [/decryption 2 is false/, { ...decryption2, signature }],
    'signed by a stranger': [/decryption 2 is false/, decryptionBy('stranger')],
    'made with another trustee’s key': [/decryption 2 is false/, decryptionBy('trustee 3')],
  }
  for (const [what, [detail, ...second]] of Object.entries(SECOND))
    it(`gives no credentials if the second decryption is ${what}`, () =>
      assertUnproven(provenCredentials(place, ciphertexts, [decryption1, ...second]), detail))

  it('takes only the next shuffle of a needed trustee, and its tickets only in the first', () => {
    for (const [state, work, expected] of [
      [unshuffled, { ...shuffle1, batch: 2 }, /^wrong-step: batch 2 of tickets is not open/],
      [unshuffled, shuffleBy('stranger', shuffle1), /^unknown-trustee/],
      [unshuffled, shuffle2, /^wrong-step/],
      [unshuffled, decryption1, /^wrong-step: .* another shuffle/],
      [unshuffled, { ...shuffle1, tickets: tickets.slice(0, 1) }, /^malformed/],
      [unshuffled, { ...shuffle1, tickets: tickets.with(1, tickets[0]!) }, /^malformed/],
      [shuffledOnce, { ...shuffle2, tickets }, /^malformed/],
      [shuffledOnce, shuffleBy('trustee 1', shuffle2), /^step-done/],
      [chain.state, { ...shuffle2, step: 2 }, /^wrong-step: .* another decryption/],
    ] as const) {
      const checked = checkTransaction(state, work, state.head.time + 1)
      assert.match(checked.ok ? 'ok' : `${checked.error.code}: ${checked.error.detail}`, expected)
    }
  })
})
