/** Logs each change of an election's status and of the network's members, so that an operator can follow both. */
import { equalBytes, toHex } from '../../core/base/bytes.ts'
import { statusOf } from '../../core/ledger/record/status.ts'
import { genesisAt } from '../../core/ledger/state/amendments.ts'
import { findChangedElections } from '../../core/ledger/state/differences.ts'
import { electionRecord, type State } from '../../core/ledger/state/state.ts'
import type { Genesis, Party } from '../../core/ledger/types.ts'
import type { Logger } from '../system/log/logger.ts'
import type { Chain } from './chain.ts'

/** The offices. The genesis file lists the members of each under its plural. */
const OFFICES = ['validator', 'administrator', 'registrar', 'trustee'] as const

export function logChainChanges(chain: Pick<Chain, 'state' | 'onCommit'>, logger: Logger): void {
  let before = chain.state()
  chain.onCommit(({ height, state, isInstalled }) => {
    if (!isInstalled) logElectionStatusChanges(before, state, logger)
    logMembershipChanges(genesisAt(before, height), genesisAt(state, height + 1), height, logger)
    before = state
  })
}

function logElectionStatusChanges(before: State, after: State, logger: Logger): void {
  for (const { uuid, isCourseChanged } of findChangedElections(before, after)) {
    if (!isCourseChanged) continue
    const [old, record] = [electionRecord(before, uuid), electionRecord(after, uuid)]
    const status = record && statusOf(record)
    if (status !== (old && statusOf(old)))
      logger.info('an election has a new status', { election: uuid, status, height: after.head.height })
  }
}

/** Logs the changes that apply after the block at `height`. A member with a new key leaves and joins. */
function logMembershipChanges(before: Genesis, after: Genesis, height: number, logger: Logger): void {
  if (before === after) return

  for (const office of OFFICES) {
    const list = `${office}s` as const
    const logMissing = (message: string, members: readonly Party[], among: readonly Party[]): void => {
      for (const { name, publicKey } of members)
        if (findPartyByKey(among, publicKey) === undefined)
          logger.info(message, { office, member: name, publicKey: toHex(publicKey), height })
    }
    logMissing('a member has left', before[list], after[list])
    logMissing('a member has joined', after[list], before[list])
  }

  for (const { name, publicKey, addresses } of after.validators) {
    const old = findPartyByKey(before.validators, publicKey)
    if (old !== undefined && old.addresses.join() !== addresses.join())
      logger.info('a validator has moved', { moved: { name, addresses } })
  }
}

function findPartyByKey<T extends Party>(members: readonly T[], publicKey: Uint8Array): T | undefined {
  return members.find((member) => equalBytes(member.publicKey, publicKey))
}
