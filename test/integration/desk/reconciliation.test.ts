/** Paper is reconciled before the count: at the first registrar's desk, and by the second one's commands. */
import { strict as assert } from 'node:assert'
import { readFileSync } from 'node:fs'
import { toHex } from '../../../core/base/bytes.ts'
import { provisionsOf } from '../../../core/ledger/record/course.ts'
import { isCancelledAfterCount } from '../../../core/ledger/record/status.ts'
import { undecidedStrikes } from '../../../core/ledger/tickets/tickets.ts'
import { succeeded } from '../../support/desk/ballot-papers.ts'
import {
  atADesk,
  type DeskBrowser,
  type DeskReply,
  PASSPHRASE as passphrase,
} from '../../support/desk/desk.ts'
import { formFields } from '../../support/desk/desk-drafts.ts'
import { aClosedVote, agreeOnTotals, duePages, publishCopy, soon, voted } from '../../support/desk/ending.ts'
import { visibleHtml } from '../../support/desk/page-rules.ts'
import { plainCodes } from '../../support/desk/plain-codes.ts'
import { bringList, strike } from '../../support/desk/registrar.ts'
import { sharedScene } from '../../support/desk/shared-scene.ts'
import { assertLacks, assertShows } from '../../support/desk/shows.ts'
import { assertStaleSignsNothing, problemCodes } from '../../support/desk/signing.ts'
import { signingForm } from '../../support/desk/signing-form.ts'
import { codesIn, LIST, type SparesScene, withSpares } from '../../support/desk/spares.ts'
import { changeTexts, officeTexts, texts } from '../../support/desk/texts.ts'
import {
  agreeOn,
  CANCEL,
  decryptBy,
  electorateDrafts,
  RELEASE,
  requestedBy,
  strikeOff,
} from '../../support/ledger/endings.ts'
import {
  aPreparation,
  aRoll,
  closeElection,
  extend,
  recordOf,
  type TestChain,
} from '../../support/ledger/ledger-builders.ts'
import type { CommandRun } from '../../support/processes/command-line.ts'

const RECONCILED = { paper: true, release: true, reconcile: true, leastBallots: 3 } as const
const EVERY_BALLOT = { paper: true, release: true, reconcile: true } as const
const FILE = { paper: true, reconcile: true }

/** Follows the link of a page whose address begins with `path`. */
function follow(browser: DeskBrowser, { text }: DeskReply, path: string): Promise<DeskReply> {
  return browser.open(new RegExp(`href="(${path}[^"]*)"`).exec(text)![1]!.replaceAll('&amp;', '&'))
}

function fileOf({ folder }: SparesScene, election: string, name: string): string {
  return plainCodes(folder, election, name)
}

async function cosignRoll(scene: SparesScene, election: string, ...more: string[]): Promise<CommandRun> {
  const lists = ['--voters', scene.path('list.csv'), '--register', fileOf(scene, election, 'register.csv')]
  return scene.as(
    'registrar 2',
    'roll',
    'sign',
    election,
    fileOf(scene, election, 'roll.json'),
    ...lists,
    ...more,
  )
}

/** Gives `roll strike` or `unstrike` for one voter. */
async function byCommand(
  scene: SparesScene,
  by: number,
  [command, election, name]: readonly [string, string, string],
  ...more: string[]
): Promise<CommandRun> {
  const files = [
    await scene.save('station.csv', `Name\n${name}\n`),
    '--register',
    fileOf(scene, election, 'register.csv'),
  ]
  return scene.as(`registrar ${by}`, 'roll', command, election, ...files, '--yes', ...more)
}

/** Ada has voted online, and both registrars have struck her off by commands. The desk has made the codes. */
const withAdaStruck = sharedScene<[SparesScene]>((use) =>
  withSpares(async (scene) => {
    const { browser, uuid: election } = scene
    await bringList(browser, election, LIST)
    await browser.send('codes', { election, passphrase })
    succeeded(await cosignRoll(scene, election))
    scene.open()
    scene.vote(codesIn(fileOf(scene, election, 'credentials.csv'))[0]!)
    for (const by of [1, 2]) succeeded(await byCommand(scene, by, ['strike', election, 'Ada']))
    await use(scene)
  }, FILE),
)

