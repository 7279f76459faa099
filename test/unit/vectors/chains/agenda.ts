/** Compares the ledger's short way, which skips quiet elections, with a walk through all live elections. */
import { strict as assert } from 'node:assert'
import { advanceTime, momentOf } from '../../../../core/ledger/blocks/clock.ts'
import { heartbeatAfter, restsUntil, type State } from '../../../../core/ledger/index.ts'
import { type Agenda, EMPTY_AGENDA } from '../../../../core/ledger/state/agenda.ts'
import { changeLog } from '../../../../core/ledger/state/image.ts'
import { agendaOf } from '../../../../core/ledger/state/state.ts'
import { emptyVector, withElement } from '../../../../core/ledger/trees/vector.ts'
import type { ReplayedBlock } from './recording.ts'

/** Checks the state after a block: its rest, its heartbeat, and the last moment before a quiet election's turn. */
export function assertAgendaHidesNothing({ after }: ReplayedBlock): void {
  const { live } = after.inside
  const allActive = withActive(after, live)
  assert.equal(restsUntil(after), restsUntil(allActive))
  assert.equal(heartbeatAfter(after), heartbeatAfter(allActive))

  const { active, turnAt } = agendaOf(after)
  const quiet = live.filter((index) => !active.includes(index))
  const { standstill: _, ...moment } = momentOf(after, after.head.time + 1)
  const changed = advanceTime(
    withActive(after, quiet),
    { ...moment, time: turnAt - 1, stalledMs: 0 },
    changeLog(),
  )
  assert.deepEqual([...changed.keys()], [])
}

function withActive(state: State, active: readonly number[]): State {
  const agendas = withElement(emptyVector<Agenda>(), 0, { ...EMPTY_AGENDA, active })
  return { ...state, inside: { ...state.inside, agendas } }
}
