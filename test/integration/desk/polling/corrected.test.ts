/** What the desk keeps track of when elections are corrected, or ballot papers and registrars get out of step. */
import { strict as assert } from 'node:assert'
import { join } from 'node:path'
import { withClerkDecision } from '../../../../apps/desk/model/paper/copies.ts'
import { ElectionFolder } from '../../../../apps/desk/store/election.ts'
import { type KnownVoter, type PaperFile, paperFileOf } from '../../../../apps/desk/store/paper.ts'
import { namedIn } from '../../../../apps/office/acts/strike/standing.ts'
import { type Member, memberFor } from '../../../../client/group/member.ts'
import { paperVotingCountersOf } from '../../../../core/ledger/paper/paper.ts'
import type { PapersScene } from '../../../support/desk/ballot-papers.ts'
import {
  answer,
  change,
  correctPaper,
  makeCodes,
  makeKey,
  registerOf,
  see,
  strikeElsewhere,
  tickCy,
  withOpenPapers,
} from '../../../support/desk/corrections.ts'
import { strike } from '../../../support/desk/registrar.ts'
import { sharedScene } from '../../../support/desk/shared-scene.ts'
import { assertLacks, assertShows, including } from '../../../support/desk/shows.ts'
import { LIST, withSpares } from '../../../support/desk/spares.ts'
import { officeTexts, texts } from '../../../support/desk/texts.ts'
import { aChain, anOpenElection, recordOf } from '../../../support/ledger/ledger-builders.ts'

const withPapersOpen = sharedScene<[PapersScene]>(withOpenPapers)

describe('the number of named voters', () => {
  it('has a waiting ticket once, and no retracted one', () => {
    const tickets = { named: 3, waiting: 2, absent: 0, opened: 0 }
    const chain = aChain()
    assert.equal(namedIn({ ...recordOf(chain, anOpenElection(chain)), tickets } as never), 2)
  })
})

describe("the clerk's answer on a corrected ballot paper", () => {
  const aCopy = (uuid: string, struck = 0): Member => {
    const chain = aChain()
    const record = recordOf(chain, anOpenElection(chain))
    return memberFor({
      ...record,
      draft: { ...record.draft, uuid },
      paper: { ...paperVotingCountersOf(record), struck },
    })
  }
  const aLine = (name: string, copies?: KnownVoter['copies']): KnownVoter => ({
    name,
    about: '',
    credential: name,
    copies,
  })
  const aFile = (...sent: readonly KnownVoter[]): PaperFile => ({
    version: 1,
    waiting: [],
    sent,
    unclear: [],
  })

  it('carries over only the voters who had its predecessor', () => {
    const first = withClerkDecision(
      aFile(aLine('Ada', {}), aLine('Ben', { one: 'yes' })),
      [[aCopy('one')]],
      false,
    )
    const { waiting } = withClerkDecision(first, [[aCopy('two'), aCopy('one')]], true)
    assert.deepEqual(waiting, [aLine('Ben', { one: 'yes', two: 'yes' })])
  })

  it("exempts an older desk's strike only if it must be older than the copy", () => {
    const { sent } = withClerkDecision(aFile(aLine('Ada')), [[aCopy('unused')], [aCopy('used', 1)]], false)
    assert.deepEqual(sent, [aLine('Ada', { unused: 'no', used: 'unsure' })])
  })
})

describe('a corrected copy', () => {
  it('keeps a spare letter, unclear names and the strikes of others as tasks', () =>
    withSpares(async (scene) => {
      const { uuid, folder } = scene
      await makeCodes(scene, uuid, LIST)
      scene.open()
      await change(scene, 'replace', uuid, 'Ada', ...registerOf(scene, uuid))
      await strikeElsewhere(scene, uuid, 'Cy')
      await paperFileOf({ path: join(folder, 'elections', uuid) }).change((all) => ({
        ...all,
        unclear: ['Zed'],
        unenrolled: [{ name: 'Yan', about: '' }],
      }))
      const copy = await scene.correct()
      await makeCodes(scene, copy, LIST)
      await answer(scene, copy, copy, 'carry')
      assertShows(await see(scene, 'paper', copy), texts.paper.toFind({ count: 2 }), 'Zed', 'Yan')
      // A task names its voter only while the register is unlocked.
      assert.match(await see(scene, 'election', copy), /href="letters[^>]*>Give spare letter 1 to Ada/)
      const browser = await scene.restart()
      for (const unclear of ['Zed', 'Yan'])
        await browser.send('paper', { election: copy, does: 'drop', unclear })
      const tasks = async (): Promise<string> => (await browser.open(`election?election=${copy}`)).text
      assertShows(
        await tasks(),
        texts.paper.atRisk({ count: 1 }),
        officeTexts.spares.handOut({ number: 1, name: including('Ada'), isProxy: false }),
      )
      const { progress } = new ElectionFolder({ path: folder } as never, copy)
      await progress.change((before) => ({ ...before, needsLetters: true }))
      assertLacks(await tasks(), officeTexts.spares.handOut())
    }))

  it('does not bring back a voter who is removed after a replacement', () =>
    withPapersOpen(async (scene) => {
      const { id: election } = scene
      await change(scene, 'replace', election, 'Cy', ...registerOf(scene, election))
      const copy = await correctPaper(scene)
      makeKey(scene, copy)
      await change(
        scene,
        'remove',
        election,
        'Cy',
        ...registerOf(scene, election),
        ...registerOf(scene, copy),
      )
      const { text } = await (await scene.restart()).send('paper', { election, does: 'find', name: 'Cy' })
      assertShows(text, texts.spares.removed)
    }))
})

describe('an act that is partly made', () => {
  it('asks registrars who struck off different voters to swap files', () =>
    withPapersOpen(async (scene) => {
      await strikeElsewhere(scene, scene.id, 'Ben')
      const browser = await tickCy(scene, scene.id)
      assert.match(
        (await browser.open(`strike?election=${scene.id}`)).text,
        /2 of these must sign.*registrar 2.*Deadline/s,
      )
      assertShows(
        await strike(browser, scene.id),
        texts.paper.turn({ turn: 'swap' }),
        'value="take-over"',
        'view=handover',
      )
    }))
})
