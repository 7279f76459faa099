/** Implements `psephos print FILE.bel --out ballots.html`. */

import { count, oneLine } from '../../office/base/format/text.ts'
import { BALLOTS_IN_FILE_MAX } from '../../office/base/limits.ts'
import { type PrintOptions, printBallots } from '../../office/documents/report/print-ballots.ts'
import type { CommandContext } from '../context.ts'

export async function runPrint(file: string, options: PrintOptions, context: CommandContext): Promise<void> {
  const { files, ballots, question, uuid } = await printBallots(file, options, context)
  const where =
    files.length === 1
      ? files[0]
      : `${files[0]} to ${files.at(-1)} (up to ${BALLOTS_IN_FILE_MAX} ballots each)`
  context.say(
    `${where}: ${count(ballots.length, 'ballot')} for "${oneLine(question)}", each on a page of its own. ` +
      'Open the files in a browser and print them; the first page says how to count.',
  )
  context.end({ election: uuid, question, ballots: ballots.length, files })
}
