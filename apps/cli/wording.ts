/** Chooses between the wording for a person and the wording for scripts. */
import { FOR_PERSON, FOR_SCRIPTS, type Wording } from '../office/base/index.ts'

export { FOR_PERSON, FOR_SCRIPTS, type Wording }

/** Returns the wording that fits a stream of the command. */
export function wordingOf(
  { columns }: { readonly columns: (stream: 'stdout' | 'stderr') => number | undefined },
  stream: 'stdout' | 'stderr' = 'stdout',
): Wording {
  return columns(stream) === undefined ? FOR_SCRIPTS : FOR_PERSON
}
