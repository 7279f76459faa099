import assert from 'node:assert/strict'
import { custodyLines } from '../../../client/custody/index.ts'
import { certifiedGenesis, custodyOf } from '../../../client/index.ts'
import { electionCeremony } from '../../../core/ledger/index.ts'
import { aCeremonyRun } from '../../support/ledger/ceremony-builders.ts'
import * as L from '../../support/ledger/ledger-builders.ts'
import { aNewestChain } from '../../support/ledger/newest-chain.ts'

describe('an administrator whose own trustees stay out of the key of the election', () => {
  it('does not hide that they could decrypt its exchange', () => {
    const trustees = [1, 2, 3, 4].map((n) => L.aTrustee(`trustee ${n}`))
    const chain = aNewestChain({ trustees })
    L.extend(chain, [])
    const opensAt = chain.state.head.time + 1_200_000
    const draft = L.aDraft({ ...L.thresholdTrustees(7, 3), opensAt, closesAt: opensAt + 100_000 })
    L.extend(chain, [L.aPreparation(chain.networkId, draft, L.aRoll(1)).draft])
    L.extend(chain, aCeremonyRun(chain.networkId, draft).certificates.slice(0, 4))
    while (electionCeremony(chain.state, draft.uuid)!.attempt === 1)
      L.extend(chain, [], chain.state.head.time + 3900)

    const offices = certifiedGenesis(L.aGenesis({ trustees }), { amendments: [], height: 1, time: 0 })
    const ceremony = electionCeremony(chain.state, draft.uuid)
    const custody = custodyOf({ record: { draft }, ceremony }, offices)

    assert.equal(custody.members.length, 4)
    const { dangers, facts } = custodyLines(custody)
    assert.match(dangers.join(' '), /The outside trustees can decrypt without any others/)
    assert.match(facts.join(' '), /left out .*: outside trustee “trustee 5”/)
  })
})
