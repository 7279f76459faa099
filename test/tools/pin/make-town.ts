/**
 * Has the newest release play the story in `test/release/town/`: `node test/tools/pin/make-town.ts`, as root.
 * Packs all its files halfway into `released-NAME.tar.gz`, and writes the parts of its answers into
 * `test/fixtures/promises`.
 */
import { writeFileSync } from 'node:fs'
import { join } from 'node:path'
import { ReleaseStage, type StageObserver } from '../../release/town/stage.ts'
import { AFTER, BEFORE } from '../../release/town/stories.ts'
import { withShiftedClock } from '../../support/basics/shifted-clock.ts'
import { inTemporaryDirectory } from '../../support/basics/temporary-directory.ts'
import { missingParts, partsOf } from '../../support/promises/responses.ts'
import { packFixture } from '../../support/releases/old-database.ts'
import { NEWEST_RELEASE, wholeRelease } from '../../support/releases/released.ts'

const program = wholeRelease()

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

await inTemporaryDirectory((directory) =>
  withShiftedClock(0, async (setHour) => {
    const stage = new ReleaseStage(directory, program, observe)
    try {
      for (const part of BEFORE) await part(stage, setHour)
      await stage.stop()
      packFixture(directory, `released-${NEWEST_RELEASE}`)
      setHour(AFTER[NEWEST_RELEASE].hour)
      for (const part of AFTER[NEWEST_RELEASE].parts) await part(stage, setHour)
    } finally {
      await stage.stop()
    }
  }),
)
writeFileSync(
  join(import.meta.dirname, '../../fixtures/promises', `${NEWEST_RELEASE}-answers.json`),
  JSON.stringify(parts),
)
