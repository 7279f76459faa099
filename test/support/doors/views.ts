/** Compares what the desk and a command show before a signature with the view that the library returns. */
import { strict as assert } from 'node:assert'
import type { Plan } from '../../../apps/office/library/office.ts'
import type { Preview } from './doors.ts'
import { plainText } from './words.ts'

/** Fails unless the plan has the `facts`, and each preview has all its texts and problems. */
export function assertSameFacts(
  plan: Pick<Plan, 'view' | 'text' | 'problems'>,
  warnings: readonly string[],
  previews: readonly Preview[],
  facts: readonly string[],
): void {
  const problems = [...plan.problems.map(({ message }) => message), ...warnings]
  for (const fact of facts)
    assert.ok([plan.text, ...problems].join('\n').includes(fact), `${fact}: ${plan.text}`)

  const { parts, details, signing, finality = '' } = plan.view
  // A deadline's time has the form of its front end.
  const signers = signing.flatMap(([label, value]) => (label === 'Deadline' ? label : [label, value]))
  for (const { text, problems: shown } of previews) {
    assert.equal(shown.length, problems.length, shown.join('\n'))
    for (const fact of [...textsIn([...parts, ...details]), ...signers, finality, ...problems])
      assert.ok(plainText(text).includes(plainText(fact)), `${fact}: ${plainText(text)}`)
  }
}

/** Returns the texts of a view. Each front end draws a result in its own way, which `table.test.ts` compares. */
function textsIn(part: unknown): readonly string[] {
  if (typeof part === 'string') return [part]
  if (typeof part !== 'object' || part === null || 'lines' in part) return []
  // A terminal does not name a table's only column of figures, nor a fold that only has drawings.
  if ('table' in part && Array.isArray(part.table)) return textsIn(part.table.flat().toSpliced(1, 1))
  if ('parts' in part && textsIn(part.parts).length === 0) return []
  return Object.values(part).flatMap(textsIn)
}
