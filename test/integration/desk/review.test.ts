/** The review of a draft, a corrected copy's differences, and the one file of a meeting. */
import { strict as assert } from 'node:assert'
import { mkdirSync, writeFileSync } from 'node:fs'
import { join } from 'node:path'
import { elections } from '../../../core/ledger/state/state.ts'
import type { Transaction } from '../../../core/ledger/transactions/transaction.ts'
import { withChainCommands } from '../../support/client/chain-commands.ts'
import { atADesk, type DeskReply, type DeskScene, PASSPHRASE as passphrase } from '../../support/desk/desk.ts'
import { dayIn, formFields } from '../../support/desk/desk-drafts.ts'
import { visibleHtml } from '../../support/desk/page-rules.ts'
import { bringList, SECOND } from '../../support/desk/registrar.ts'
import { assertLacks, assertShows, fieldNamed } from '../../support/desk/shows.ts'
import { problemCodes } from '../../support/desk/signing.ts'
import { changeTexts, custodyTexts, officeTexts } from '../../support/desk/texts.ts'
import { extend } from '../../support/ledger/ledger-builders.ts'
import { until } from '../../support/processes/processes.ts'

const [ORIGINAL, COPY] = ['A'.repeat(14), 'B'.repeat(14)]
const LIST = 'name\nAda\nBen\nCy\n'
const asking = (name: string): object => ({
  questions: [{ question: 'Who?', answers: ['Ann', name, 'Cy'], min: 1, max: 2, blank: true, seats: 2 }],
})

/** Stores a draft that allows every kind of change, and opens its review. */
function review({ folder, browser }: DeskScene, uuid: string, more: object = {}): Promise<DeskReply> {
  const [opensAt, earliestClosing, closesAt, latestClosing] = [2, 3, 4, 5].map(
    (days) => `${dayIn(days)} 10:00`,
  )
  const times = {
    timeZone: 'Europe/London',
    opensAt,
    earliestClosing,
    closesAt,
    latestClosing,
    reopenWithin: '2h',
  }
  const draft = {
    uuid,
    name: 'Council',
    description: '',
    ...asking('Kathrine'),
    ...times,
    spares: 5,
    withdrawals: true,
    paper: true,
    reconcile: true,
    leastBallots: 3,
    ...more,
  }
  mkdirSync(join(folder, 'elections', uuid), { recursive: true })
  writeFileSync(join(folder, 'elections', uuid, 'draft.json'), JSON.stringify(draft))
  return browser.open(`publish?election=${uuid}`)
}

/** Runs `first` at the first desk, and then `second` at the second desk, on a chain with the same transactions. */
async function atBothDesks(
  first: (scene: DeskScene) => Promise<void>,
  second: (scene: DeskScene) => Promise<void>,
): Promise<void> {
  const batches: (readonly Transaction[])[] = []
  await atADesk(first, { sent: (batch) => void batches.push(batch) })
  await atADesk((scene) => {
    for (const batch of batches)
      extend(scene.chain, batch, Math.max(Date.now(), scene.chain.state.head.time + 1))
    return second(scene)
  }, SECOND)
}

