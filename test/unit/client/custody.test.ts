import assert from 'node:assert/strict'
import type { Custody } from '../../../client/api/custody.ts'
import { custodyOf } from '../../../client/custody/holders.ts'
import { custodyLines } from '../../../client/custody/lines.ts'
import { certifiedGenesis } from '../../../client/queries/offices.ts'
import { draftBody } from '../../../core/ledger/record/companion.ts'
import type { Amendment } from '../../../core/ledger/state/amendments.ts'
import { electionCeremony } from '../../../core/ledger/state/state.ts'
import type { Party } from '../../../core/ledger/types.ts'
import { aCeremonyRun } from '../../support/ledger/ceremony-builders.ts'
import { aDraftWith } from '../../support/ledger/companions.ts'
import {
  aChain,
  aDraft,
  aGenesis,
  aPreparation,
  aRoll,
  aTrustee,
  extend,
  keyOf,
  thresholdTrustees,
} from '../../support/ledger/ledger-builders.ts'

const [A, B, C, X, Y] = ['A', 'B', 'C', 'X', 'Y'].map(aTrustee) as [Party, Party, Party, Party, Party]
const GONE = aTrustee('gone')
const NEW_C = { name: 'C', publicKey: keyOf('new key of C') }
const change = { office: 'trustee', leaving: C.publicKey, joining: { ...NEW_C, addresses: [] } } as const
const amendments: readonly Amendment[] = [
  {
    measure: { kind: 'offices', changes: [change, { office: 'trustee', leaving: GONE.publicKey }], from: 10 },
    decided: 5,
    isAccepted: true,
  },
]
const offices = certifiedGenesis(aGenesis({ trustees: [A, B, C, GONE] }), { amendments, height: 20, time: 0 })

const custody = (
  mandatoryTrustees: readonly Party[],
  trustees: readonly Party[],
  trusteeThreshold: number,
): Custody =>
  custodyOf({ record: { draft: aDraft({ mandatoryTrustees, trustees, trusteeThreshold }) } }, offices)
const aloneIn = ({ alone }: Custody): readonly string[] => alone.map(({ name }) => name)

describe('the custody of a key', () => {
  it('tells present, former and outside trustees apart by their keys', () => {
    const { members } = custody([], [A, C, GONE, { ...X, name: 'B' }], 2)
    assert.deepEqual(
      members.map(({ standing }) => standing),
      ['network', 'network', 'former', 'outside'],
    )
  })

  it('names each trustee that can decrypt alone', () => {
    assert.deepEqual(aloneIn(custody([A], [], 0)), ['A'])
    assert.deepEqual(aloneIn(custody([], [A, B], 1)), ['A', 'B'])
    assert.deepEqual(aloneIn(custody([A], [B, X], 1)), [])
  })

  it('counts the old and the new key of an institution as one holder', () => {
    assert.deepEqual(aloneIn(custody([], [A, C, NEW_C], 2)), ['C'])
  })

  it('says that outside trustees suffice only if no trustee of the network is needed', () => {
    assert.equal(custody([], [A, B, X, Y], 2).outsideSuffice, true)
    assert.equal(custody([], [A, B, X, Y], 3).outsideSuffice, false)
    assert.equal(custody([A], [X, Y], 2).outsideSuffice, false)
    assert.equal(custody([X], [A, B], 1).outsideSuffice, false)
  })

  it('names the printer of return codes, and the trustees that can compute them without the mandatory ones', () => {
    const parties = { mandatoryTrustees: [X], trustees: [A, B, NEW_C], trusteeThreshold: 2 }
    const draft = aDraftWith({ provisions: { oneBallot: true, returnCodes: true } }, parties)
    const { facts } = custodyLines(custodyOf({ record: draftBody(draft, keyOf('administrator 1')) }, offices))
    assert.match(facts.join(' '), /against registrar 1, who prints them, or against 2 of .*: A, B, C\./)
    assert.doesNotMatch(custodyLines(custody([X], [A, B], 2)).facts.join(' '), /check numbers/)
  })

  it('puts a threshold into words', () => {
    const { dangers, facts } = custodyLines(custody([X], [A, B, NEW_C], 2))
    assert.deepEqual(dangers, [])
    assert.equal(
      facts[0],
      'To decrypt, it takes outside trustee “X”, and any 2 of these 3 trustees: A, B, C.',
    )
  })
})

describe('a network that began with one validator', () => {
  const genesis = { ...aGenesis(), validators: [{ ...A, addresses: [] }] }
  const joins = (party: Party, from: number, isAccepted = true): Amendment => ({
    measure: {
      kind: 'offices',
      changes: [{ office: 'validator', joining: { ...party, addresses: [] } }],
      from,
    },
    decided: 1,
    isAccepted,
  })
  const at = (height: number, ...amendments: readonly Amendment[]): typeof offices =>
    certifiedGenesis(genesis, { amendments, height, time: 0 })

  it('is alone until a second validator has taken its seat', () => {
    assert.deepEqual(at(9, joins(B, 10)).lone, { name: 'A' })
    assert.deepEqual(at(10, joins(B, 10, false)).lone, { name: 'A' })
    assert.deepEqual(at(30, joins(B, 10), joins(C, 20)).lone, { name: 'A', endHeight: 10 })
    assert.equal(offices.lone, undefined)
  })

  it('keeps the warning for elections that had opened by then, whatever their trustees', () => {
    const later = { ...at(30, joins(B, 10)), lone: { name: 'A', endHeight: 10, endTime: 5000 } }
    const warns = (opensAt: number, course = {}): boolean => {
      const { dangers } = custodyLines(custodyOf({ record: { draft: aDraft({ opensAt }), course } }, later))
      return dangers.some((line) => line.startsWith('One institution alone'))
    }
    assert.deepEqual([warns(5000), warns(5001)], [true, false])
    assert.deepEqual([warns(9000, { openedAt: 1 }), warns(1, { awaitsOpening: true })], [true, false])
  })
})

describe('the custody of a key whose ceremony has left trustees out', () => {
  it('says that these trustees could decrypt the exchange of the election', () => {
    const trustees = [1, 2, 3, 4].map((n) => aTrustee(`trustee ${n}`))
    const chain = aChain(aGenesis({ trustees }))
    extend(chain, [])
    const opensAt = chain.state.head.time + 1_200_000
    const draft = aDraft({ ...thresholdTrustees(7, 3), opensAt, closesAt: opensAt + 100_000 })
    extend(chain, [aPreparation(chain.networkId, draft, aRoll(1)).draft])
    extend(chain, aCeremonyRun(chain.networkId, draft).certificates.slice(0, 4))
    while (electionCeremony(chain.state, draft.uuid)!.attempt === 1)
      extend(chain, [], chain.state.head.time + 3900)

    const offices = certifiedGenesis(aGenesis({ trustees }), { amendments: [], height: 1, time: 0 })
    const ceremony = electionCeremony(chain.state, draft.uuid)
    const custody = custodyOf({ record: { draft }, ceremony }, offices)

    assert.equal(custody.members.length, 4)
    const { dangers, facts } = custodyLines(custody)
    assert.match(dangers.join(' '), /The outside trustees can decrypt without any others/)
    assert.match(facts.join(' '), /left out .*: outside trustee “trustee 5”/)
  })
})
