/** What the desk and the commands say about a voter whose ballot stays sealed. */
import { strict as assert } from 'node:assert'
import { readFileSync, writeFileSync } from 'node:fs'
import { succeeded } from '../../support/desk/ballot-papers.ts'
import { agreeOnTotals } from '../../support/desk/ending.ts'
import { assertShows, linkToPage } from '../../support/desk/shows.ts'
import { codesIn, withSpares } from '../../support/desk/spares.ts'
import { changeTexts } from '../../support/desk/texts.ts'
import { agreeOn, decryptBy, RELEASE } from '../../support/ledger/endings.ts'
import { closeElection, extend } from '../../support/ledger/ledger-builders.ts'

describe('the only online ballot of an election with paper', () => {
  it('is announced as sealed, and its voter is listed as having voted', () =>
    withSpares(
      async ({ uuid, chain, as, path, restart, publish, open, vote }) => {
        const said = async (...args: string[]) => succeeded(await as('', ...args))
        const page = async (name: string) => (await (await restart()).open(`${name}?election=${uuid}`)).text
        const register = ['--register', path('codes/register.csv')]
        writeFileSync(
          path('list.csv'),
          `Name\nAda\n${Array.from({ length: 19 }, (_, i) => `Voter ${i}x\n`).join('')}`,
        )
        await publish('registrar 1')
        succeeded(
          await as(
            'registrar 2',
            'roll',
            'sign',
            uuid,
            path('codes/roll.json'),
            ...register,
            '--voters',
            path('list.csv'),
          ),
        )
        open()
        vote(codesIn(path('codes/credentials.csv'))[0]!)
        closeElection(chain, uuid)
        assertShows(
          await said('election', 'show', uuid),
          changeTexts.reconciliation.staysSealed({ ballots: 1 }),
        )
        assertShows(await page('changes'), changeTexts.reconciliation.staysSealed(), linkToPage('totals'))

        agreeOnTotals(chain, uuid, 0, 0)
        agreeOn(chain, uuid, RELEASE)
        const released = await page('release')
        assertShows(released, changeTexts.reconciliation.released())
        assert.doesNotMatch(released, /waits until/)

        extend(chain, [])
        extend(chain, [])
        assert.match(await said('election', 'show', uuid), /1 of 20 voters voted/)
        const list = ['roll', 'voted', uuid, ...register, '--out']
        await said(...list, path('voted.csv'))
        assert.match(readFileSync(path('voted.csv'), 'utf8'), /Ada.*electronically/)
        assert.match(await said(...list, path('cast.csv'), '--addresses', path('list.csv')), /counts: 0/)

        decryptBy(chain, uuid, ['trustee 1'])
        assert.match(await said('election', 'show', uuid), /1 of 20 voters voted/)
      },
      { paper: true, reconcile: true, leastBallots: 3 },
    ))
})
