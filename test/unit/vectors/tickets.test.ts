/**
 * The bytes with which voters are struck off by their tickets, pinned like those of `ledger.test.ts`. After
 * an intended change, write them again with `PSEPHOS_WRITE_VECTORS=1 npx mocha test/unit/vectors/tickets.test.ts`
 * and read the diff.
 */
import { strict as assert } from 'node:assert'
import { readFileSync, writeFileSync } from 'node:fs'
import { concatAll, fromHex, toHex } from '../../../core/base/bytes.ts'
import { encodePoint, GENERATOR } from '../../../core/crypto/group.ts'
import { sha256 } from '../../../core/crypto/hash.ts'
import { multiplySecret } from '../../../core/crypto/secrets.ts'
import { exchangeQuestion, exchangeUuid } from '../../../core/election/exchange/exchange.ts'
import { createAnyElection } from '../../../core/election/formats/election-json.ts'
import type { AnyElection } from '../../../core/election/question-types.ts'
import { computeElectionRecordRoot, encodeRecord } from '../../../core/ledger/record/record.ts'
import { encodeNamedTicket } from '../../../core/ledger/state/ticket-book.ts'
import {
  createTicketDecryption,
  createTicketShuffle,
  verifyTicketDecryption,
  verifyTicketShuffle,
} from '../../../core/ledger/tickets/ticket-proofs.ts'
import type { Transaction } from '../../../core/ledger/transactions/transaction.ts'
import {
  encodeTransaction,
  encodeTransactionForSigning,
  transactionId,
  type UnsignedTransaction,
} from '../../../core/ledger/transactions/transaction-ssz.ts'
import type { Tickets } from '../../../core/ledger/types.ts'
import {
  aChain,
  aDraft,
  aGenesis,
  aPreparation,
  aRoll,
  extend,
  recordOf,
  seededRandom,
} from '../../support/ledger/ledger-builders.ts'
import { ELECTION, ticketOf } from '../../support/ledger/ticket-builders.ts'

const FILE = new URL('../../vectors/ledger/tickets.json', import.meta.url)
type Vectors = Readonly<Record<string, string>>

const KEY = 77n
const uuid = exchangeUuid(ELECTION, 0)
const stated = { election: ELECTION, weight: 1n, group: 0, groups: 1, isReserve: false }
const EXCHANGE: AnyElection = createAnyElection({
  name: 'Exchange',
  description: 'For the bridge.',
  uuid,
  questions: [exchangeQuestion(stated)],
  publicKey: multiplySecret(GENERATOR, KEY),
})
const CIPHERTEXTS = concatAll(
  [3n, 5n, 7n, 11n].map((secret) => encodePoint(multiplySecret(GENERATOR, secret))),
)

function bytesOf(body: UnsignedTransaction): Vectors {
  const transaction = { ...body, signature: new Uint8Array(64).fill(1) } as Transaction
  return {
    [`${body.kind} encoded`]: toHex(encodeTransaction(transaction)),
    [`${body.kind} id`]: toHex(transactionId(transaction)),
    [`${body.kind} signed bytes`]: toHex(encodeTransactionForSigning(sha256('network'), body)),
  }
}

function computed(): Vectors {
  const chain = aChain(aGenesis({ protocolVersion: 1 }))
  extend(chain, [aPreparation(chain.networkId, aDraft(), aRoll(2)).draft])
  const [registrar, trustee] = ['registrar', 'trustee'].map((name) => sha256(name)) as [
    Uint8Array,
    Uint8Array,
  ]
  const work = { uuid: ELECTION, trustee, batch: 258, step: 772 }
  const tickets = [ticketOf(0), ticketOf(1)]
  const batch = {
    number: 3,
    exchange: 1,
    tickets,
    ballots: tickets.map((ticket) => sha256(ticket)),
    lists: [sha256('list')],
    strikers: 5,
    ciphertexts: CIPHERTEXTS,
    shuffles: [{ owner: 2, transaction: sha256('shuffle') }],
    decryptions: [{ owner: 1, factors: CIPHERTEXTS.slice(0, 64) }],
  }
  const counts = { named: 9, waiting: 2, absent: 1, opened: 4, batches: 3 }
  const field: Tickets = { entriesRoot: sha256('entries'), lists: [1, 0, 2], ...counts, open: [batch] }
  const record = { ...recordOf(chain, ELECTION), tickets: field }
  const by = [{ registrar: 2, list: sha256('list') }]
  return {
    ...bytesOf({ kind: 'ticketStrike', uuid: ELECTION, registrar, tickets }),
    ...bytesOf({ kind: 'ticketShuffle', ...work, tickets, shuffle: Uint8Array.of(1, 2, 3) }),
    ...bytesOf({ kind: 'ticketDecryption', ...work, decryption: Uint8Array.of(4, 5), credentials: tickets }),
    'named ticket': toHex(encodeNamedTicket({ ticket: tickets[0]!, exchange: 1, standing: 'waiting', by })),
    'record with tickets': toHex(encodeRecord(record)),
    'record root with tickets': toHex(computeElectionRecordRoot(record)),
  }
}

/** What trustees publish holds random numbers, so it is an input. */
function freshInputs(): { readonly shuffle: string; readonly decryption: string } {
  const random = seededRandom('vectors of tickets')
  return {
    shuffle: toHex(createTicketShuffle(EXCHANGE, CIPHERTEXTS, random)),
    decryption: toHex(createTicketDecryption(EXCHANGE, CIPHERTEXTS, KEY, random)),
  }
}

describe('the bytes of tickets', () => {
  if (process.env.PSEPHOS_WRITE_VECTORS === '1')
    writeFileSync(FILE, `${JSON.stringify({ inputs: freshInputs(), bytes: computed() }, null, 2)}\n`)
  const { inputs, bytes: pinned } = JSON.parse(readFileSync(FILE, 'utf8')) as {
    readonly inputs: ReturnType<typeof freshInputs>
    readonly bytes: Vectors
  }
  const vectors = computed()

  it('are all pinned, and nothing else is', () => {
    assert.deepEqual(Object.keys(vectors), Object.keys(pinned))
  })
  for (const [name, bytes] of Object.entries(pinned))
    it(`are those pinned: ${name}`, () => {
      assert.equal(vectors[name], bytes)
    })

  it('of proofs still verify, and those of other ciphertexts do not', () => {
    const [shuffle, decryption] = [inputs.shuffle, inputs.decryption].map((hex) => fromHex(hex)!) as [
      Uint8Array,
      Uint8Array,
    ]
    const others = concatAll([CIPHERTEXTS.slice(64), CIPHERTEXTS.slice(0, 64)])
    const verdicts = [CIPHERTEXTS, others].map((ciphertexts) => [
      verifyTicketShuffle(EXCHANGE, ciphertexts, shuffle).ok,
      verifyTicketDecryption(EXCHANGE, EXCHANGE.publicKey, ciphertexts, decryption).ok,
    ])
    assert.deepEqual(verdicts, [
      [true, true],
      [false, false],
    ])
  })
})
