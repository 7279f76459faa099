/** Decides a whole group, as data for programs. */
import { collect, sortDescending } from '../../core/base/lists.ts'
import { present } from '../../core/base/present.ts'
import { canElectionBeCopied } from '../../core/ledger/changes/copy.ts'
import { hasEndedWithoutResult, statusOf } from '../../core/ledger/record/status.ts'
import { decide } from '../verdict/decide.ts'
import { type DecisionField, decisionField } from '../verdict/json.ts'
import { contestsIn, currentRecords } from './group.ts'
import type { GroupResult } from './group-result.ts'
import { pollFigures, recordFigures } from './record-figures.ts'

/** Returns the field `decision` of an election, of a poll's sum, or of all papers or motions of a series. */
export function groupDecision(group: GroupResult): DecisionField {
  if (group.kind === 'poll') {
    const sum = pollFigures(group)
    return sum === undefined ? {} : decisionField(decide(sum))
  }

  const records = currentRecords({ members: contestsIn(group).flat() })
  const members = records.map((record) => ({
    election: record.draft.uuid,
    name: record.draft.name,
    ...decisionField(decide(recordFigures(record))),
  }))

  const [busiest] = sortDescending(
    collect(members, ({ decision }) => decision),
    ({ turnout }) => turnout.voted,
  )
  if (busiest === undefined) return {}
  if (group.kind === 'election') return { decision: busiest }

  const { turnout, weightScale, mayLackPaper } = busiest
  const questions = members.flatMap(({ election, decision }) =>
    (decision?.questions ?? []).map((question) => ({ election, ...question })),
  )
  const whole = { questions, ...present({ weightScale }), turnout, mayLackPaper, members }
  // A meeting can get further motions, so only its members have a finality.
  if (group.kind === 'meeting' || members.every(({ decision }) => decision?.finality === undefined))
    return { decision: whole }

  // A void paper can still get a copy, which adds questions and winners.
  const isDeclared =
    group.missing.length === 0 &&
    records.every(
      (record) =>
        statusOf(record) === 'declared' || (hasEndedWithoutResult(record) && !canElectionBeCopied(record)),
    )
  return { decision: { ...whole, finality: isDeclared ? 'declared' : 'provisional' } }
}
