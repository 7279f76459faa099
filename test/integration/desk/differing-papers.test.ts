/** Several ballot papers with sealed ballots, and with paper ballots for which nobody is struck off. */
import { strict as assert } from 'node:assert'
import { dirname } from 'node:path'
import { openPapers, voteOn, WARD_LIST, withPapers } from '../../support/desk/ballot-papers.ts'
import { type DeskReply, PASSPHRASE } from '../../support/desk/desk.ts'
import { formFields } from '../../support/desk/desk-drafts.ts'
import { visibleHtml } from '../../support/desk/page-rules.ts'
import { plainCodes } from '../../support/desk/plain-codes.ts'
import { bringList } from '../../support/desk/registrar.ts'
import { assertLacks, assertShows } from '../../support/desk/shows.ts'
import { problemCodes } from '../../support/desk/signing.ts'
import { changeTexts, officeTexts, texts, verdictTexts } from '../../support/desk/texts.ts'
import { agreeOn, decryptBy } from '../../support/ledger/endings.ts'
import { closeElection, extend, QUESTIONS } from '../../support/ledger/ledger-builders.ts'

const questions = [{ ...QUESTIONS[0], seats: 1 }]
const FILE = {
  papers: [
    { name: 'Head', questions },
    { name: 'Class', for: { Ward: [2, '1, 2'] }, questions },
    { name: 'Start', questions },
  ],
  registrars: ['registrar 1'],
  paper: true,
  reconcile: true,
  leastBallots: 3,
}
/** With these voters, no ward is so small that its roll needs an acceptance. */
const ABSENT = Array.from({ length: 36 }, (_, i) => `Voter ${i}x,${100 + i},${1 + (i % 2)}\n`)
const TOTALS = { ballots: 2, counts: [[2n, 0n]], details: { weight: 2n, invalid: [0n], numbers: [[]] } }

const shown = ({ text }: DeskReply): string =>
  visibleHtml(text)
    .replace(/<\/?bdi>/g, '')
    .replace(/(<[^>]+>|\s)+/g, ' ')
    .replaceAll('&quot;', '"')

describe('ballot papers whose figures all differ', () => {
  it('have their own figures, but share each warning and link', () =>
    withPapers(async (scene) => {
      const { id: election, chain, folder, records, restart } = scene
      await bringList(scene.browser, election, WARD_LIST + ABSENT.join(''))
      const made = await scene.browser.send('codes', { election, passphrase: PASSPHRASE })
      assertShows(shown(made), texts.compare.done)
      openPapers(scene)
      const codes = dirname(plainCodes(folder, election, 'credentials.csv'))
      for (const paper of [1, 2]) await voteOn(scene, codes, 1, paper)
      const uuids = records().map(({ draft }) => draft.uuid)
      closeElection(chain, uuids[0]!)
      for (const uuid of uuids) agreeOn(chain, uuid, { kind: 'totals', totals: TOTALS }, ['registrar 1'])

      let clerk = await restart()
      const tasks = shown(await clerk.open(`election?election=${election}`))
      assertShows(tasks, changeTexts.reconciliation.staysSealed({ ballots: '1 (Class), 1 (Start)' }))
      assertLacks(tasks, texts.elections.tasks.letters)
      const release = await clerk.open(`release?election=${election}`)
      assertShows(
        shown(release),
        verdictTexts.overview.unmatched({
          turnout: verdictTexts.overview.turnout({ voted: 0, all: 41 }),
          number: 2,
        }),
        officeTexts.ending.severalDiffer({ names: '"Head", "Class", "Start"' }),
      )
      assert.equal(release.text.match(/href="totals/g)?.length, 1)
      await clerk.sign(await clerk.post('release', formFields(release.text)))
      do extend(chain, [])
      while (records().some(({ phase }) => phase === 'sorting'))
      for (const uuid of uuids) decryptBy(chain, uuid, ['trustee 1'])

      clerk = await restart()
      const asking = await clerk.open(`declare?election=${election}`)
      assert.equal(shown(asking).match(/without a struck-off voter/g)?.length, 3)
      assertShows(shown(asking), [texts.ending.difference.void, 'Head Class Start'])
      const preview = await clerk.post('declare', { ...formFields(asking.text), acceptance: 'A lost list' })
      assert.deepEqual(problemCodes(preview), ['declares-difference'])
    }, FILE))
})
