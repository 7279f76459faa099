/** What the desk keeps track of when elections are corrected, or ballot papers and registrars get out of step. */
import { strict as assert } from 'node:assert'
import { join } from 'node:path'
import { namedIn, withClerkDecision } from '../../../../apps/desk/model/paper/copies.ts'
import { ElectionFolder } from '../../../../apps/desk/store/election.ts'
import { type KnownVoter, type PaperFile, paperFileOf } from '../../../../apps/desk/store/paper.ts'
import { isoTime, unwrap } from '../../../../core/base/index.ts'
import { createBallot, credentialSecret } from '../../../../core/election/index.ts'
import {
  draftedAt,
  type ElectionRecord,
  hasCountBegun,
  signTransaction,
} from '../../../../core/ledger/index.ts'
import {
  openPapers,
  type PapersScene,
  succeeded,
  WARD_LIST,
  withPapers,
} from '../../../support/desk/ballot-papers.ts'
import {
  type DeskBrowser,
  type DeskSceneOptions,
  PASSPHRASE as passphrase,
} from '../../../support/desk/desk.ts'
import { formFields } from '../../../support/desk/desk-drafts.ts'
import { plainCodes } from '../../../support/desk/plain-codes.ts'
import { bringList, strike } from '../../../support/desk/registrar.ts'
import { codesIn, LIST, type SparesScene, withSpares } from '../../../support/desk/spares.ts'
import { agreeOn, RELEASE } from '../../../support/ledger/endings.ts'
import {
  aChain,
  anOpenElection,
  aPreparation,
  aRoll,
  beleniosOf,
  cast,
  closeElection,
  extend,
  keyOf,
  privateKeyOf,
  recordOf,
  seededRandom,
} from '../../../support/ledger/ledger-builders.ts'

/** Makes the codes at the desk, and lets the second registrar sign them. */
async function makeCodes(
  scene: PapersScene,
  election: string,
  list: string,
  meanwhile?: () => Promise<void>,
): Promise<void> {
  const browser = await scene.restart()
  await bringList(browser, election, list)
  await browser.send('codes', { election, passphrase })
  await meanwhile?.()
  const made = (name: string): string => plainCodes(scene.folder, election, name)
  const files =
    election === scene.id ? [made('registers.zip')] : [made('roll.json'), '--register', made('register.csv')]
  const voters = await scene.save('own.csv', list)
  succeeded(await scene.as('registrar 2', 'roll', 'sign', election, ...files, '--voters', voters))
}

async function tickCy(scene: PapersScene, election: string, unclear = '', name = 'Cy'): Promise<DeskBrowser> {
  const browser = await scene.restart()
  const { text } = await browser.send('paper', { election, does: 'find', name })
  await browser.send('paper', { election, unclear, voter: /name="voter" value="(\w+)"/.exec(text)![1]! })
  return browser
}

/** Brings a station's list, and returns its preview. */
async function preview(browser: DeskBrowser, election: string, ...names: readonly string[]): Promise<string> {
  await browser.send('paper', { election, does: 'bring', list: Buffer.from(['Name', ...names].join('\n')) })
  return (await browser.open(`paper?election=${election}`)).text
}

/** Presses the button of a preview whose text begins with `label`, and returns the next page. */
async function press(browser: DeskBrowser, page: string, label: string): Promise<string> {
  const form = page.match(/<form.*?<\/form>/gs)!.find((one) => one.includes('name="seen"'))!
  const found = new RegExp(`name="(does|since)"[^>]*value="(\\w+)"[^>]*>${label}`).exec(form)
  assert.ok(found, `the preview has no button "${label}"`)
  return (await browser.send('paper', { ...formFields(form), [found[1]!]: found[2]! })).text
}

/** Brings a list, presses a button of its preview, and returns the next page. */
async function bring(
  scene: PapersScene,
  election: string,
  label: string,
  ...names: readonly string[]
): Promise<string> {
  const browser = await scene.restart()
  return press(browser, await preview(browser, election, ...names), label)
}

