/** Counts the rankings, grades or points in one or more files. */
import type { Counted } from '../../../client/counting/index.ts'
import { type Ballot, countBallots } from '../../../core/election/counting/index.ts'
import { ofFile, orFail } from '../error.ts'
import { type KnownBallots, prepared } from './known.ts'
import { loadFiles } from './load-files.ts'
import { checkSize, refusing } from './rankings.ts'
import { type CountOptions, planOf } from './settings.ts'
import { unusedOptions } from './unused.ts'

export interface CountedFile extends KnownBallots {
  readonly file: string
}

/** A count. In `outcome.invalid`, the indexes beyond `ballots` stand for the files' spoiled ballots. */
export interface FileCount extends Counted {
  readonly title?: string
  readonly files: readonly CountedFile[]
  /** The ballots of all files, in the order of `files`. */
  readonly ballots: readonly Ballot[]
}

/** Counts the ballots of files together. Each file of the result says how it was read. */
export async function countFiles(paths: readonly string[], options: CountOptions): Promise<FileCount> {
  const read = await loadFiles(paths, options)
  const plan = planOf(read, options)
  const { method, answers, grades, settings } = plan
  const { mistakes, most, withdrawn = [] } = settings
  const known = {
    ...options,
    method,
    answers,
    grades,
    withdrawn,
    ...(mistakes !== undefined && { mistakes }),
    ...(most !== undefined && { points: most }),
  }
  const unused = unusedOptions(read, plan, options)
  const files = read.map((one, i) => {
    const { seats = settings.seats } = one
    const note =
      seats === settings.seats ? [] : [`seats: the file states ${seats}, this count has ${settings.seats}`]
    const warnings = [...(i === 0 ? unused : []), ...(one.warnings ?? [])]
    const ballots = refusing(() => prepared({ ...one, account: [...one.account, ...note], warnings }, known))
    return { ...ofFile(one.file, ballots), file: one.file }
  })
  const ballots = files.flatMap((file) => file.ballots)
  orFail(refusing(() => checkSize(answers.length, ballots.length)))
  const outcome = countBallots(method, ballots, settings)
  const spoiled = files.flatMap((file) => file.spoiled).map((_, i) => ballots.length + i)
  const { title } = files[0]!
  return {
    ...plan,
    ...(title !== undefined && { title }),
    files,
    ballots,
    outcome: { ...outcome, invalid: [...outcome.invalid, ...spoiled] },
  }
}

/** Returns the number of ballots in a file, valid or not. */
export function sizeOf({ ballots, spoiled }: CountedFile): number {
  return ballots.length + spoiled.length
}
