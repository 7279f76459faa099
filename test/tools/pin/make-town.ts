/**
 * Has a release play its story in `test/release/town/`: `npx tsx test/tools/pin/make-town.ts 0.8`. Packs
 * all its files halfway into `released-NAME.tar.gz`, and writes the parts of its answers into `test/fixtures/promises`.
 */
import { execFileSync } from 'node:child_process'
import { writeFileSync } from 'node:fs'
import { join } from 'node:path'
import { addressOf, type TownIds } from '../../release/town/plan.ts'
import { ReleaseStage, type StageObserver } from '../../release/town/stage.ts'
import { STORIES, type TownRelease } from '../../release/town/stories.ts'
import { withShiftedClock } from '../../support/basics/shifted-clock.ts'
import { inTemporaryDirectory } from '../../support/basics/temporary-directory.ts'
import { missingParts, partsOf } from '../../support/promises/responses.ts'
import { releasedDirectory, wholeRelease } from '../../support/releases/released.ts'

const RELEASE = process.argv[2] as TownRelease
const { before, hour, after } = STORIES[RELEASE]
const program = wholeRelease(RELEASE)

/** The parts that every answer of a command or route had. */
const parts: Record<string, readonly string[]> = {
  // Its other fields are missing between two heights.
  'node /consensus': ['finalised', 'situations', 'validators', 'validators[].name', 'missingTrustees'],
}
const observe: StageObserver = (name, answer) => {
  process.stderr.write(`${name}\n`)
  const known = parts[name] ?? partsOf(answer)
  const missing = missingParts(known, answer)
  parts[name] = known.filter((part) => !missing.includes(part))
}

/** Writes what the release's page for voters keeps in a browser: the key of Ada's log-in, and a receipt. */
async function keepInBrowser(stage: ReleaseStage): Promise<void> {
  const source = (path: string): string => join(releasedDirectory(RELEASE), 'pages', 'vote', path)
  const { openKeys } = await import(source('enrolment/keys.ts'))
  const { openOwnBallots } = await import(source('receipts.ts'))
  const items: Record<string, string> = {}
  const storage = {
    getItem: (name: string) => items[name] ?? null,
    setItem: (name: string, text: string) => Object.assign(items, { [name]: text }),
  }
  const ids = JSON.parse(stage.read('ids.json')) as TownIds
  const { entry, nonce, receipts } = JSON.parse(stage.read('logIn-Ada.txt.enrolment.json'))
  openKeys(() => storage).keep({
    election: ids.logIn,
    code: stage.read('logIn-Ada.txt').trim(),
    nonce,
    entry: JSON.stringify(entry),
    hidesWhoVotes: true,
    desks: [addressOf('enrolment')],
    receipts,
  })
  const receipt = stage.read('ranked.receipt')
  const arrived = { tracker: JSON.parse(receipt).tracker, receipt, time: Date.now() }
  openOwnBallots(() => storage).keep({ election: ids.ranked, arrived })
  stage.write('local-storage.json', items)
}

await inTemporaryDirectory((directory) =>
  withShiftedClock(0, async (setHour) => {
    const stage = new ReleaseStage(directory, program, observe)
    try {
      for (const part of before) await part(stage, setHour)
      await stage.stop()
      if (RELEASE === '0.5') await keepInBrowser(stage)
      const without = ['LOG*', 'LOCK', 'owner*'].map((pattern) => `--exclude=${pattern}`)
      const file = join(import.meta.dirname, '../../fixtures', `released-${RELEASE}.tar.gz`)
      execFileSync('tar', ['-C', directory, '-czf', file, ...without, '.'])
      setHour(hour)
      for (const part of after) await part(stage, setHour)
    } finally {
      await stage.stop()
    }
  }),
)
writeFileSync(
  join(import.meta.dirname, '../../fixtures/promises', `${RELEASE}-answers.json`),
  JSON.stringify(parts),
)