/** Signs the ticks, and returns how many voters are named in each of the elections `uuids`. */
async function namedAfterSigning(
  scene: PapersScene,
  election: string,
  uuids: readonly string[] = [election],
): Promise<readonly number[]> {
  await strike(await scene.restart(), election)
  return uuids.map((uuid) => namedIn(recordOf(scene.chain, uuid)))
}

async function strikeCy(scene: PapersScene, election: string): Promise<void> {
  assert.match(await strike(await tickCy(scene, election), election), /You have signed for 1 voter/)
}

async function see(scene: PapersScene, page: string, election: string): Promise<string> {
  return (await (await scene.restart()).open(`${page}?election=${election}`)).text
}

function registerOf({ folder, id }: PapersScene, election: string): readonly string[] {
  return ['--register', plainCodes(folder, election, election === id ? 'registers.zip' : 'register.csv')]
}

async function change(scene: PapersScene, ...args: readonly string[]): Promise<void> {
  for (const one of [1, 2])
    succeeded(await scene.as(`registrar ${one}`, 'change', ...args, '--reason', 'Mistake', '--yes'))
}

async function strikeElsewhere(scene: PapersScene, election: string, name: string): Promise<void> {
  const list = await scene.save('station.csv', `Name\n${name}\n`)
  succeeded(
    await scene.as('registrar 2', 'roll', 'strike', election, list, '--yes', ...registerOf(scene, election)),
  )
}

/** Corrects a ballot paper, and returns the uuid of the copy. That has its roll, but no key. */
async function correctPaper(
  scene: PapersScene,
  place = 0,
  list = WARD_LIST,
  earlier?: string,
  beforeAcceptance?: () => Promise<void>,
): Promise<string> {
  const { uuid, name, questions } = scene.records()[place]!.draft
  const corrects = earlier ?? uuid
  await change(scene, 'cancel', corrects)
  const times = { opensAt: isoTime(Date.now() + 900_000), closesAt: isoTime(Date.now() + 1_500_000) }
  const file = await scene.save(
    'copy.json',
    JSON.stringify({ name, questions, corrects, spares: 2, ...times }),
  )
  const drafted = await scene.as('administrator 1', 'election', 'draft', file, '--json')
  const copy: string = JSON.parse(succeeded(drafted)).election
  await makeCodes(scene, copy, list, beforeAcceptance)
  return copy
}

function makeKey({ chain }: PapersScene, copy: string): void {
  extend(chain, aPreparation(chain.networkId, recordOf(chain, copy).draft, aRoll(1)).keys)
}

/** Closes a copy and releases it, because it waits for the strikes of its original. */
function beginCount({ chain }: PapersScene, copy: string): void {
  closeElection(chain, copy)
  agreeOn(chain, copy, RELEASE)
  extend(chain, [])
  assert.ok(hasCountBegun(recordOf(chain, copy)))
}

function withOpenPapers(
  use: (scene: PapersScene) => Promise<void>,
  options: DeskSceneOptions = {},
): Promise<void> {
  return withPapers(
    async (scene) => {
      await makeCodes(scene, scene.id, WARD_LIST)
      openPapers(scene)
      await use(scene)
    },
    { spares: 2, latestClosing: isoTime(Date.now() + 86_400_000) },
    options,
  )
}

/** Answers the desk's question, signs, and returns how many voters are named in the copy. */
async function answer(scene: PapersScene, election: string, copy: string, does: string): Promise<number> {
  const { chain } = scene
  makeKey(scene, copy)
  const browser = await scene.restart()
  assert.match((await browser.open(`paper?election=${election}`)).text, /1 paper voter can.*value="carry"/s)
  await browser.send('paper', { election, does })
  assert.doesNotMatch(await strike(browser, election), /value="carry"/)
  return namedIn(recordOf(chain, copy))
}

