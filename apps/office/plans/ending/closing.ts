/** Checks an early closing for the ballots of revoked codes, because the count can follow it without a release. */
import { type Client, currentRecords, type ElectionGroup } from '../../../../client/index.ts'
import {
  closingOf,
  type ElectionRecord,
  isCorrectedElectionCopy,
  provisionsOf,
} from '../../../../core/ledger/index.ts'
import { ImpossibleError } from '../../diagnostics/impossible-error.ts'
import type { Problem } from '../../diagnostics/problem.ts'
import { oneLine } from '../../format/text.ts'
import { obstacleTo } from '../../reading/chain/request-status.ts'
import { mayMissRevocations, missedRevocations } from '../../register/codes/changes/later-changes.ts'
import { labelOf } from '../../register/codes/compare.ts'
import { type AnyPlan, hastensCount } from '../changes/plan.ts'
import type { Registers } from './release.ts'

/**
 * Adds the warnings of an early closing to its plan, and returns any other plan as it is. Fails if a revoked code has
 * a ballot on a corrected paper that the plan closes, unless that paper waits for a release, which removes it.
 */
export async function checkClosing<P extends AnyPlan>(
  client: Client,
  plan: P,
  loadGroup: () => Promise<ElectionGroup>,
  registers: Pick<Registers, 'loadVoters'>,
): Promise<P> {
  const copies = plan.requests
    .filter(hastensCount)
    .map(({ record }) => record)
    .filter(isCorrectedElectionCopy)
  if (plan.act !== 'change' || copies.length === 0) return plan
  const group = await loadGroup()
  if (group.kind !== 'papers' || !mayMissRevocations(currentRecords(group))) return plan

  const warnings: Problem[] = [...(plan.warnings ?? [])]
  const voters = await registers.loadVoters(group.id, (warning) => warnings.push(warning))
  if (voters === undefined) {
    warnings.push({ code: 'revocations-unchecked', message: (t) => t.ending.mayBeRevoked })
    return { ...plan, warnings }
  }

  const copyOf = ({ draft }: ElectionRecord) => copies.find((copy) => copy.draft.uuid === draft.uuid)
  const elections = voters.elections.map((codes) =>
    copyOf(codes.record) ? { ...codes, record: asIfClosed(codes.record) } : codes,
  )
  for (const { record, change, person } of await missedRevocations(client, { ...voters, elections })) {
    const copy = copyOf(record)
    if (copy === undefined) continue
    const message: Problem['message'] = (t) =>
      t.ending.stillValid({ name: oneLine(labelOf(person)), paper: oneLine(copy.draft.name) })
    const isRemovable = obstacleTo(copy, change, Date.now()) === undefined
    if (isRemovable && !provisionsOf(copy).release) throw new ImpossibleError(message)
    warnings.push({ code: 'revoked-ballot', message })
  }
  return { ...plan, warnings }
}

function asIfClosed(record: ElectionRecord): ElectionRecord {
  return record.course ? { ...record, course: { ...record.course, heldUntil: closingOf(record) } } : record
}
