/** The one report, export and verification of several ballot papers and of a meeting. */

import { strict as assert } from 'node:assert'
import { readFileSync } from 'node:fs'
import { TEXTS as CHANGES_TEXTS } from '../../../apps/locales/compiled/changes.ts'
import { TEXTS as REPORT_TEXTS } from '../../../apps/locales/compiled/report.ts'
import { html } from '../../../apps/office/base/format/html.ts'
import { dropStatements, sharedStatements } from '../../../apps/office/documents/report/statements.ts'
import { memberUuid } from '../../../core/ledger/record/series.ts'
import { withChainCommands } from '../../support/client/chain-commands.ts'
import {
  ADA,
  aMeetingWithCodes,
  aVotingDay,
  COPY,
  change,
  correct,
  replaceCode,
} from '../../support/client/voters-with-codes.ts'
import { htmlErrors } from '../../support/desk/html.ts'
import { ANY, assertShows } from '../../support/doors/outcomes.ts'
import { agreed, atSecond } from '../../support/ledger/changes.ts'
import { aChain, extend } from '../../support/ledger/ledger-builders.ts'

async function textOf(file: string): Promise<string> {
  const page = readFileSync(file, 'utf8')
  assert.deepEqual(await htmlErrors(page), [])
  return page.replace(/<[^>]*>/g, '')
}

describe('the records of a series', () => {
  it('cover all ballot papers, with a cancelled one and its copy', () => {
    const chain = aChain()
    const id = aVotingDay(chain)
    replaceCode(chain, memberUuid(id, 0), ADA)
    change(chain, memberUuid(id, 1), { kind: 'cancel' })
    correct(chain, memberUuid(id, 1), [ADA])
    extend(chain, [], atSecond(200))
    return withChainCommands(chain, async ({ run, path }) => {
      const uuids = [0, 1, 2, 3].map((number) => memberUuid(id, number)).toSpliced(2, 0, COPY)
      for (const command of [['verify'], ['records'], ['export', '--out', path('all')]]) {
        const { ok, series, members } = JSON.parse((await run(...command, id, '--json')).stdout)
        assert.deepEqual([ok, series], [true, id])
        assert.deepEqual(
          members.map(({ election }: { election: string }) => election),
          uuids,
        )
      }
      await run('records', id, '--html', path('papers.html'))
      const text = await textOf(path('papers.html'))
      assertShows(text, REPORT_TEXTS.series.standing({ counted: 0, all: 4 }))
      assertShows(text, 'registrar 1', CHANGES_TEXTS.kinds.replace, CHANGES_TEXTS.awaited.standstill)
      assertShows(text, COPY)
      for (const shared of [/If only one person votes/g, /Voting from/g, /Outages of/g, /For all current/g])
        assert.equal(text.match(shared)?.length, 1, shared.source)
      assert.match(
        text,
        /For all current ballot papers.*North: the version before the correction\s*The registrars cancelled/s,
      )
      await run('records', uuids[1]!, '--html', path('one.html'), '--language', 'de')
      assert.match(await textOf(path('one.html')), /abgesagt.*Unterschrieben von.*Antrag unterschrieben/s)
    })
  })

  it('keep an act under its paper if the other papers have fewer that read alike', () => {
    const none = sharedStatements([])
    const [two, one] = [2, 1].map((length) => ({
      ...none,
      acts: Array.from({ length }, () => html`Replaced`),
    }))
    const shared = sharedStatements([two!, one!])
    const parts = [shared, dropStatements(two!, shared), dropStatements(one!, shared)]
    assert.deepEqual(
      parts.map(({ acts }) => acts.length),
      [1, 1, 0],
    )
  })

  it("do not take a meeting's roster for a vote", () => {
    const chain = aChain()
    const { id, word } = aMeetingWithCodes(chain)
    change(chain, word(1), { kind: 'open' })
    change(chain, word(2), { kind: 'cancel' })
    extend(chain, [], atSecond(400))
    return withChainCommands(chain, async ({ run, path }) => {
      assertShows((await run('verify', id)).stdout, '1 of 2', 'Motion 2')
      const { stdout } = await run('records', id)
      await run('records', id, '--html', path('meeting.html'))
      const text = await textOf(path('meeting.html'))
      assertShows(text, REPORT_TEXTS.series.meeting, CHANGES_TEXTS.origin.roster({ name: ANY, count: 5 }))
      assert.doesNotMatch(stdout + text, /abandoned/)
    })
  })

  it('are not sound if a change in one paper lacks valid signatures', () => {
    const chain = aChain()
    const id = aVotingDay(chain)
    const requests = agreed(chain, memberUuid(id, 2), { kind: 'cancel' })
    const forged = requests.map((one) => ({ ...one, signature: new Uint8Array(64) }))
    extend(chain, forged, chain.state.head.time + 1, () => true)
    return withChainCommands(chain, async ({ run, path }) => {
      assert.equal((await run('verify', id)).exitCode, 1)
      assert.equal((await run('records', id, '--html', path('forged.html'))).exitCode, 1)
      assertShows(await textOf(path('forged.html')), REPORT_TEXTS.poll.notSound({ names: ANY }))
    })
  })
})
