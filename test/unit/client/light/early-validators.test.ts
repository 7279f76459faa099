/** Shows a limit of the threat model: in a network that began alone, one early key can sign a second chain. */
import { strict as assert } from 'node:assert'
import { LightClient } from '../../../../client/light/client.ts'
import { aLightChain, aSignedHeader, type LightChain, validatorNames } from '../../../support/light/chain.ts'
import {
  aLightTransport,
  honest,
  honestAnswer,
  type LightPeer,
  sending,
} from '../../../support/light/peers.ts'

const FOUR = validatorNames(4)
const LENGTH = 60

/** Shows the true blocks below height 50, and then a head that only `cheat` and its invented keys have signed. */
function forger(chain: LightChain, cheat: string): LightPeer {
  const names = [cheat, ...validatorNames(3, 1000)]
  const sets = [
    { from: 1, names: chain.validators(1) },
    { from: 50, names },
  ]
  const own = aLightChain({ length: LENGTH, sets, forkOf: { chain, height: 50 } })
  const head = aSignedHeader(own.header(LENGTH), names, names)
  // Lead the client to a true block of the last set in which one signature is more than a third.
  const lastOfTwo = chain.ends(1, LENGTH).find((height) => chain.validators(height + 1).length === 2)
  return sending((request) =>
    request.to === 0 || request.to === LENGTH
      ? [...(lastOfTwo !== undefined && request.from < lastOfTwo ? [chain.light(lastOfTwo)] : []), head]
      : honestAnswer(chain, request),
  )
}

async function outcome({ trust }: LightChain, peers: Readonly<Record<string, LightPeer>>): Promise<string> {
  const { transport } = aLightTransport(peers)
  const followed = await new LightClient({ trust, peers: Object.keys(peers) }, { transport }).sync()
  return followed.ok ? 'believed' : followed.error.code
}

describe('the key of one of four validators', () => {
  it('can deceive or stop a new client if it once was one of at most two', async () => {
    const sets = [1, 2, 3, 4].map((count) => ({ from: 10 * count - 9, names: FOUR.slice(0, count) }))
    const chain = aLightChain({ length: LENGTH, sets })
    for (const cheat of FOUR.slice(0, 2)) {
      assert.equal(await outcome(chain, { cheat: forger(chain, cheat) }), 'believed', cheat)
      assert.equal(
        await outcome(chain, { honest: honest(chain), cheat: forger(chain, cheat) }),
        'fork',
        cheat,
      )
    }
    assert.equal(await outcome(chain, { honest: honest(chain), cheat: forger(chain, FOUR[2]!) }), 'believed')
  })

  it('cannot if all four have founded the network', async () => {
    const chain = aLightChain({ length: LENGTH, sets: [{ from: 1, names: FOUR }] })
    const cheat = forger(chain, FOUR[0]!)
    assert.notEqual(await outcome(chain, { cheat }), 'believed')
    assert.equal(await outcome(chain, { honest: honest(chain), cheat }), 'believed')
  })
})
