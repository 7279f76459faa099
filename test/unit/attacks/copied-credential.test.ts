/** A voter of a reserve hands in a credential that the first exchange of another weight has made public. */
import { strict as assert } from 'node:assert'
import { readFileSync } from 'node:fs'
import { toHex, unwrap } from '../../../core/base/index.ts'
import { compareCredentials, parsePublicCredentials, publicCredential } from '../../../core/election/index.ts'
import { exchangeIn } from '../../../core/election/internal.ts'
import { splitTicketStrikes } from '../../../core/ledger/index.ts'
import { viewOf } from '../../support/client/certified-peers.ts'
import { withChainCommands } from '../../support/client/chain-commands.ts'
import {
  draftExchanges,
  exchangingVoters,
  holdExchange,
  openExchange,
} from '../../support/ledger/exchanges.ts'
import {
  aPreparation,
  closeElection,
  extend,
  keyOf,
  recordOf,
  secretOf,
  signed,
} from '../../support/ledger/ledger-builders.ts'
import { aTicketChain, ELECTION, openElection, openTickets } from '../../support/ledger/ticket-builders.ts'
import { aClientOf } from '../../support/liars/scene.ts'

/** Two light voters exchange their tickets. Then a cheat and an honest heavy voter do so in a reserve. */
function aCopiedCredential(version: number) {
  const chain = aTicketChain(version)
  const sizes = [1n, 30n].map((weight) => ({ weight, groups: 1 }))
  const { election, exchanges } = draftExchanges(chain, sizes)
  const exchangeFor = (weight: bigint, isReserve: boolean) =>
    exchanges.find(({ questions }) => {
      const stated = exchangeIn(questions)!
      return stated.weight === weight && stated.isReserve === isReserve
    })!
  const [first, reserve] = [exchangeFor(1n, false), exchangeFor(30n, true)]
  const light = exchangingVoters(first, 2)
  const cheat = { ticket: secretOf(1), credential: light[0]!.credential }
  const heavy = { ticket: secretOf(2), credential: secretOf(3) }
  openExchange(chain, first, light)
  holdExchange(chain, first, light)
  openExchange(chain, reserve, [cheat, heavy])
  holdExchange(chain, reserve, [cheat, heavy])
  return { chain, election, light, cheat, heavy }
}

/** Both voters of the reserve vote on paper. Returns the weights of those who are struck off. */
async function struckWeights(version: number): Promise<readonly bigint[]> {
  const { chain, election, light, cheat, heavy } = aCopiedCredential(version)
  const roll = [...light, heavy]
    .map((one) => ({ credential: publicCredential(one.credential), weight: one === heavy ? 30n : 1n }))
    .sort((a, b) => compareCredentials(a.credential, b.credential))
  const { chunks, signatures } = aPreparation(chain.networkId, election, roll, true)
  extend(chain, [...chunks, ...signatures])
  openElection(chain)
  const tickets = [cheat, heavy].map(({ ticket }) => publicCredential(ticket))
  for (const name of ['registrar 1', 'registrar 2'])
    extend(chain, [signed(chain.networkId, splitTicketStrikes(ELECTION, keyOf(name), tickets)[0]!, name)])
  closeElection(chain, ELECTION)
  openTickets(chain)
  const view = viewOf(chain)
  const earlier = { uuid: ELECTION, ballotsRoot: new Uint8Array(32), ballots: 0, height: 1 }
  const peer = { view, lies: {} }
  const { client } = await aClientOf({ chain, view, earlier }, [peer, peer])
  const struck = unwrap(await client.struckOff(ELECTION))
  assert.equal(struck.size, recordOf(chain, ELECTION).paper?.struck)
  const weights = roll.filter(({ credential }) => struck.has(toHex(credential))).map(({ weight }) => weight)
  return weights.sort()
}

describe('a credential that is handed in again in a reserve', () => {
  it("keeps its owner's weight, so that the result does not show the owner's vote", () => {
    const { chain } = aCopiedCredential(4)
    return withChainCommands(chain, async ({ run, path }) => {
      await run('roll', 'exchange', ELECTION, '--out', path('roll'))
      const { entries } = unwrap(parsePublicCredentials(readFileSync(path('roll/roll.json'), 'utf8').trim()))
      assert.deepEqual(entries.map(({ weight }) => weight).sort(), [1n, 1n, 30n])
    })
  })

  it('is not struck off when the voter who copied it votes on paper @long', async () => {
    assert.deepEqual(await struckWeights(4), [30n])
  })

  it('is still struck off under protocol version 3 @long', async () => {
    assert.deepEqual(await struckWeights(3), [1n, 30n])
  })
})
