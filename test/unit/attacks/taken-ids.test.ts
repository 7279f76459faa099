/** Another administrator sees a draft on its way, and gets a draft of its own with the same uuid into a block first. */
import { strict as assert } from 'node:assert'
import { NEWEST_VERSION, type Transaction } from '../../../ledger/index.ts'
import { withChainCommands } from '../../support/chain-commands.ts'
import { atADesk, PASSPHRASE } from '../../support/desk.ts'
import { aDraftAtTheDesk, WRITTEN } from '../../support/desk-drafts.ts'
import { aTrustee, extend, keyOf, signed, type TestChain } from '../../support/ledger-builders.ts'
import { aNewestChain } from '../../support/newest-chain.ts'

const DRAFT = `name: Pool
questions: [{ question: "Rebuild?", answers: ["Yes", "No"], min: 1, max: 1 }]
opensAt: +200h
closesAt: +300h
`

function takeId(chain: TestChain, seen: Transaction | undefined): void {
  assert.ok(seen?.kind === 'draft')
  const draft = { ...seen.draft, name: 'Demolition' }
  const body = { kind: 'draft', draft, administrator: keyOf('administrator 2') } as const
  extend(chain, [signed(chain.networkId, body, 'administrator 2')])
}

describe('an administrator whose uuid another one has taken', () => {
  it('is told so by the command, although a peer has accepted its draft', async () => {
    const chain = aNewestChain({ administrators: 2, trustees: [aTrustee('trustee 1')] })
    const acceptsAndLoses = (transaction: Transaction): 'accepted' => {
      takeId(chain, transaction)
      return 'accepted'
    }
    await withChainCommands(
      chain,
      async ({ run, write, key }) => {
        const drafted = await run(
          'election',
          'draft',
          write('a.yaml', DRAFT),
          '--key',
          await key('administrator 1'),
        )
        assert.notEqual(drafted.exitCode, 0)
        assert.match(drafted.stderr, /is not yours/)
      },
      acceptsAndLoses,
    )
  })

  it('is told so by the desk, which does not show the other election as published', () =>
    atADesk(
      async ({ browser, restart }) => {
        const election = await aDraftAtTheDesk(browser)
        const sent = await browser.send('publish', { election, name: WRITTEN.name, passphrase: PASSPHRASE })
        assert.match(sent.text, /That election is not yours/)
        const page = await (await restart()).open(`election?election=${election}`)
        assert.match(page.text, /Next: Publish the election/)
        assert.doesNotMatch(page.text, /Demolition/)
      },
      { protocolVersion: NEWEST_VERSION, administrators: 2, sent: ([draft], chain) => takeId(chain, draft) },
    ))
})
