/** Says what the registrars must do to make provisional results final. */

import { openTies } from '../../../client/verdict/lots.ts'
import type { DecidedElection } from '../../../client/verdict/types.ts'
import { compact } from '../../../core/base/lists.ts'
import { shell } from '../../../core/base/shell.ts'
import type { GivenArgs } from '../advice.ts'

/** Returns the next step for these decisions; no line if none of them can be declared with a verdict. */
export function declareAdvice(
  id: string,
  decisions: readonly DecidedElection[],
  { registrar }: GivenArgs,
): readonly string[] {
  const provisional = decisions.filter(({ finality }) => finality?.status === 'provisional')
  const gaps = provisional
    .flatMap(({ questions }) => questions)
    .flatMap(({ verdict }) => (verdict.kind === 'withheld' ? [verdict.gap] : []))

  if (gaps.includes('paper'))
    return ['The registrars must agree on the paper totals before they declare the result.']
  if (gaps.includes('uncertain')) {
    const accepting = shell`  psephos election declare ${id} --accept-difference --reason TEXT ${registrar}`
    if (provisional.some(({ uncertain }) => uncertain?.canOpen))
      return [
        'The registrars must correct any wrong paper totals, or else open the sealed ballots in public:',
        shell`  psephos election release ${id} --accept-disclosure --reason TEXT ${registrar}`,
        'Sealed paper ballots then need their totals again.',
      ]
    if (provisional.some(({ uncertain }) => uncertain?.sealedPaper))
      return [
        'The sealed paper ballots are opened, so the registrars must sign the totals of all paper ballots:',
        shell`  psephos election paper UUID FILE ${registrar}`,
      ]
    const lacksBallots = provisional.some(
      ({ uncertain, questions }) => uncertain?.missing && questions.some(({ isUncertain }) => isUncertain),
    )
    if (!lacksBallots)
      return [
        'The registrars must correct any wrong paper totals, or else accept the difference in public:',
        accepting,
      ]
    return [
      'The registrars must count the missing paper ballots, such as a late letter, and sign new totals:',
      shell`  psephos election paper UUID FILE --accept-disclosure --reason TEXT ${registrar}`,
      'If the ballots cannot be found, the registrars can accept the difference in public:',
      accepting,
    ]
  }
  if (provisional.length === 0 || gaps.length > 0) return []

  const hasTie = provisional.some((decision) => openTies(decision).length > 0)
  return compact([
    hasTie && 'A tie is open, so the declaration needs --lot or --leave-tie.',
    'To make the result final, the registrars declare it:',
    shell`  psephos election declare ${id} ${registrar}`,
  ])
}