describe('the release of an election with paper', () => {
  it('needs the totals, and an answer about a late list', () =>
    atADesk(async (scene) => {
      const { browser: first, chain, restart } = scene
      const election = aClosedVote(chain, EVERY_BALLOT, [3, 2])
      assert.deepEqual(await duePages(first, election), ['totals'])
      const { text } = await first.open(`release?election=${election}`)
      assertShows(text, texts.elections.obstacles['no-totals'])
      assertLacks(text, texts.deadlines.plain(), officeTexts.signing.deadline)

      agreeOnTotals(chain, election, 1, 0)
      const browser = await restart()
      const asking = await browser.open(`release?election=${election}`)
      assert.deepEqual([problemCodes(asking), signingForm(asking.text)], [['paper-differs'], undefined])
      const answered = await browser.post('release', formFields(asking.text))
      const more = await assertStaleSignsNothing({ browser, chain }, answered, () =>
        agreeOnTotals(chain, election, 2, 0),
      )
      assertShows(more, texts.ending.canMend)

      strikeOff(chain, election, 0, 1)
      const reconciled = await browser.post('release', { election })
      assert.deepEqual(problemCodes(reconciled), [])
      assertShows(await browser.sign(reconciled), texts.plans.retract)
    }))

  it('offers to reopen short wards, shows each ward, and lets no differences cancel out', () =>
    atADesk(async ({ browser: first, chain, restart }) => {
      const terms = soon(chain)
      const closing = {
        earliest: terms.closesAt!,
        latest: terms.closesAt! + 86_400_000,
        reopenMs: 0,
        leastVoters: 3,
      }
      const drafts = electorateDrafts(chain, { ...RECONCILED, closing }, [terms, terms])
      const [north = '', south = ''] = voted(chain, drafts, 2, 1)
      strikeOff(chain, south, 0, 1)
      extend(chain, [], terms.closesAt)
      assert.deepEqual(await duePages(first, north), ['changes', 'totals'])
      assertShows(await first.open(`changes?election=${north}`), 'Ward 2', 'act=reopen')
      agreeOnTotals(chain, north, 1, 0)
      assert.deepEqual(await duePages(await restart(), north), [])
      agreeOnTotals(chain, south, 1, 0)
      const browser = await restart()
      const asking = await browser.open(`release?election=${north}`)
      assert.deepEqual(problemCodes(asking), ['count-sealed', 'paper-differs'])
      assert.equal(asking.text.match(/href="totals/g)?.length, 2)
      const preview = await browser.post('release', formFields(asking.text))
      const shown = visibleHtml(preview.text).replace(/(?:<[^>]*>|\s)+/g, ' ')
      assert.match(
        shown,
        /Ward 1 .* 3 0 0 ≠ 1 .*Ward 2 .*Electronic ballots that stay sealed[^.]*: 1\. \d 0 2 ≠ 1/,
      )
      assertShows(await browser.sign(preview), texts.plans.retract)
    }))
})

describe('a wrong strike that both registrars have signed', () => {
  it('is taken back at the desk, and by a command with the own register', () =>
    withAdaStruck(async (scene) => {
      const { uuid: election, record } = scene
      const browser = await scene.restart()
      const choose = async (page: string, name: string): Promise<DeskReply> => {
        const { text } = await browser.send(page, { election, does: 'find', name })
        return browser.post(page, { election, voter: /name="voter" value="(\w+)"/.exec(text)![1]! })
      }
      await choose('paper', 'Ada')
      await strike(browser, election)
      assertShows(await choose('unstrike', 'Ben'), officeTexts.ending.notStruck())
      assertShows(await browser.sign(await choose('unstrike', 'Ada')), texts.plans.requests)
      assert.equal(record().voted, 0)
      const id = toHex(record().requests!.waiting[0]!.id).slice(0, 40)
      assertShows(
        (await scene.as('registrar 2', 'change', 'sign', election, id, '--yes')).stderr,
        'roll unstrike',
      )
      succeeded(await byCommand(scene, 2, ['unstrike', election, 'Ada']))
      assert.equal(record().voted, 1)
      assertLacks(await (await scene.restart()).open(`paper?election=${election}`), texts.unstrike.lapsed)
    }))

  it("is a task with the voter's name at the second desk", () =>
    withAdaStruck(async (scene) => {
      const ask = (...reason: string[]) => byCommand(scene, 2, ['unstrike', scene.uuid, 'Ada'], ...reason)
      assertShows((await ask()).stderr, '--reason')
      assert.match((await ask('--reason', 'Ada was away')).stderr, /leave the voter's name out/)
      succeeded(await ask('--reason', 'Wrong line'))
      const browser = await scene.restart()
      const preview = await follow(browser, await browser.open(`election?election=${scene.uuid}`), 'request')
      assertShows(preview, 'Ada', 'Wrong line')
      await browser.sign(preview)
      assert.equal(scene.record().voted, 1)
    }))
})

describe("the signature under a copy's roll", () => {
  function makeKey({ chain }: SparesScene, copy: string): void {
    extend(chain, aPreparation(chain.networkId, recordOf(chain, copy).draft, aRoll(1)).keys)
  }
  const answering = (scene: SparesScene, what: string): string[] => [
    '--old-register',
    fileOf(scene, scene.uuid, 'register.csv'),
    '--earlier-paper',
    what,
  ]

  /** Publishes the roll of a copy at the desk. */
  async function aCopy(scene: SparesScene, carry: string): Promise<string> {
    const election = await scene.correct(FILE)
    const browser = await scene.restart()
    await bringList(browser, election, LIST)
    const { text } = await browser.send('codes', { election, passphrase })
    assertShows(text, texts.ending.carryQuestion({ count: 1 }))
    await browser.send('codes', { election, carry, passphrase })
    return election
  }

  /** Lets Ben vote on paper, closes the copy, and returns what command and desk say at its release. */
  async function releasing(scene: SparesScene, copy: string): Promise<readonly [string, DeskReply]> {
    const { chain } = scene
    for (const by of [1, 2]) succeeded(await byCommand(scene, by, ['strike', copy, 'Ben']))
    extend(chain, [], recordOf(chain, copy).draft.opensAt)
    closeElection(chain, copy)
    agreeOnTotals(chain, copy, 1, 0)
    const { stderr } = await scene.as('registrar 2', 'election', 'release', copy)
    return [stderr, await (await scene.restart()).open(`release?election=${copy}`)]
  }

  it('also signs the earlier strikes by a command, and leaves a task at the desk that signed first', () =>
    withAdaStruck(async (scene) => {
      const election = await aCopy(scene, 'yes')
      makeKey(scene, election)
      succeeded(await cosignRoll(scene, election, ...answering(scene, 'count')))
      const browser = await scene.restart()
      assert.equal((await duePages(browser, election))[0], 'paper')
      await browser.send('paper', { election, does: 'carry' })
      await strike(browser, election)
      assert.equal(recordOf(scene.chain, election).paper?.struck, 1)
    }))

  it('also signs the earlier strikes at the desk', () =>
    withAdaStruck(async (scene) => {
      const { as, path, chain } = scene
      const election = await scene.correct(FILE)
      makeKey(scene, election)
      const voters = ['--voters', path('list.csv')]
      const codes = fileOf(scene, scene.uuid, '')
      succeeded(
        await as('', 'credentials', 'copy', codes, '--election', election, ...voters, '--out', path('copy')),
      )
      const publishing = ['roll', 'publish', election, path('copy/roll.json'), ...voters]
      assertShows(
        succeeded(await as('registrar 2', ...publishing, ...answering(scene, 'count'))),
        'psephos roll carry',
      )
      const browser = await scene.restart()
      await bringList(browser, election, LIST)
      const [roll, register] = [readFileSync(path('copy/roll.json')), readFileSync(path('copy/register.csv'))]
      await browser.send('compare', { election, roll, register, passphrase })
      await browser.send('compare', { election, carry: 'yes', passphrase })
      assert.equal(undecidedStrikes(recordOf(chain, election)), 1)
    }))

  it('lets no new paper voter hide an earlier one at the release', () =>
    withAdaStruck(async (scene) => {
      const election = await aCopy(scene, 'yes')
      succeeded(await cosignRoll(scene, election, ...answering(scene, 'count')))
      makeKey(scene, election)
      const browser = await scene.restart()
      const { text } = await browser.send('paper', { election, does: 'carry' })
      await browser.send('paper', {
        election,
        does: 'untick',
        voter: /name="voter" value="(\w+)"/.exec(text)![1]!,
      })
      const [told, page] = await releasing(scene, election)
      assertShows(told, officeTexts.ending.uncarried({ count: 1 }))
      assert.deepEqual([problemCodes(page), signingForm(page.text)], [['strikes-uncarried'], undefined])
      assertShows(page, 'Ada')
    }))

  it('leaves no question and no warning if the earlier ballots are void', () =>
    withAdaStruck(async (scene) => {
      const election = await aCopy(scene, 'no')
      makeKey(scene, election)
      succeeded(await cosignRoll(scene, election, ...answering(scene, 'void')))
      const [told, page] = await releasing(scene, election)
      assertLacks(told, officeTexts.ending.uncarried(), officeTexts.ending.uncompared())
      assert.ok(signingForm(page.text))
    }))
})

describe('a result with a paper ballot that has no strike', () => {
  function aResult(chain: TestChain, votes: readonly [number, number]): string {
    const election = aClosedVote(chain, EVERY_BALLOT, votes)
    agreeOnTotals(chain, election, 1, 0)
    agreeOn(chain, election, RELEASE)
    extend(chain, [])
    decryptBy(chain, election)
    extend(chain, [requestedBy(chain, 'registrar 2', election, CANCEL)])
    return election
  }

  it('can be voided and held again if that ballot could change it', () =>
    atADesk(async ({ browser, chain }) => {
      const election = aResult(chain, [2, 2])
      const offers = await browser.open(`changes?election=${election}`)
      assert.deepEqual(offers.text.match(/act=\w+/g), ['act=void'])
      const { reason } = recordOf(chain, election).requests!.waiting[0]!
      const after = await browser.send('change', { election, act: 'void', reason, passphrase })
      assertShows(after, changeTexts.course.voided(), texts.ending.again)
      assert.ok(isCancelledAfterCount(recordOf(chain, election)))
      assert.deepEqual(provisionsOf(recordOf(chain, await publishCopy(browser, after))), EVERY_BALLOT)
    }))

  it('cannot be voided if its verdict stands, even if another registrar asks', () =>
    atADesk(async ({ browser, chain }) => {
      const election = aResult(chain, [4, 0])
      const offers = await browser.open(`changes?election=${election}`)
      assertLacks(offers, 'act=')
      assert.match((await follow(browser, offers, 'request')).text, /no verdict is withheld/)
    }))
})