describe('a paper voter from before a correction', () => {
  for (const counts of [true, false])
    it(`is ${counts ? 'struck off again' : 'left alone'} if the clerk says so`, () =>
      withSpares(async (scene) => {
        await makeCodes(scene, scene.uuid, LIST)
        scene.open()
        await strikeCy(scene, scene.uuid)
        const copy = await scene.correct()
        await makeCodes(scene, copy, LIST)
        assert.equal(await answer(scene, copy, copy, counts ? 'carry' : 'no-carry'), Number(counts))
      }))

  it('is struck off the copy of one ballot paper', () =>
    withOpenPapers(async (scene) => {
      await strikeCy(scene, scene.id)
      assert.equal(await answer(scene, scene.id, await correctPaper(scene), 'carry'), 1)
    }))

  it('is struck off the open papers at once, and off the copy when it is ready', () =>
    withOpenPapers(async (scene) => {
      const copy = await correctPaper(scene)
      await strikeCy(scene, scene.id)
      assert.equal(namedIn(scene.records()[2]!), 1)
      assert.equal(await answer(scene, scene.id, copy, 'carry'), 1)
    }))

  it('who must vote again stays on the copy if the tick was not signed yet', () =>
    withOpenPapers(async (scene) => {
      await tickCy(scene, scene.id)
      assert.equal(await answer(scene, scene.id, await correctPaper(scene), 'no-carry'), 0)
    }))

  it("who must vote again stays on the copy if a command reads the desk's file", () =>
    withOpenPapers(async (scene) => {
      const { id, chain } = scene
      await strikeCy(scene, id)
      const earlier = await see(scene, 'paper-file', id)
      const copy = await correctPaper(scene)
      await answer(scene, id, copy, 'no-carry')
      const text = await see(scene, 'paper-file', id)
      const options = ['--yes', ...registerOf(scene, id), ...registerOf(scene, copy)]
      const run = async (name: string, list: string): Promise<string> =>
        succeeded(
          await scene.as('registrar 2', 'roll', 'strike', id, await scene.save(name, list), ...options),
        )
      await assert.rejects(run('unread.csv', text.replace('copies', 'remark')), /needs a newer psephos/)
      await run('desk.csv', text)
      const alone = [copy, await scene.save('desk.csv', text), '--yes', ...registerOf(scene, copy)]
      succeeded(await scene.as('registrar 2', 'roll', 'strike', ...alone))
      await run('earlier.csv', earlier)
      await run('older.csv', earlier.replace(/,\w*$/gm, ''))
      assert.equal(recordOf(chain, copy).paper, undefined)
      assert.deepEqual(scene.records()[2]!.paper?.lists.slice(0, 2), [1, 1])
      await run('plain.csv', 'Name\nCy\nBen\n')
      assert.equal(namedIn(recordOf(chain, copy)), 1)
      await strikeElsewhere(scene, copy, 'Cy')
      assert.equal(namedIn(recordOf(chain, copy)), 2)
    }))

  it('who must vote again is struck off the copy by a later file, but not by an earlier one', () =>
    withOpenPapers(async (scene) => {
      const { id: election, chain } = scene
      await strikeCy(scene, election)
      const earlier = await see(scene, 'paper-file', election)
      const copy = await correctPaper(scene)
      await answer(scene, election, copy, 'no-carry')
      const browser = await scene.restart()
      const namedAfter = async (text: string): Promise<number> => {
        await browser.send('paper', { election, does: 'take-over', file: Buffer.from(text) })
        await strike(browser, election)
        return namedIn(recordOf(chain, copy))
      }
      assert.equal(await namedAfter(earlier), 0)
      const ofOlderDesk = earlier.replace(/,\w*$/gm, '')
      assert.equal(await namedAfter(ofOlderDesk), 0)
      assert.match((await browser.open(`paper?election=${election}`)).text, /value="carry".*Cy/s)
      await browser.send('paper', { election, does: 'no-carry' })
      assert.equal(await namedAfter(earlier.replace(/none$/m, `${copy}=yes`)), 1)
    }))

  it('is asked about for each of two copies', () =>
    withOpenPapers(async (scene) => {
      const { id: election, chain } = scene
      await strikeCy(scene, election)
      const copies = [
        await correctPaper(scene),
        await correctPaper(scene, 2, WARD_LIST.replace(/^.*(Ada|Ben).*\n/gm, '')),
      ]
      for (const copy of copies) makeKey(scene, copy)
      const browser = await scene.restart()
      for (const does of ['carry', 'no-carry']) {
        const { text } = await browser.open(`paper?election=${election}`)
        await browser.send('paper', {
          election,
          does,
          copy: /name="copy" value="(\w+)"/.exec(text)?.[1] ?? '',
        })
      }
      await strike(browser, election)
      assert.deepEqual(
        copies.map((copy) => namedIn(recordOf(chain, copy))),
        [1, 0],
      )
    }))

  it('is still asked about during the count at a desk without ticks', () =>
    withSpares(async (scene) => {
      await makeCodes(scene, scene.uuid, LIST)
      scene.open()
      await strikeElsewhere(scene, scene.uuid, 'Cy')
      const copy = await scene.correct()
      await makeCodes(scene, copy, LIST)
      makeKey(scene, copy)
      extend(scene.chain, [], recordOf(scene.chain, copy).draft.opensAt)
      beginCount(scene, copy)
      assert.match(await see(scene, 'paper', copy), /value="carry"/)
      await (await scene.restart()).send('paper', { election: copy, does: 'no-carry' })
      assert.doesNotMatch(await see(scene, 'paper', copy), /value="carry"/)
    }))

  for (const isRenamed of [false, true])
    it(`is looked for after the closing if ${isRenamed ? 'the name is unclear' : 'no clerk has decided'}`, () =>
      withSpares(async (scene) => {
        await makeCodes(scene, scene.uuid, LIST)
        scene.open()
        await strikeCy(scene, scene.uuid)
        const copy = await scene.correct()
        await makeCodes(scene, copy, isRenamed ? LIST.replace('Cy', 'Cy Lee') : LIST)
        makeKey(scene, copy)
        extend(scene.chain, [], recordOf(scene.chain, copy).draft.opensAt)
        const carry = async () => (await scene.restart()).send('paper', { election: copy, does: 'carry' })
        if (isRenamed) await carry()
        beginCount(scene, copy)
        assert.doesNotMatch(await see(scene, 'election', copy), /nothing to do/)
        const page = await see(scene, 'paper', copy)
        assert.match(page, isRenamed ? /Still to be found.*Cy/s : /value="carry".*Cy/s)
        await (isRenamed ? tickCy(scene, copy, /name="unclear" value="([^"]+)"/.exec(page)![1]) : carry())
        assert.match(await see(scene, 'paper', copy), /1 voter was ticked off.*value="twice"/s)
      }))

  it('is a task on the copy although the clerk dismissed as many strikes of the original', () =>
    withOpenPapers(async (scene) => {
      const { id: election } = scene
      await strikeElsewhere(scene, election, 'Cy')
      const counters = /name="counters" value="([^"]+)"/.exec(await see(scene, 'paper', election))![1]!
      await (await scene.restart()).send('paper', { election, does: 'dismiss', counters })
      const copy = await correctPaper(scene)
      await answer(scene, election, copy, 'no-carry')
      await strikeElsewhere(scene, copy, 'Ben')
      assert.ok(/1 paper voter can/.test(await see(scene, 'paper', election)))
    }))

  it('who must vote again is struck off the copy only by a new tick', () =>
    withOpenPapers(async (scene) => {
      const { id: election, chain } = scene
      await strikeCy(scene, election)
      const copy = await correctPaper(scene)
      assert.equal(await answer(scene, election, copy, 'no-carry'), 0)
      const file = Buffer.from(await see(scene, 'paper-file', election))
      // Act as a desk that has not signed for this voter yet.
      await paperFileOf({ path: join(scene.folder, 'elections', election) }).change((all) => ({
        ...all,
        sent: [],
      }))
      const browser = await scene.restart()
      await browser.send('paper', { election, does: 'take-over', file })
      assert.match(await strike(browser, election), /You have signed for 1 voter/)
      assert.equal(recordOf(chain, copy).paper, undefined)
      await strikeCy(scene, election)
      assert.equal(namedIn(recordOf(chain, copy)), 1)
    }))
})

