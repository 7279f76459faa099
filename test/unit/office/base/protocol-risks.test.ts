/**
 * What is at risk in a network with an older protocol version: the draft command and the clerk's desk say it.
 */
import { strict as assert } from 'node:assert'
import { risksOf, risksText } from '../../../../apps/office/base/diagnostics/protocol-risks.ts'
import { NEWEST_VERSION } from '../../../../core/ledger/index.ts'
import { withChainCommands } from '../../../support/client/chain-commands.ts'
import { atADesk } from '../../../support/desk/desk.ts'
import { aDraftAtTheDesk, DRAFT, dayIn } from '../../../support/desk/desk-drafts.ts'
import { problemCodes } from '../../../support/desk/signing.ts'
import { aChain, aGenesis, aTrustee } from '../../../support/ledger/ledger-builders.ts'

/** Returns what the draft command writes to stderr in a network of this version. */
async function warningsIn(protocolVersion: number, more: object = {}): Promise<string> {
  let warnings = ''
  const chain = aChain(aGenesis({ trustees: [aTrustee('trustee 1')], protocolVersion }))
  await withChainCommands(chain, async ({ run, write, key }) => {
    const times = { opensAt: `${dayIn(20)} 08:00`, closesAt: `${dayIn(21)} 08:00`, timeZone: 'UTC' }
    const file = write(
      'draft.json',
      JSON.stringify({ name: 'Pool', questions: DRAFT.questions, ...times, ...more }),
    )
    const drafted = await run('election', 'draft', file, '--key', await key('administrator 1'), '--dry-run')
    assert.equal(drafted.exitCode, 0, drafted.stderr)
    warnings = drafted.stderr
  })
  return warnings
}

describe('the risks of an older protocol version', () => {
  it('end with the newest version, to which a network goes one version at a time', () => {
    assert.deepEqual(risksOf(NEWEST_VERSION), [])
    assert.match(risksText(1) ?? '', /upgrade to version \d+, one version at a time/)
  })

  it('are named before an election or a poll is drafted, and only in such a network', async () => {
    const said = /warning: .*this network has protocol version 3.*falsify a decryption.*upgrade to version/s
    assert.match(await warningsIn(3), said)
    assert.match(await warningsIn(3, { electorates: ['Athens', 'Piraeus'] }), said)
    assert.doesNotMatch(await warningsIn(NEWEST_VERSION), /protocol version/)
  })

  for (const protocolVersion of [3, NEWEST_VERSION])
    it(`are shown at the desk if version ${protocolVersion} has any`, () =>
      atADesk(
        async ({ browser }) => {
          const election = await aDraftAtTheDesk(browser)
          const codes = problemCodes(await browser.open(`publish?election=${election}`))
          assert.equal(codes.includes('old-protocol'), protocolVersion === 3)
          for (const page of ['network', `rules?election=${election}`]) {
            const isShown = /old rules.*can cheat when ballots are decrypted.*upgrade the network/s.test(
              (await browser.open(page)).text,
            )
            assert.equal(isShown, protocolVersion === 3, page)
          }
        },
        { protocolVersion },
      ))
})
