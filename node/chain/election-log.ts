/** Logs each change of an election's status, so that an operator can follow elections in the log. */
import { changedElections, electionRecord, statusOf } from '../../core/ledger/index.ts'
import type { Logger } from '../system/log/logger.ts'
import type { Chain } from './chain.ts'

export function logElections(chain: Pick<Chain, 'state' | 'onCommit'>, logger: Logger): void {
  let before = chain.state()
  chain.onCommit(({ height, state }) => {
    for (const { uuid, isCourseChanged } of changedElections(before, state)) {
      if (!isCourseChanged) continue
      const [old, record] = [electionRecord(before, uuid), electionRecord(state, uuid)]
      const status = record && statusOf(record)
      if (status !== (old && statusOf(old)))
        logger.info('an election has a new status', { election: uuid, status, height })
    }
    before = state
  })
}