describe('a list that comes after paper ballots were ruled out', () => {
  /** Corrects an election or its copy, and returns the new copy, which has the voters of `list`. */
  async function correct(scene: SparesScene, corrects: string, list = LIST): Promise<string> {
    const copy = await scene.correct({}, corrects)
    await makeCodes(scene, copy, list)
    return copy
  }

  /** Rules out Cy's paper ballot in a copy with the voters of `list`. */
  function withCopy(use: (scene: SparesScene, copy: string) => Promise<void>, list = LIST): Promise<void> {
    return withSpares(async (scene) => {
      await makeCodes(scene, scene.uuid, LIST)
      scene.open()
      await strikeCy(scene, scene.uuid)
      const copy = await correct(scene, scene.uuid, list)
      await answer(scene, copy, copy, 'no-carry')
      await use(scene, copy)
    })
  }

  /** Rules out Cy's paper ballot on the first ballot paper. */
  function withCopyOfPaper(use: (scene: PapersScene, copy: string) => Promise<void>): Promise<void> {
    return withOpenPapers(async (scene) => {
      await strikeCy(scene, scene.id)
      const copy = await correctPaper(scene)
      await answer(scene, scene.id, copy, 'no-carry')
      await use(scene, copy)
    })
  }

  it('strikes off no earlier voter whose name has changed', () =>
    withCopy(
      async (scene, copy) => {
        assert.match(
          await bring(scene, copy, 'No', 'Cy Lee', 'Ben'),
          /a list of only the people who voted after/,
        )
        await bring(scene, copy, 'Yes', 'Ben')
        assert.deepEqual(await namedAfterSigning(scene, copy), [1])
      },
      LIST.replace('Cy,13', 'Cy Lee,13'),
    ))

  it('leaves an unclear name to search for only after the answer Yes', () =>
    withCopy(async (scene, copy) => {
      assert.doesNotMatch(await bring(scene, copy, 'No', 'Sy'), /Still to be found/)
      assert.match(await bring(scene, copy, 'Yes', 'Sy'), /Still to be found/)
      await tickCy(scene, copy, 'Sy')
      assert.deepEqual(await namedAfterSigning(scene, copy), [1])
    }))

  it('needs its own answer, which holds only for the list in the preview', () =>
    withCopy(async (scene, election) => {
      await bring(scene, election, 'No', 'Cy', 'Ben')
      const browser = await scene.restart()
      const first = await preview(browser, election, 'Ben')
      const second = await preview(browser, election, 'Cy', 'Ben', 'Ada')
      assert.doesNotMatch(second, /All voted before/)
      assert.match(await press(browser, first, 'Yes'), /Did everybody on this list vote after/)
      await browser.send('paper', { election, does: 'take', seen: formFields(second).seen! })
      await browser.send('paper', { election, does: 'take', seen: formFields(second).seen!, since: '0' })
      assert.match(await press(browser, second, 'No'), /Nobody is ticked off now/)
    }))

  it('strikes off a voter who has voted on paper again, despite unknown fields in the file', () =>
    withCopy(async (scene, copy) => {
      const file = paperFileOf({ path: join(scene.folder, 'elections', copy) })
      await file.change((all) => ({ ...all, again: ['00'], ruledOut: [{ name: 'Cy', about: '13' }] }))
      await bring(scene, copy, 'Yes', 'Cy', 'Ben')
      assert.deepEqual(await namedAfterSigning(scene, copy), [2])
    }))

  for (const does of ['carry', 'no-carry'])
    it(`is dated by the last correction that ruled out ballots, after "${does}" in a second copy`, () =>
      withCopy(async (scene, first) => {
        await strikeCy(scene, first)
        const second = await correct(scene, first)
        await answer(scene, second, second, does)
        const time = draftedAt(recordOf(scene.chain, does === 'carry' ? first : second))
        const browser = await scene.restart()
        const page = await preview(browser, second, 'Cy', 'Ben')
        assert.match(page, new RegExp(`value="${time}"[^>]*>Yes`))
        await press(browser, page, 'Yes')
        assert.deepEqual(await namedAfterSigning(scene, second), [2])
      }))

  it('is not read before the clerk has decided on a second copy, although no voter of the first is known', () =>
    withCopy(async (scene, first) => {
      const second = await correct(scene, first)
      makeKey(scene, second)
      const browser = await scene.restart()
      assert.match(await preview(browser, second, 'Ben'), /value="no-carry"/)
      const { text } = await browser.send('paper', { election: second, does: 'no-carry' })
      assert.match(text, new RegExp(`value="${draftedAt(recordOf(scene.chain, second))}"[^>]*>Yes`))
    }))

  it('strikes earlier voters off the other ballot papers, and later ones off the copy, too', () =>
    withCopyOfPaper(async (scene, copy) => {
      const { id } = scene
      assert.match(await bring(scene, id, 'No', 'Cy', 'Ben'), /Nobody is ticked off now.*separate lists/s)
      await bring(scene, id, 'All voted before', 'Cy', 'Ben')
      assert.match(await strike(await scene.restart(), id), /signed for 2 voters/)
      assert.equal(namedIn(recordOf(scene.chain, copy)), 0)
      await bring(scene, id, 'Yes', 'Cy')
      assert.deepEqual(await namedAfterSigning(scene, id, [copy]), [1])
    }))

  it('passes its answer on to its unclear names, and to no later list', () =>
    withCopyOfPaper(async (scene, copy) => {
      const { id } = scene
      await bring(scene, id, 'All voted before', 'Zed')
      await bring(scene, id, 'Yes', 'Zed')
      const [, later = ''] = (await paperFileOf({ path: join(scene.folder, 'elections', id) }).read()).unclear
      assert.match(later, /^Zed \(.* – …\)$/)
      await tickCy(scene, id, 'Zed')
      assert.deepEqual(await namedAfterSigning(scene, id, [copy]), [0])
      await tickCy(scene, id, later)
      assert.deepEqual(await namedAfterSigning(scene, id, [copy]), [1])
      await bring(scene, id, 'All voted before', 'Zed')
      assert.match(await strike(await tickCy(scene, id, 'Zed', 'Ben'), id), /signed for 2 voters/)
      assert.equal(namedIn(recordOf(scene.chain, copy)), 1)
    }))

  it('waits for the decision on earlier ballots, even if these have only unclear names', () =>
    withOpenPapers(async (scene) => {
      const { id: election } = scene
      await bring(scene, election, 'Continue', 'Zed')
      const stale = await preview(await scene.restart(), election, 'Zed', 'Ben')
      makeKey(scene, await correctPaper(scene))
      const browser = await scene.restart()
      assert.match(await press(browser, stale, 'Tick off'), /value="carry"/)
      const { text } = await browser.send('paper', { election, does: 'no-carry' })
      assert.match(text, /Did everybody on this list vote after/)
    }))

  it('can be from between the corrections of two ballot papers', () =>
    withCopyOfPaper(async (scene, first) => {
      const { id } = scene
      const second = await correctPaper(scene, 2, WARD_LIST.replace(/^.*(Ada|Ben).*\n/gm, ''))
      await answer(scene, id, second, 'no-carry')
      await bring(scene, id, 'All voted between', 'Cy')
      assert.deepEqual(await namedAfterSigning(scene, id, [first, second]), [1, 0])
    }))

  it('keeps its answer if the second copy of a ballot paper is not ready yet', () =>
    withCopyOfPaper(async (scene, first) => {
      const { id } = scene
      const second = await correctPaper(scene, 0, WARD_LIST, first)
      await bring(scene, id, 'All voted before', 'Ben')
      await bring(scene, id, 'Yes', 'Cy')
      makeKey(scene, second)
      await (await scene.restart()).send('paper', { election: id, does: 'carry' })
      assert.deepEqual(await namedAfterSigning(scene, id, [second]), [1])
    }))
})

