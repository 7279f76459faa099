/** The key of an election with return codes ("Return codes"). */
import { ofKind } from './acts.ts'
import { demand, demandSame, numberOf } from './basics.ts'
import { point, Q } from './group.ts'
import { provisionsOf } from './provisions.ts'
import type { PlainCeremony, PlainRecord } from './record.ts'
import type { PlainAct } from './transactions.ts'

/**
 * Checks that an election has a key exactly if it has return codes, and that its printer signed it in turn.
 */
export function checkReturnKey(
  record: PlainRecord,
  { members }: PlainCeremony,
  acts: readonly PlainAct[],
): void {
  const { oneBallot, returnCodes } = provisionsOf(record)
  const [key] = record.returnKey ?? []
  const sent = ofKind(acts, 34)
  demand((key !== undefined) === (returnCodes === true), 'return codes and their key do not come together')
  demandSame(
    sent.map((act) => [act.seat, act.returnKey]),
    key ? [[0, key]] : [],
    'the printer did not sign the key of the return codes',
  )
  if (key === undefined) return
  const threshold = record.draft.trusteeThreshold
  demand(oneBallot && threshold >= 2, 'the draft cannot have return codes')
  demand(
    acts.slice(acts.indexOf(sent[0]!)).every(({ kind }) => kind !== 4 && kind !== 10),
    'the key of the return codes came before the roll or the ceremony was complete',
  )
  demand(
    key.coefficients.length === threshold &&
      key.shares.length === members.length &&
      key.shares.every((share) => numberOf(share) < Q) &&
      [...key.coefficients, key.ephemeral].every((one) => !point(one).is0()),
    'the key of the return codes does not fit the ceremony',
  )
}
