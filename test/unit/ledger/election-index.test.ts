import assert from 'node:assert/strict'
import { subjectOf, subjectsOf } from '../../../core/ledger/blocks/election-index.ts'
import {
  aBallot,
  aChain,
  aDraft,
  anOpenElection,
  aPreparation,
  aRequestFor,
  aRequestSignature,
  aRoll,
  beleniosOf,
  cast,
} from '../../support/ledger/ledger-builders.ts'

describe('the subjects of a block', () => {
  it('are the elections that its transactions act on, each once', () => {
    const { networkId } = aChain()
    const [one, other] = [aDraft(), aDraft({ uuid: 'ABCDEFGHIJKLMN' })]
    const first = aPreparation(networkId, one, aRoll(2))
    const second = aPreparation(networkId, other, aRoll(2))
    const block = [...first.keys, second.draft, ...first.chunks, ...first.signatures]
    assert.deepEqual(subjectsOf(block), [subjectOf(one.uuid), subjectOf(other.uuid)])
  })

  it('are all elections that a request names', () => {
    const chain = aChain()
    const uuids = ['ABCDEFGHIJKLMN', 'BCDEFGHIJKLMNP']
    const parts = uuids.map((uuid) => ({ uuid, act: { kind: 'cancel' } as const }))
    const signature = aRequestSignature(chain, 'registrar 1', aRequestFor(chain, 'registrar 1', parts))
    assert.deepEqual(subjectsOf([signature]), uuids.map(subjectOf))
  })

  it('are not those that only ballots are for', () => {
    const chain = aChain()
    const election = beleniosOf(chain, anOpenElection(chain))
    assert.deepEqual(subjectsOf([cast(aBallot(election, 0))]), [])
  })
})