describe('the number of named voters', () => {
  it('has a waiting ticket once, and no retracted one', () => {
    const tickets = { named: 3, waiting: 2, absent: 0, opened: 0 }
    const chain = aChain()
    assert.equal(namedIn({ ...recordOf(chain, anOpenElection(chain)), tickets } as never), 2)
  })
})

describe("the clerk's answer on a corrected ballot paper", () => {
  const aCopy = (uuid: string, named = 0): ElectionRecord => ({ draft: { uuid }, paper: { named } }) as never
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
      }))
      const copy = await scene.correct()
      await makeCodes(scene, copy, LIST)
      await answer(scene, copy, copy, 'carry')
      assert.match(await see(scene, 'paper', copy), /Zed/)
      // A task names its voter only while the register is unlocked.
      assert.match(await see(scene, 'election', copy), /href="spares[^>]*>Hand out a spare letter/)
      const browser = await scene.restart()
      await browser.send('paper', { election: copy, does: 'drop', unclear: 'Zed' })
      const tasks = async (): Promise<string> => (await browser.open(`election?election=${copy}`)).text
      assert.match(await tasks(), /counted twice.*Give spare letter 1 to .*Ada/s)
      const { progress } = new ElectionFolder({ path: folder } as never, copy)
      await progress.change((before) => ({ ...before, needsLetters: true }))
      assert.doesNotMatch(await tasks(), /Give spare letter/)
    }))

  it('does not bring back a voter who is removed after a replacement', () =>
    withOpenPapers(async (scene) => {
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
      assert.match(text, /have removed/)
    }))
})

