/**
 * A town elects a mayor and two councillors, and holds a referendum, with two desks. The test
 * prints the clerks' clicks by step. With `PSEPHOS_PICTURES=DIR` it saves every screen.
 */
import assert from 'node:assert/strict'
import { writeFileSync } from 'node:fs'
import { join } from 'node:path'
import { memberUuid } from '../../../core/ledger/record/series.ts'
import { awaitsCount, hasResult } from '../../../core/ledger/record/status.ts'
import { requireChromium } from '../../support/browser/chromium.ts'
import { requireBuild } from '../../support/processes/processes.ts'
import { skipToClosing, skipToOpening } from '../../support/processes/town.ts'
import { recordOnce, sitting, type TownScene, withScene } from './scene.ts'
import { countPaper, declare, deleteCodes, observe, print, release } from './town/after.ts'
import { backUp, correctTypo, printLetters, publish, sendMail, signRoll } from './town/before.ts'
import { loseDesk, replaceCode, strikeOff, vote, voteByClient } from './town/during.ts'
import { filesWith } from './town/leaks.ts'
import { aRegister, ONLINE, PAPERS } from './town/millbrook.ts'

const CLICKS_MAX = 100
const TYPO_CLICKS_MAX = 12
const VOTER_SCREENS_MAX = 7
/** The voter with the spare letter, and one of the other ward. */
const ON_TELEPHONE = [0, 31]

describe("a town's election with four ballot papers", () => {
  before(function () {
    requireChromium(this)
    requireBuild()
  })

  it('is declared rightly within 100 clicks, after a typo and the loss of both desks', () =>
    withScene({ out: process.env.PSEPHOS_PICTURES, checksAccess: true }, hold))
})

async function hold(scene: TownScene): Promise<void> {
  const { town, pat, sam, skipTo, folders, screens } = scene
  const secrets: string[] = []
  const clicks = (): number => pat.effort.clicks + sam.effort.clicks
  const step = async <T>(
    name: string,
    work: (scene: TownScene) => Promise<T>,
    max = CLICKS_MAX,
  ): Promise<T> => {
    const before = clicks()
    const outcome = await work(scene)
    process.stdout.write(`${String(clicks() - before).padStart(9)}  ${name}\n`)
    if (clicks() - before > max) screens.faults.push(`${name}: more than ${max} clicks`)
    for (const clerk of [pat, sam]) await clerk.look()
    for (const folder of folders) assert.deepEqual(filesWith(folder, secrets), [], `codes after: ${name}`)
    return outcome
  }
  const list = join(town.directory, 'register.xlsx')
  writeFileSync(list, aRegister())

  const id = await step('import the list, write and publish', () => publish(scene, list))
  await step('make the codes, compare and sign', () => signRoll(scene, list))
  await step('back up', backUp)
  const { codes, spares } = await step('print the letters', printLetters)
  secrets.push(...codes, ...spares)
  assert.ok(filesWith(town.directory, ['Quay Road']).includes('register.xlsx'), 'the search unpacks')
  assert.deepEqual(filesWith(folders[0]!, ['Quay Road']), [], 'the list of voters is encrypted')
  await step('set up and send e-mails', sendMail)
  const sent = await step('correct the typo', correctTypo, TYPO_CLICKS_MAX)
  const backup = await step('back up again', backUp)

  const originals = await Promise.all(PAPERS.map((_, i) => town.client.election(memberUuid(id, i))))
  const uuids = originals.map(({ record }) => record.course?.successor ?? record.draft.uuid)
  for (const uuid of uuids) await recordOnce(scene, uuid, ({ phase }) => phase === 'frozen')
  await skipToOpening(town, uuids[0]!, skipTo)
  const voting = async (from: number, upTo: number): Promise<void> => {
    for (const choices of ONLINE.slice(from, upTo)) {
      const code = choices[0] === 0 ? spares[0]! : codes[choices[0]]!
      if (!ON_TELEPHONE.includes(choices[0])) await voteByClient(scene, uuids, code, choices)
      else assert.ok((await vote(scene, id, code, choices)) <= VOTER_SCREENS_MAX)
    }
  }
  await step('replace a lost code', replaceCode)
  await voting(0, 3)
  await step("restore Pat's desk from the backup", () => loseDesk(scene, pat, backup))
  await voting(3, 5)
  await step("restore Sam's desk from Pat's file", () => loseDesk(scene, sam, sent))
  await voting(5, 7)
  await step('strike off three voters', strikeOff)

  await skipToClosing(town, uuids[0]!, skipTo)
  for (const uuid of uuids) await recordOnce(scene, uuid, awaitsCount)
  await sitting(scene, { signatures: 5, files: 0 }, async () => {
    await step('type and sign the paper totals', countPaper)
    await step('release the count', release)
    for (const uuid of uuids) await recordOnce(scene, uuid, hasResult)
    await step('delete the codes', deleteCodes)
    await step('recount, record two lots and declare', declare)
  })
  await step('print the declaration and open the report', print)
  await observe(scene, id)
  process.stdout.write(`${String(clicks()).padStart(9)}  clicks in all, on ${screens.count} screens\n`)
  if (clicks() > CLICKS_MAX) screens.faults.push(`${clicks()} clicks`)
}
