/** Checks that a clerk's desk, the command and the library offer the same acts, and give the same reasons. */

import { strict as assert } from 'node:assert'
import { join } from 'node:path'
import {
  type Change,
  type PossibleAct,
  Registrar,
  type Situation,
} from '../../../apps/office/library/office.ts'
import { runCommand } from '../processes/command-line.ts'
import { type DeskBrowser, type DeskScene, PASSPHRASE } from './desk.ts'
import { visibleHtml } from './page-rules.ts'
import { DUE, offersIn, ownOffers, press, wordsIn } from './plain-clerk.ts'

/** The registrars' changes that the desk asks for on its page `change`. */
const CHANGES = ['move', 'shorten', 'close', 'withdraw', 'cancel', 'end'] as const
const REASON = { reason: 'Statutes' }

/** Leaves out what the desk and a terminal write differently: case, punctuation and marks of direction. */
const lettersIn = (text: string): string => text.toLowerCase().replace(/[^\p{L}\p{N}]/gu, '')

/** Opens the registrar's key of a desk in the library. */
export function openLibraryAt({ folder, peer }: DeskScene): Promise<Registrar> {
  return Registrar.open({
    genesisFile: join(folder, 'genesis.json'),
    keyFile: join(folder, 'keys', 'registrar', 'registrar.key'),
    passphrase: PASSPHRASE,
    peers: [peer],
    onWarning: () => {},
  })
}

/** One registrar at all three doors. */
export interface RegistrarAtDoors {
  readonly registrar: string
  readonly scene: DeskScene
  readonly browser: DeskBrowser
  readonly library: Registrar
}

/** Compares the doors for one election, and plans each act without signing it. */
export async function assertSameOffers(doors: RegistrarAtDoors, uuid: string): Promise<void> {
  const { browser, library } = doors
  const situation = await library.situation(uuid)
  assert.deepEqual(outline(await askCommand(doors, uuid)), outline(situation), 'command and library differ')

  const menu = await browser.open(`changes?election=${uuid}`)
  const targets = offersIn(visibleHtml(menu.text), menu.text).map(({ target }) => target)
  for (const act of CHANGES) {
    const offer = situation.acts[act]!
    const address = `change?election=${uuid}&act=${act}`
    const page = await browser.open(address)
    const words = wordsIn(visibleHtml(page.text))
    // The desk offers the withdrawal of a draft in place of its cancellation.
    if (act !== 'cancel' || !targets.some((target) => target.endsWith('act=draft')))
      assert.equal(
        targets.includes(address),
        offer.isPossible,
        `desk and library differ about ${act}: ${words}`,
      )

    if (!offer.isPossible) {
      const reason = lettersIn(offer.message)
      // The desk writes times and long ids in its own way.
      if (!/\d/.test(reason)) assert.ok(lettersIn(words).includes(reason), `${offer.message}, but: ${words}`)
      continue
    }

    await library.planChange(uuid, suggestedChange(act, offer), REASON)
    const form = ownOffers(page).find(({ isMain, form }) => isMain && form)!
    const answer = async (field: string, tag: string) =>
      field === 'reason'
        ? REASON.reason
        : /type="radio"/.test(tag)
          ? / value="([^"]*)"/.exec(tag)![1]
          : undefined
    const preview = await press(browser, form, answer)
    assert.ok(
      !preview.text.includes('class="mistakes"'),
      `${act} fails as suggested: ${wordsIn(visibleHtml(preview.text))}`,
    )
  }

  // A plan without elections has nothing left to sign.
  const plans = {
    release: () => library.planRelease(uuid),
    declare: () => library.planDeclaration(uuid, { leaveTie: true, acceptDifference: true, ...REASON }),
    close: () => library.planChange(uuid, { kind: 'close' }, { ...REASON, mayRelease: false }),
  }
  for (const [act, plan] of Object.entries(plans)) {
    const outcome = await plan().catch((error: Error) => error)
    const isTaken = !(outcome instanceof Error) && outcome.elections.length > 0
    const isOffered = situation.acts[act]!.isPossible || (act === 'close' && situation.acts.count!.isPossible)
    assert.equal(isTaken, isOffered, `the offer and the plan of ${act} differ: ${outcome}`)
  }

  // The desk first asks for what its own files know of paper ballots.
  const { text } = await browser.open(`election?election=${uuid}`)
  for (const act of ['release', 'declare'])
    if (situation.acts[act]!.isPossible && !/href="(?:totals|paper)\?/.test(DUE.exec(text)?.[0] ?? ''))
      assert.ok(
        text.includes(`href="${act}?`),
        `the desk does not offer ${act}: ${wordsIn(visibleHtml(text))}`,
      )
}

async function askCommand({ registrar, scene }: RegistrarAtDoors, uuid: string): Promise<Situation> {
  const network = ['--genesis', join(scene.folder, 'genesis.json'), '--peer', scene.peer]
  const { stdout, stderr } = await runCommand([
    'election',
    'show',
    uuid,
    '--officer',
    registrar,
    '--json',
    ...network,
  ])
  assert.ok(stdout.includes('"acts"'), stdout + stderr)
  return JSON.parse(stdout).situation
}

/** Leaves out the ranges, which begin at the moment of asking. */
function outline({ status, waitsFor, acts }: Situation): unknown {
  const offers = Object.entries(acts).map(([name, act]) => [
    name,
    act.isPossible ? act.elections : [act.code, act.message],
  ])
  return { status, waitsFor, offers }
}

function suggestedChange(act: (typeof CHANGES)[number], { closing, candidates }: PossibleAct): Change {
  if (closing) return { kind: 'move', to: closing.suggested }
  if (candidates) return { kind: 'withdraw', name: candidates[0]! }
  return { kind: act === 'close' ? 'close' : 'cancel' }
}