describe('the review of a draft', () => {
  it('states the powers and a real risk to both clerks, and leads on to the codes', () => {
    const powers = [
      'Kathrine',
      officeTexts.terms.latest,
      officeTexts.terms.earliest,
      officeTexts.terms.reopen,
      officeTexts.terms.withdrawals,
    ] as const
    let file: Uint8Array
    return atBothDesks(
      async (scene) => {
        const { browser } = scene
        await review(scene, ORIGINAL)
        await bringList(browser, ORIGINAL, LIST)
        const preview = await browser.open(`publish?election=${ORIGINAL}`)
        assert.deepEqual(problemCodes(preview), ['lone-trustee', 'few-voters'])
        assertShows(visibleHtml(preview.text), ...powers)
        const rules = await browser.open(`rules?election=${ORIGINAL}`)
        assertShows(rules, changeTexts.provisions.later(), custodyTexts.title)
        for (const { text } of [preview, rules]) assert.match(text, /\d:\d\d (GMT|BST)/)
        assertLacks(preview.text + rules.text, 'UTC', 'Mean Time', 'Summer Time', 'Europe/London')
        const codes = await browser.sign(preview)
        assert.equal(codes.page, `codes?election=${ORIGINAL}`)
        await browser.sign(codes, '')
        file = (await browser.send('codes', { election: ORIGINAL, does: 'handover' })).bytes
      },
      async ({ browser }) => {
        await bringList(browser, ORIGINAL, LIST)
        const { text } = await browser.post('compare', { election: ORIGINAL, passphrase, file })
        assertShows(visibleHtml(text), ...powers)
      },
    )
  })

  it('refuses a quorum above the list, and names the voters and too few choices', () =>
    atADesk(async (scene) => {
      const questions = [
        { question: 'Who?', answers: ['A', 'B', 'C', 'D'], blank: false, min: 1, max: 2, seats: 3 },
      ]
      await review(scene, ORIGINAL)
      await bringList(scene.browser, ORIGINAL, 'Name\nAda\nBen\nCy\n')
      const refused = await review(scene, ORIGINAL, { quorum: 'at least 4 voters' })
      assertShows(refused, 'class="panel"', officeTexts.publish.highQuorum({ needs: 4, all: 3 }))
      assertLacks(refused, fieldNamed('plan'))

      const { text } = await review(scene, ORIGINAL, { questions, quorum: 'at least 3 voters' })
      assertShows(
        text,
        officeTexts.publish.fewChoices({ seats: 3, max: 2 }),
        [officeTexts.terms.voters, 3],
        fieldNamed('plan'),
      )
    }))

  it("shows a copy's differences, and the whole ballot unless they speak for themselves", () =>
    atADesk(async (scene) => {
      const { browser, chain } = scene
      await browser.sign(await review(scene, ORIGINAL))
      await browser.send('change', { election: ORIGINAL, act: 'draft', reason: 'Typo', passphrase })
      const corrected = { corrects: ORIGINAL, ...asking('Katherine') }
      const ruled = await review(scene, COPY, { ...corrected, quorum: 'at least 3 voters' })
      assertShows(visibleHtml(ruled.text), officeTexts.differences.rules, '<ins>', '3 ', '</ins>', 'Ann')
      const plain = await review(scene, COPY, corrected)
      const difference = [
        officeTexts.differences.title({ count: 1 }),
        '<del>',
        'Kathrine',
        '<ins>',
        'Katherine',
      ] as const
      assertShows(visibleHtml(plain.text), ...difference)
      assertLacks(visibleHtml(plain.text), 'Ann')
      await withChainCommands(chain, async ({ run, key }) => {
        const file = join(scene.folder, 'elections', COPY, 'draft.json')
        const { stderr } = await run(
          'election',
          'draft',
          file,
          '--dry-run',
          '--key',
          await key('administrator 1'),
        )
        assert.match(stderr, /original: 1\n +Question 1: "Kathrine" -> "Katherine"/)
      })
      await browser.sign(plain)
      assertShows((await browser.open(`draft?election=${COPY}`)).text, ...difference)
    }))
})

describe('a meeting of two registrars', () => {
  it('needs only the file of its roll', () => {
    let election: string
    let file: Uint8Array
    return atBothDesks(
      async ({ browser, chain }) => {
        extend(chain, [], Date.now())
        const times = {
          'opens-date': dayIn(3),
          'opens-time': '18:00',
          'closes-date': dayIn(3),
          'closes-time': '23:00',
        }
        const empty = formFields((await browser.open('new-meeting')).text)
        await browser.send('new-meeting', {
          ...empty,
          ...times,
          name: 'Club',
          motions: '2',
          spares: '1',
          passphrase,
        })
        election = elections(chain.state)[0]!.draft.uuid
        await bringList(browser, election, LIST)
        await browser.send('codes', { election, passphrase })
        file = (await browser.send('codes', { election, does: 'handover' })).bytes
      },
      async ({ browser, chain }) => {
        await bringList(browser, election, LIST)
        await browser.sign(await browser.post('compare', { election, passphrase, file }))
        await browser.post('meeting', { election, does: 'unlock', passphrase })
        await browser.send('motion', {
          election,
          number: '1',
          question: 'Chair',
          'places-1': '1',
          candidates: 'Ada',
        })
        await until(
          'the motion is signed',
          async () =>
            elections(chain.state).find(({ draft }) => draft.uuid !== election)?.rolls[0]?.signers[0],
        )
      },
    )
  })
})
