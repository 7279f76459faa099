/** A peer shows a true head, but no way to it from the genesis. */
import { strict as assert } from 'node:assert'
import { createReader } from '../../../client/connect.ts'
import { prepareBallot } from '../../../client/voting/prepare.ts'
import { toHex } from '../../../core/base/index.ts'
import { validatorsAt } from '../../../core/ledger/index.ts'
import { aHub, aPeer, certify, viewOf } from '../../support/client/certified-peers.ts'
import { aChange, aMotionFor, anAcceptance, anApproval } from '../../support/ledger/governance-builders.ts'
import { aDraft, aPreparation, extend, recordOf } from '../../support/ledger/ledger-builders.ts'
import { aNewestChain } from '../../support/ledger/newest-chain.ts'
import { CREDENTIALS, publicOf, VOTERS_UUID, YES } from '../../support/ledger/voters-election.ts'

describe('a peer that withholds the way to its head', () => {
  it('fails a challenge, but not the preparation of the ballot', async () => {
    const chain = aNewestChain({ validators: 4, noticeBlocks: 3 })
    const names = [1, 2, 3, 4].map((n) => `validator ${n}`)
    const middles = [0, 1].map((seat) => {
      const decided = chain.state.head.height + 1,
        joining = `new key ${seat}`
      const motion = aMotionFor(chain, names[0]!, {
        kind: 'offices',
        from: decided + 4,
        changes: [aChange('validator', { leaving: names[seat]!, joining })],
      })
      extend(chain, [motion, ...names.slice(1, 3).map((name) => anApproval(chain, name, motion))])
      extend(chain, [anAcceptance(chain, joining, decided)])
      for (let i = 0; i < 5; i++) extend(chain, [])
      names[seat] = joining
      const { header } = chain.blocks.at(-1)!
      return {
        height: header.height,
        block: {
          ...certify(chain, header),
          validators: validatorsAt(chain.state, header.height),
          nextValidators: [],
        },
      }
    })
    const roll = CREDENTIALS.map((c) => ({ credential: publicOf(c), weight: 1n })).sort((a, b) =>
      toHex(a.credential) < toHex(b.credential) ? -1 : 1,
    )
    const p = aPreparation(chain.networkId, aDraft(), roll)
    extend(chain, [p.draft])
    extend(chain, [...p.keys, ...p.chunks, ...p.signatures])
    extend(chain, [], recordOf(chain, VOTERS_UUID).draft.opensAt)
    const view = viewOf(chain)
    const { hub, transport } = await aHub()
    let isWithholding = false
    const { address } = await aPeer(hub, 'cheat', () => view, {
      light: (all, { from }) => {
        const next = middles.find(({ height }) => height > from)
        return isWithholding && from === 0 ? [] : [...(next === undefined ? [] : [next.block]), all.at(-1)!]
      },
    })
    const reader = createReader(
      { trust: chain, peers: [address] },
      { transport, timeOfDay: () => chain.state.head.time },
    )
    const verifiedWay = reader.light.verifiedWay.bind(reader.light)
    reader.light.verifiedWay = (head) => {
      isWithholding = true
      return verifiedWay(head)
    }
    const prepared = await prepareBallot(reader, VOTERS_UUID, CREDENTIALS[0]!, YES)
    assert.throws(() => prepared.challenge(), { name: 'PsephosError' })
  })
})