describe('an act that is partly made', () => {
  it('asks registrars who struck off different voters to swap files', () =>
    withOpenPapers(async (scene) => {
      await strikeElsewhere(scene, scene.id, 'Ben')
      const browser = await tickCy(scene, scene.id)
      assert.match(
        (await browser.open(`strike?election=${scene.id}`)).text,
        /2 of these must sign.*registrar 2.*Deadline/s,
      )
      assert.match(await strike(browser, scene.id), /Send your file.*value="take-over".*view=handover/s)
    }))

  it('names only the extended ballot papers, and in version 4 asks to extend the others', () =>
    withOpenPapers(
      async (scene) => {
        const { chain, id } = scene
        const { uuid, closesAt: from } = scene.records()[0]!.draft
        const request = {
          change: { kind: 'move', from, to: from + 3_600_000 },
          reason: 'Storm',
          expiresAt: from,
        } as const
        const move = (uuid: string): void => {
          for (const name of ['registrar 1', 'registrar 2']) {
            const body = {
              kind: 'change',
              uuid,
              registrar: keyOf(name),
              request,
              isRetraction: false,
            } as const
            extend(chain, [signTransaction(chain.networkId, body, privateKeyOf(name))])
          }
        }
        move(uuid)
        assert.match(await see(scene, 'election', id), /act=move.*Mayor\s+The registrars moved/s)
        for (const { draft } of scene.records().slice(1)) move(draft.uuid)
        const page = await see(scene, 'election', id)
        assert.match(page, /Town day\s+The registrars moved/)
        assert.doesNotMatch(page, /other ballot papers, too/)
      },
      { protocolVersion: 4 },
    ))
})

