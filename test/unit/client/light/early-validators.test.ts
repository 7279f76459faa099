/**
 * Shows a limit of the threat model: without a checkpoint, a founder that began alone can sign a second
 * chain.
 */
import { strict as assert } from 'node:assert'
import { HeaderClient } from '../../../../client/light/light-client.ts'
import { aLightChain, aSignedHeader, type LightChain, validatorNames } from '../../../support/light/chain.ts'
import {
  aLightTransport,
  honest,
  honestResponse,
  type LightPeer,
  sending,
} from '../../../support/light/peers.ts'

const FOUR = validatorNames(4)
const LENGTH = 60

/**
 * Shows the true blocks below height 50, and then a head that only `cheat` and its invented keys have signed.
 */
function forger(chain: LightChain, cheat: string): LightPeer {
  const names = [cheat, ...validatorNames(3, 1000)]
  const sets = [
    { from: 1, names: chain.validators(1) },
    { from: 50, names },
  ]
  const own = aLightChain({ length: LENGTH, sets, forkOf: { chain, height: 50 } })
  const head = aSignedHeader(own.header(LENGTH), names, names)
  // Lead the client to a true block of the last set in which one signature is more than a third.
  const isFounder = chain.validators(1).includes(cheat)
  const lastOfTwo = chain
    .ends(1, LENGTH)
    .find((height) => !isFounder && chain.validators(height + 1).length === 2)
  return sending((request) =>
    request.to === 0 || request.to === LENGTH
      ? [...(lastOfTwo !== undefined && request.from < lastOfTwo ? [chain.light(lastOfTwo)] : []), head]
      : honestResponse(chain, request),
  )
}

async function outcome(
  { trust }: Pick<LightChain, 'trust'>,
  peers: Readonly<Record<string, LightPeer>>,
): Promise<string> {
  const { transport } = aLightTransport(peers)
  const followed = await new HeaderClient({ trust, peers: Object.keys(peers) }, { transport }).sync()
  return followed.ok ? 'believed' : followed.error.code
}

describe('the key of one of four validators', () => {
  const sets = [1, 2, 3, 4].map((count) => ({ from: 10 * count - 9, names: FOUR.slice(0, count) }))

  it('can deceive or stop a client without a checkpoint if it once was the only one', async () => {
    const chain = aLightChain({ length: LENGTH, sets })
    const cheat = forger(chain, FOUR[0]!)
    assert.equal(await outcome(chain, { cheat }), 'believed')
    assert.equal(await outcome(chain, { honest: honest(chain), cheat }), 'fork')
    for (const later of FOUR.slice(1)) {
      assert.notEqual(await outcome(chain, { cheat: forger(chain, later) }), 'believed', later)
      assert.equal(
        await outcome(chain, { honest: honest(chain), cheat: forger(chain, later) }),
        'believed',
        later,
      )
    }
  })

  it('cannot if the client has a checkpoint', async () => {
    const chain = aLightChain({ length: LENGTH, sets })
    const changes = chain.ends(1, LENGTH).map((height) => chain.light(height))
    const pinned = { trust: { ...chain.trust, checkpoint: { changes, addresses: [] } } }
    for (const name of FOUR) {
      const cheat = forger(chain, name)
      assert.equal(await outcome(pinned, { cheat }), 'untrusted-answer', name)
      assert.equal(await outcome(pinned, { cheat, honest: honest(chain) }), 'believed', name)
    }
  })

  it('cannot if all four have founded the network', async () => {
    const chain = aLightChain({ length: LENGTH, sets: [{ from: 1, names: FOUR }] })
    const cheat = forger(chain, FOUR[0]!)
    assert.notEqual(await outcome(chain, { cheat }), 'believed')
    assert.equal(await outcome(chain, { honest: honest(chain), cheat }), 'believed')
  })
})
