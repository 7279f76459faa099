/** Shows how files of ballots were read. If something was left out, asks the user to check that. */
import { type CountedFile, sizeOf } from '../../office/counting/count-file.ts'
import { OfficeError } from '../../office/error.ts'
import { count, oneLine } from '../../office/text.ts'
import type { Prompter } from '../prompter.ts'

export async function confirmFiles(files: readonly CountedFile[], prompter: Prompter): Promise<void> {
  const isSingle = files.length === 1
  const linesOf = (lines: (file: CountedFile) => readonly string[]): readonly string[] =>
    files.flatMap((one) => lines(one).map((line) => oneLine(isSingle ? line : `${one.file}: ${line}`)))
  const account = linesOf((one) => (isSingle ? one.account : [count(sizeOf(one), 'ballot'), ...one.account]))
  const warnings = linesOf((one) => one.warnings)
  for (const line of warnings) prompter.warn(line)
  const isDoubtful = warnings.length > 0 || files.some((one) => one.isDoubtful || one.leftOut.length > 0)
  if (!isDoubtful) for (const line of account) prompter.progress(line)
  else if (!(await prompter.confirms(account))) {
    const names = files.map(({ file }) => file).join(' or ')
    throw new OfficeError('not-confirmed', `nothing was counted; correct ${names}, then repeat the command`)
  }
}
