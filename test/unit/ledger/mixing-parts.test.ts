/** Shuffles and decryptions that need several parts. The record is given the number of ballots. */
import { strict as assert } from 'node:assert'
import { toHex } from '../../../core/base/bytes.ts'
import { sha256 } from '../../../core/crypto/hash.ts'
import { checkTransaction } from '../../../core/ledger/kinds/check.ts'
import { extendPartsHash } from '../../../core/ledger/mixing/mixing.ts'
import { splitMixing, splitProvedDecryption } from '../../../core/ledger/mixing/mixing-work.ts'
import { withElectionRecordFields } from '../../../core/ledger/state/election-state.ts'
import { encodeMixingPartDbKey } from '../../../core/ledger/state/image.ts'
import { requireElectionLists, withElection } from '../../../core/ledger/state/state.ts'
import type { Transaction } from '../../../core/ledger/transactions/transaction.ts'
import {
  aChain,
  anOpenElection,
  cast,
  closeElection,
  extend,
  keyOf,
  recordOf,
  signed,
  type TestChain,
} from '../../support/ledger/ledger-builders.ts'
import {
  ALL_TYPES,
  aLongDecryption,
  anAnyBallot,
  aShuffle,
  signer,
} from '../../support/ledger/mixing-builders.ts'

const [ONE, TWO] = ['validator 1', 'validator 2'] as const

function codeOf({ state }: TestChain, part: Transaction): string {
  const checked = checkTransaction(state, part, state.head.time + 1)
  return checked.ok ? 'ok' : checked.error.code
}

describe('the parts of a trustee’s work', () => {
  const closed = aChain()
  const uuid = anOpenElection(closed, { draft: { questions: ALL_TYPES } })
  extend(closed, [cast(anAnyBallot(closed, uuid, 0))])
  closeElection(closed, uuid)

  /** Turn 0 is the time for decryptions. */
  function atTurn(turn: number, voted: number): TestChain {
    const election = requireElectionLists(closed.state, uuid)!
    const sized = withElectionRecordFields(election, { voted, mixing: { ...election.record.mixing!, turn } })
    return { ...closed, state: withElection(closed.state, sized), image: new Map(), blocks: [] }
  }

  it('come in order, and are stored until the last one has arrived', () => {
    const chain = atTurn(1, 2200)
    const whole = new Uint8Array(32 * (9 + 7 * 2200)).fill(255)
    const bodies = splitMixing(uuid, keyOf(ONE), whole)
    const parts = bodies.map(signer(chain, uuid, ONE))
    let digest: Uint8Array | undefined
    for (const { index, content, hash } of bodies) {
      assert.deepEqual(
        parts.map((part) => codeOf(chain, part)),
        ['wrong-step', 'wrong-step', 'wrong-step'].with(index, 'ok'),
      )
      extend(chain, [parts[index]!])
      digest = extendPartsHash(digest, content)
      assert.deepEqual(
        recordOf(chain, uuid).mixing!.publications,
        index < 2 ? [{ owner: 1, hash, parts: index + 1, digest }] : [],
      )
      assert.deepEqual(
        [0, 1, 2].filter((part) => chain.image.has(toHex(encodeMixingPartDbKey(0, 1, part)))),
        [[0], [0, 1], []][index],
      )
    }
    assert.deepEqual(recordOf(chain, uuid).mixing!.faults, [{ owner: 1, kind: 'false-shuffle', times: 1 }])
  })

  it('of decryptions come side by side, with the proof of factors in the last part alone', () => {
    const chain = atTurn(0, 2553)
    const factorProof = new Uint8Array(64)
    const publications = [TWO, ONE].map((name) => {
      const sign = signer({ ...chain }, uuid, name)
      const [first, last] = splitProvedDecryption(uuid, keyOf(name), new Uint8Array(96 * (8 + 2553) + 64))
      assert.ok(first && last)
      const { factorProof: _, ...unproved } = last
      assert.equal(codeOf(chain, sign({ ...first, factorProof })), 'decryption-invalid')
      extend(chain, [sign(first)])
      assert.deepEqual(
        [last, unproved, { ...last, content: last.content.slice(1) }, { ...last, hash: sha256('other') }].map(
          (part) => codeOf(chain, sign(part)),
        ),
        ['ok', 'decryption-invalid', 'wrong-step', 'wrong-step'],
      )
      return {
        owner: name === ONE ? 1 : 2,
        hash: first.hash,
        parts: 1,
        digest: extendPartsHash(undefined, first.content),
      }
    })
    assert.deepEqual(recordOf(chain, uuid).mixing!.publications, publications.toReversed())
  })

  for (const [turn, create, kind] of [
    [1, aShuffle, 'false-shuffle'],
    [0, aLongDecryption, 'false-decryption'],
  ] as const)
    it(`give the fault ${kind} if they do not have the promised hash`, () => {
      const [part] = create(closed, uuid, ONE)
      assert.ok(part?.kind === 'mixingPart')
      const faults = [part.hash, sha256('other')].map((hash) => {
        const chain = atTurn(turn, 1)
        extend(chain, [signed(chain.networkId, { ...part, hash }, ONE)])
        return recordOf(chain, uuid).mixing!.faults
      })
      assert.deepEqual(faults, [[], [{ owner: 1, kind, times: 1 }]])
    })
})
