/** Corrects elections and ballot papers that have voters on paper. The second registrar works with commands. */
import { strict as assert } from 'node:assert'
import { namedIn } from '../../../apps/office/acts/strike/standing.ts'
import { isoTime } from '../../../core/base/iso-time.ts'
import { hasCountBegun } from '../../../core/ledger/record/status.ts'
import { agreeOn, RELEASE } from '../ledger/endings.ts'
import { aPreparation, aRoll, closeElection, extend, recordOf } from '../ledger/ledger-builders.ts'
import { openPapers, type PapersScene, succeeded, WARD_LIST, withPapers } from './ballot-papers.ts'
import { type DeskBrowser, type DeskSceneOptions, PASSPHRASE as passphrase } from './desk.ts'
import { formFields } from './desk-drafts.ts'
import { plainCodes } from './plain-codes.ts'
import { bringList, strike } from './registrar.ts'
import { LIST, type SparesScene, withSpares } from './spares.ts'

/** Makes the codes at the desk, and lets the second registrar sign them. */
export async function makeCodes(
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
  // Only the desk decides on earlier paper voters in these scenes.
  files.push('--earlier-paper', 'void')
  succeeded(await scene.as('registrar 2', 'roll', 'sign', election, ...files, '--voters', voters))
}

export async function tickCy(
  scene: PapersScene,
  election: string,
  unclear = '',
  name = 'Cy',
): Promise<DeskBrowser> {
  const browser = await scene.restart()
  const { text } = await browser.send('paper', { election, does: 'find', name })
  await browser.send('paper', { election, unclear, voter: /name="voter" value="(\w+)"/.exec(text)![1]! })
  return browser
}

/** Brings a station's list, and returns its preview. */
export async function preview(
  browser: DeskBrowser,
  election: string,
  ...names: readonly string[]
): Promise<string> {
  await browser.send('paper', { election, does: 'bring', list: Buffer.from(['Name', ...names].join('\n')) })
  return (await browser.open(`paper?election=${election}`)).text
}

/** Presses the button of a preview whose text begins with `label`, and returns the next page. */
export async function press(browser: DeskBrowser, page: string, label: string): Promise<string> {
  const form = page.match(/<form.*?<\/form>/gs)!.find((one) => one.includes('name="seen"'))!
  const found = new RegExp(`name="(does|since)"[^>]*value="(\\w+)"[^>]*>${label}`).exec(form)
  assert.ok(found, `the preview has no button "${label}"`)
  return (await browser.send('paper', { ...formFields(form), [found[1]!]: found[2]! })).text
}

/** Brings a list, presses a button of its preview, and returns the next page. */
export async function bring(
  scene: PapersScene,
  election: string,
  label: string,
  ...names: readonly string[]
): Promise<string> {
  const browser = await scene.restart()
  return press(browser, await preview(browser, election, ...names), label)
}

/** Signs the ticks, and returns how many voters are named in each of the elections `uuids`. */
export async function namedAfterSigning(
  scene: PapersScene,
  election: string,
  uuids: readonly string[] = [election],
): Promise<readonly number[]> {
  await strike(await scene.restart(), election)
  return uuids.map((uuid) => namedIn(recordOf(scene.chain, uuid)))
}

export async function strikeCy(scene: PapersScene, election: string): Promise<void> {
  assert.match(await strike(await tickCy(scene, election), election), /You have signed for 1 voter/)
}

export async function see(scene: PapersScene, page: string, election: string): Promise<string> {
  return (await (await scene.restart()).open(`${page}?election=${election}`)).text
}

export function registerOf({ folder, id }: PapersScene, election: string): readonly string[] {
  return ['--register', plainCodes(folder, election, election === id ? 'registers.zip' : 'register.csv')]
}

export async function change(scene: PapersScene, ...args: readonly string[]): Promise<void> {
  for (const one of [1, 2])
    succeeded(await scene.as(`registrar ${one}`, 'change', ...args, '--reason', 'Mistake', '--yes'))
}

export async function strikeElsewhere(scene: PapersScene, election: string, name: string): Promise<void> {
  const list = await scene.save('station.csv', `Name\n${name}\n`)
  succeeded(
    await scene.as('registrar 2', 'roll', 'strike', election, list, '--yes', ...registerOf(scene, election)),
  )
}

/** Corrects a ballot paper, and returns the uuid of the copy. That has its roll, but no key. */
export async function correctPaper(
  scene: PapersScene,
  place = 0,
  list: string = WARD_LIST,
  earlier?: string,
  beforeAcceptance?: () => Promise<void>,
  fields: object = {},
): Promise<string> {
  const { uuid, name, questions } = scene.records()[place]!.draft
  const corrects = earlier ?? uuid
  await change(scene, 'cancel', corrects)
  const times = { opensAt: isoTime(Date.now() + 900_000), closesAt: isoTime(Date.now() + 1_500_000) }
  const file = await scene.save(
    'copy.json',
    JSON.stringify({ name, questions, corrects, spares: 2, ...times, ...fields }),
  )
  const drafted = await scene.as('administrator 1', 'election', 'draft', file, '--json')
  const copy: string = JSON.parse(succeeded(drafted)).election
  await makeCodes(scene, copy, list, beforeAcceptance)
  return copy
}

export function makeKey({ chain }: PapersScene, copy: string): void {
  extend(chain, aPreparation(chain.networkId, recordOf(chain, copy).draft, aRoll(1)).keys)
}

/** Closes a copy and releases it, because it waits for the strikes of its original. */
export function beginCount({ chain }: PapersScene, copy: string): void {
  closeElection(chain, copy)
  agreeOn(chain, copy, RELEASE)
  extend(chain, [])
  assert.ok(hasCountBegun(recordOf(chain, copy)))
}

export function withOpenPapers(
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
export async function answer(
  scene: PapersScene,
  election: string,
  copy: string,
  does: string,
): Promise<number> {
  const { chain } = scene
  makeKey(scene, copy)
  const browser = await scene.restart()
  assert.match((await browser.open(`paper?election=${election}`)).text, /1 paper voter can.*value="carry"/s)
  await browser.send('paper', { election, does })
  assert.doesNotMatch(await strike(browser, election), /value="carry"/)
  return namedIn(recordOf(chain, copy))
}

/** Calls `use` when Cy is struck off an election, whose corrected copy has the voters of `list` but no key. */
export function withCorrectedElection(
  use: (scene: SparesScene, copy: string) => Promise<void>,
  list: string = LIST,
): Promise<void> {
  return withSpares(async (scene) => {
    await makeCodes(scene, scene.uuid, LIST)
    scene.open()
    await strikeCy(scene, scene.uuid)
    const copy = await scene.correct()
    await makeCodes(scene, copy, list)
    await use(scene, copy)
  })
}

/** Calls `use` when Cy is struck off all ballot papers, and the first one has a corrected copy without a key. */
export function withCorrectedPaper(use: (scene: PapersScene, copy: string) => Promise<void>): Promise<void> {
  return withOpenPapers(async (scene) => {
    await strikeCy(scene, scene.id)
    await use(scene, await correctPaper(scene))
  })
}
