/** The two lines that put a vote on the office's web site. */
import { strict as assert } from 'node:assert'
import { toHex } from '../../../core/base/bytes.ts'
import { atADesk } from '../../support/desk/desk.ts'
import { aChain, aGenesis, anOpenElection, keyOf } from '../../support/ledger/ledger-builders.ts'
import { aTalliedPoll } from '../../support/ledger/polls.ts'
import { reservePorts } from '../../support/processes/ports.ts'

describe("a vote's page at the desk", () => {
  for (const [kind, hold] of Object.entries({
    'an election': anOpenElection,
    'a poll': (...[chain]: Parameters<typeof aTalliedPoll>) => aTalliedPoll(chain).id,
  }))
    it(`offers the lines for ${kind} as text, with the validators' web addresses`, async () => {
      const port = await reservePorts(1)
      const chain = aChain(
        aGenesis({ addresses: { 'validator 1': [`/ip4/127.0.0.1/tcp/${port}/http/p2p/A`] } }),
      )
      const id = hold(chain)
      const site = `http://127.0.0.1:${port}/`
      await atADesk(
        async ({ browser }) => {
          const { text } = await browser.open(`election?election=${id}`)
          const lines = /<textarea id="widget"[^>]*>([^<]*)<\/textarea>/.exec(text)?.[1]
          assert.equal(
            lines?.replaceAll('&lt;', '<').replaceAll('&gt;', '>').replaceAll('&quot;', '"'),
            `<script async type="module" src="${site}widget.js"></script>\n` +
              `<psephos-result network="${toHex(chain.networkId)} ${site}" election="${id}" ` +
              `organiser="${toHex(keyOf('administrator 1'))}"></psephos-result>`,
          )
        },
        { beside: { chain } },
      )
    })
})
