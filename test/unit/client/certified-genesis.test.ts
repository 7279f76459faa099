import { strict as assert } from 'node:assert'
import type { ClientOptions } from '../../../client/light/options.ts'
import { certifiedGenesis } from '../../../client/queries/offices.ts'
import { toAct } from '../../../client/records/acts.ts'
import { sha256 } from '../../../core/crypto/hash.ts'
import type { Amendment } from '../../../core/ledger/state/amendments.ts'
import type { OfficeChange } from '../../../core/ledger/state/measure.ts'
import type { TransactionOf } from '../../../core/ledger/transactions/transaction.ts'
import type { GenesisValidator } from '../../../core/ledger/types.ts'
import { aHub, aPeer, aSleepClock, viewOf } from '../../support/client/certified-peers.ts'
import { createClient } from '../../support/client/client.ts'
import { aChange, aMotionFor, anAcceptance } from '../../support/ledger/governance-builders.ts'
import {
  aChain,
  aDraft,
  aGenesis,
  extend,
  keyOf,
  seededRandom,
  signed,
} from '../../support/ledger/ledger-builders.ts'

const decided = (from: number, change: OfficeChange, isAccepted = true): Amendment => ({
  measure: { kind: 'offices', changes: [change], from },
  decided: from - 5,
  isAccepted,
})
const named = (name: string, owner: string): GenesisValidator => ({
  name,
  publicKey: keyOf(owner),
  addresses: [],
})

describe('the genesis file as amended', () => {
  const amendments = [
    decided(10, { office: 'registrar', joining: named('Court', 'court') }),
    decided(20, aChange('registrar', { leaving: 'court' })),
    decided(30, { office: 'registrar', joining: named('High court', 'court') }),
    decided(40, aChange('validator', { joining: 'validator 3' }), false),
  ]
  const genesis = certifiedGenesis(aGenesis(), { amendments, height: 24, time: 0 })
  const nameAt = (height?: number): string | undefined => genesis.nameOf('registrar', keyOf('court'), height)

  it('names whoever held an office at a height, or held it last before', () => {
    assert.deepEqual([9, 10, 25, 30].map(nameAt), [undefined, 'Court', 'Court', 'High court'])
    assert.equal(nameAt(), 'Court')
    assert.equal(genesis.nameOf('registrar', keyOf('registrar 1'), 1), 'registrar 1')
    assert.equal(genesis.nameOf('validator', keyOf('validator 3'), 99), undefined)
  })

  it('says who holds office at the next height, and at any other', () => {
    const count = ({ registrars }: typeof genesis.next): number => registrars.length
    assert.deepEqual(
      [9, 10, 20, 30].map((height) => count(genesis.at(height))),
      [3, 4, 3, 4],
    )
    assert.equal(count(genesis.next), 3)
  })

  it('gives an act of the past the name that its author had then', () => {
    const { networkId } = aChain()
    const act = (height: number): string | undefined => {
      const unsigned = {
        kind: 'rollSignature',
        uuid: 'x',
        registrar: keyOf('court'),
        rollHash: sha256(''),
      } as const
      const transaction = signed(networkId, unsigned, 'court') as TransactionOf<'rollSignature'>
      return toAct(transaction, '', height, { genesis, draft: aDraft() }).by?.name
    }
    assert.deepEqual([12, 35].map(act), ['Court', 'High court'])
  })
})

describe('a client', () => {
  it('T27 hands its ballots to validators that joined later, too, where those it knows are few', async () => {
    const chain = aChain(aGenesis({ validators: 1, noticeBlocks: 2 }))
    const { hub, transport } = await aHub()
    const founder = await aPeer(hub, 'founder', () => viewOf(chain))
    const newcomer = await aPeer(hub, 'newcomer/p2p/1', () => viewOf(chain))
    const { joining } = aChange('validator', { joining: 'validator 2' })
    const change = { office: 'validator', joining: { ...joining!, addresses: [newcomer.address] } } as const
    extend(chain, [aMotionFor(chain, 'validator 1', { kind: 'offices', changes: [change], from: 5 })])
    extend(chain, [anAcceptance(chain, 'validator 2', 1)])
    while (chain.state.head.height < 5) extend(chain, [])
    const trust = { genesis: chain.genesis, networkId: chain.networkId }
    const others = { transport, random: seededRandom('client'), ...aSleepClock() }
    const takers = async (options: Pick<ClientOptions, 'canDial'>): Promise<readonly string[]> => {
      const client = createClient({ trust, peers: [founder.address], ...options }, others)
      const motion = aMotionFor(chain, 'validator 2', { kind: 'upgrade', version: 2, from: 90 })
      return (await client.submit([motion])).map(({ peer }) => peer)
    }
    assert.deepEqual(await takers({}), ['founder'])
    assert.deepEqual(await takers({ canDial: () => true }), ['founder', 'newcomer/p2p/1'])
    assert.deepEqual(await takers({ canDial: () => false }), ['founder'])
  })
})