describe('a code that was replaced after the codes of a corrected ballot paper were made', () => {
  it('must be revoked there before the release, if it has voted', () =>
    withOpenPapers(async (scene) => {
      const { id, chain, folder } = scene
      const copy = await correctPaper(scene, 0, WARD_LIST, undefined, () =>
        change(scene, 'replace', id, 'Cy', ...registerOf(scene, id)),
      )
      makeKey(scene, copy)
      extend(chain, [], recordOf(chain, copy).draft.opensAt)
      const secret = credentialSecret(copy, codesIn(plainCodes(folder, id, 'credentials.csv'))[3]!)
      extend(chain, [
        cast(unwrap(createBallot(beleniosOf(chain, copy), secret, [[1, 0]], seededRandom('thief')))),
      ])
      // A standstill over the closing lets the count wait.
      extend(chain, [], recordOf(chain, copy).draft.closesAt)
      const browser = await scene.restart()
      const preview = await browser.open(`release?election=${id}`)
      assert.match(preview.text, /Cy.*revoked on another ballot paper/s)
      assert.match((await browser.sign(preview)).text, /You have signed/)
      const [packed, own] = [
        plainCodes(folder, id, 'registers.zip'),
        plainCodes(folder, copy, 'register.csv'),
      ]
      const files = ['--register', packed, '--other-registers', own, '--out', `${folder}-voted.csv`]
      assert.match(succeeded(await scene.as('', 'roll', 'voted', id, ...files)), /1 of 5 voters/)
      succeeded(await scene.as('registrar 2', 'election', 'release', id, '--yes', '--register', packed, own))
      assert.equal(recordOf(chain, copy).voted, 0)
      assert.match(await see(scene, 'release', id), /Electronic ballots that count/)
    }))
})
