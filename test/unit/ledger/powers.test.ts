/**
 * What nobody can do, whoever they are in the network: act for others, or see how a vote goes before its
 * tally.
 */
import { strict as assert } from 'node:assert'
import { sign } from '../../../core/crypto/signatures.ts'
import { proveElection, proveSummary } from '../../../core/ledger/proofs/queries.ts'
import { encodeRecord } from '../../../core/ledger/record/record.ts'
import { electionCeremony } from '../../../core/ledger/state/state.ts'
import type { Transaction, TransactionKind } from '../../../core/ledger/transactions/transaction.ts'
import {
  encodeTransactionForSigning,
  type Unsigned,
} from '../../../core/ledger/transactions/transaction-ssz.ts'
import {
  aBallot,
  aChain,
  aDecryption,
  aDraft,
  aGenesis,
  anOpenElection,
  aPreparation,
  aRoll,
  beleniosOf,
  cast,
  closeElection,
  extend,
  inputsOf,
  keyOf,
  privateKeyOf,
  recordOf,
  signed,
  type TestChain,
} from '../../support/ledger/ledger-builders.ts'
import { buildBlock } from '../../support/ledger/plain-transactions.ts'

const PARTIES = ['administrator 1', 'registrar 1', 'validator 1', 'validator 3', 'trustee 1', 'nobody']

/** Names of those who sign such transactions in the election of {@link aDraft}. */
const RIGHTFUL: Readonly<Partial<Record<TransactionKind, readonly string[]>>> = {
  draft: ['administrator 1'],
  rollChunk: ['registrar 1'],
  rollSignature: ['registrar 1'],
  ceremonyCommitment: ['validator 1'],
  trusteeKey: ['validator 1'],
  partialDecryption: ['validator 1'],
}

/** The act in another party's own name. */
function inNameOf(chain: TestChain, transaction: Transaction, name: string): Transaction {
  const body = { ...transaction } as Record<string, unknown>
  for (const role of ['administrator', 'registrar', 'trustee']) if (role in body) body[role] = keyOf(name)
  return signed(chain.networkId, body as unknown as Unsigned<Transaction>, name)
}

/** The act in its author's name under another party's signature. */
function signedBy(chain: TestChain, transaction: Transaction, name: string): Transaction {
  assert.ok('signature' in transaction)
  const bytes = encodeTransactionForSigning(chain.networkId, transaction)
  return { ...transaction, signature: sign(bytes, privateKeyOf(name)) }
}

function refusalOf(chain: TestChain, transaction: Transaction): string | undefined {
  const built = buildBlock(
    chain.state,
    [transaction],
    chain.state.head.time + 1,
    inputsOf(chain, [transaction]),
  )
  return built.rejected[0]?.rejection.code
}

describe('T33 an act', () => {
  const chain = aChain(aGenesis({ validators: 4 }))
  const { draft, keys, chunks, signatures } = aPreparation(chain.networkId, aDraft(), aRoll(3))
  const stages: readonly (readonly [Transaction, () => void])[] = [
    [draft, () => extend(chain, [draft])],
    [chunks[0]!, () => extend(chain, chunks)],
    [signatures[0]!, () => extend(chain, signatures)],
    [keys.find(({ kind }) => kind === 'ceremonyCommitment')!, () => extend(chain, keys.slice(0, 2))],
    [keys.find(({ kind }) => kind === 'trusteeKey')!, () => extend(chain, keys.slice(2))],
  ]

  /** Every party of the network tries, in its own name and in the name of whoever may. */
  const expectRefused = (transaction: Transaction): void => {
    const { kind } = transaction
    assert.equal(refusalOf(chain, transaction), undefined, `${kind} by whoever may`)
    for (const name of PARTIES.filter((party) => !RIGHTFUL[kind]!.includes(party))) {
      const inOwn = refusalOf(chain, inNameOf(chain, transaction, name))
      assert.match(
        String(inOwn),
        /^unknown-|^ceremony-invalid$|^bad-signature$|^key-invalid$/,
        `${kind} by ${name}`,
      )
      const inAnothers = refusalOf(chain, signedBy(chain, transaction, name))
      assert.equal(inAnothers, 'bad-signature', `${kind} signed by ${name}`)
    }
  }

  it('T33 is refused of everybody but the party whose act it is, validators and administrators included', () => {
    for (const [transaction, goOn] of stages) {
      expectRefused(transaction)
      goOn()
    }
    const { uuid } = aDraft()
    extend(chain, [], recordOf(chain, uuid).draft.opensAt)
    extend(chain, [cast(aBallot(beleniosOf(chain, uuid), 0))])
    closeElection(chain, uuid)
    expectRefused(aDecryption(chain, uuid, 'validator 1'))
  })
})

describe('T36 what a network tells of an open election', () => {
  const told = (choice: readonly number[]): TestChain => {
    const chain = aChain()
    const uuid = anOpenElection(chain)
    for (const voter of [0, 1]) extend(chain, [cast(aBallot(beleniosOf(chain, uuid), voter, [choice]))])
    return chain
  }
  const [yes, no] = [told([1, 0]), told([0, 1])]
  const { uuid } = aDraft()

  it('T36 has no result and no decryption, and differs between other choices in hashes and ciphertexts only', () => {
    const [one, other] = [recordOf(yes, uuid), recordOf(no, uuid)]
    const hidden = ['board', 'ballotsRoot', 'idsRoot', 'countingRoot', 'tally'] as const
    for (const name of hidden) assert.notDeepEqual(one[name], other[name], name)
    const { board: _a, ballotsRoot: _b, idsRoot: _c, countingRoot: _d, tally: _e, ...rest } = one
    assert.deepEqual({ ...other, ...rest }, other)
    assert.deepEqual([rest.result, rest.decryptions], [undefined, []])
  })

  it('T36 has the same length, whatever was voted', () => {
    const lengths = [yes, no].map(({ state }) => [
      encodeRecord(recordOf({ ...yes, state }, uuid)).length,
      JSON.stringify(proveSummary(state, uuid).outline?.values.map(({ length }) => length)),
      proveElection(state, uuid).ceremony?.length,
    ])
    assert.deepEqual(lengths[0], lengths[1])
    assert.ok(electionCeremony(yes.state, uuid))
  })
})
