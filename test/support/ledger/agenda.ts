/** Compares the ledger's short way, which skips quiet elections, with a walk through all live elections. */
import { strict as assert } from 'node:assert'
import { advanceElections, computeMoment } from '../../../core/ledger/blocks/clock.ts'
import { computeHeartbeatMs, restsUntil } from '../../../core/ledger/blocks/idle.ts'
import { type Agenda, EMPTY_AGENDA } from '../../../core/ledger/state/agenda.ts'
import { createChangeLog } from '../../../core/ledger/state/image.ts'
import { type State, sumLiveElectionAgendas } from '../../../core/ledger/state/state.ts'
import { emptyVector, withVectorElement } from '../../../core/ledger/trees/vector.ts'

/** Checks the state after a block: its rest, its heartbeat, and the last moment before a quiet election's turn. */
export function assertAgendaHidesNothing(state: State): void {
  const { live } = state.inside
  const allActive = withActive(state, live)
  assert.equal(restsUntil(state), restsUntil(allActive))
  assert.equal(computeHeartbeatMs(state), computeHeartbeatMs(allActive))

  const { active, turnAt } = sumLiveElectionAgendas(state)
  const quiet = live.filter((index) => !active.includes(index))
  if (quiet.length === 0) return
  const { standstill: _, ...moment } = computeMoment(state, state.head.time + 1)
  const changed = advanceElections(
    withActive(state, quiet),
    { ...moment, time: turnAt - 1, stalledMs: 0 },
    createChangeLog(),
  )
  assert.deepEqual([...changed.keys()], [])
}

function withActive(state: State, active: readonly number[]): State {
  const agendas = withVectorElement(emptyVector<Agenda>(), 0, { ...EMPTY_AGENDA, active })
  return { ...state, inside: { ...state.inside, agendas } }
}
