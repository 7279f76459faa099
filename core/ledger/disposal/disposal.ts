/**
 * Ends an election's ballots, shuffles, rolls and files, from protocol version 7 on and for elections of every
 * version. The ledger only decides. Each node then deletes what `isTransactionDisposed` names (subjects.ts).
 *
 *   D1  Only the registrars' act `dispose` schedules a disposal. Nothing happens by itself.
 *   D2  A *group* is held and disposed of as a whole: the members of a poll or series, with the elections that
 *       they correct and all exchanges. The request names each member's latest copy (record/disposal-group.ts).
 *   D3  All of the group has ended, and no copy of it is live. Each result is declared, unless it is older than
 *       protocol version 5 or lacks paper totals for good (allowed.ts).
 *   D4  The longest `keepMs` of the group's drafts has passed since the group's last end.
 *   D5  Each signature states its own evidence, and covers the record's result and its number of holds. So a
 *       signature from before a hold never counts after it.
 *   D6  A disposal is due after `DISPOSAL_NOTICE_MS`. A gap of more than `MAX_NOTICE_GAP_MS` between two blocks
 *       does not count. It takes effect only after a block at or past that time, so that a hold which has
 *       waited through an outage comes first.
 *   D7  One registrar, the administrator or one validator places a *hold*, at any time. It ends a scheduled
 *       disposal, and forbids a new one. Its holder lifts it, or the validators by a measure (holds.ts).
 *   D8  From the act on, the group takes no new member or copy, and no act but a hold or a succession. So what
 *       was true at the act is true when it takes effect.
 *   D9  When it takes effect, the record loses all ciphertexts that were not decrypted, and the state loses
 *       the election's lists.
 *   D10 The validators can remove pieces at any time, from all files that have them. A draft opens without them
 *       (record/removals.ts).
 *   D11 A piece stays while an election that is not disposed of needs it for a file (subjects.ts).
 *
 * Remaining risks (docs/security/risks.md):
 * - The ledger cannot check a signer's evidence. A fraud stays hidden if no officer or validator holds in time.
 * - If all registrars and the administrator of an election have left, it cannot be disposed of.
 */
import { assert } from '../../base/assert.ts'
import { equalBytes } from '../../base/bytes.ts'
import { present } from '../../base/present.ts'
import { refuse } from '../../base/result.ts'
import { PASSED } from '../checks.ts'
import { DISPOSAL_NOTICE_MS, MAX_BLOCK_DISPOSALS, MAX_NOTICE_GAP_MS } from '../limits.ts'
import { disposalDueAt, isDisposed, listDisposalSignatures } from '../record/disposal.ts'
import { listDependants, listDisposalGroup, listDisposalMembers } from '../record/disposal-group.ts'
import { createRecordFinder, type ElectionEntry } from '../state/election-state.ts'
import { liveElections, sumLiveElectionAgendas } from '../state/state.ts'
import { withDisposal } from '../state/update.ts'
import type { ApplyContext, CheckContext } from '../transactions/kind.ts'
import type { Checked, TransactionOf } from '../transactions/transaction.ts'
import { elementAt } from '../trees/vector.ts'
import type { DisposalSignature, ElectionRecord, WaitingRequest } from '../types.ts'
import { findDisposalError } from './allowed.ts'

/** Checks what a signature under a request to dispose needs beyond each named record [D2] to [D5]. */
export function checkDisposalRequest({ request }: TransactionOf<'request'>, at: CheckContext): Checked {
  const { parts } = request
  if (parts.some(({ act }) => act.kind !== 'dispose' || act.evidence === undefined))
    return refuse('change-invalid', 'the signature must name a verified dossier, or state that none is kept')

  const find = createRecordFinder(at.find)
  const first = find(parts[0]!.uuid)!
  const wanted = listDisposalMembers(first, find).map(({ draft }) => draft.uuid)
  if (wanted.join() !== parts.map(({ uuid }) => uuid).join())
    return refuse('change-invalid', `a disposal must name exactly the ${wanted.length} members of its group`)

  const live = liveElections(at.state).map(({ draft }) => find(draft.uuid)!)
  const error = findDisposalError(first, find, at.time, live)
  return error === undefined ? PASSED : refuse('change-invalid', error.detail)
}

/** Keeps a signature's evidence, and drops that of requests which no longer wait [D5]. */
export function noteDisposalSignature(election: ElectionEntry, signature: DisposalSignature): ElectionEntry {
  const waiting = election.record.requests?.waiting ?? []
  const isWaiting = ({ request }: DisposalSignature): boolean =>
    waiting.some(({ id }) => equalBytes(id, request))
  return withDisposal(election, ({ signatures }) => ({
    signatures: [...signatures.filter(isWaiting), signature],
  }))
}

/** Schedules the disposal of a member and of the elections that go with it [D6]. */
export function scheduleDisposal(
  member: ElectionEntry,
  made: WaitingRequest,
  block: ApplyContext,
): ElectionEntry {
  const { time } = block
  const signatures = listDisposalSignatures(member.record, made)
  const scheduled = { time, reason: made.reason, signatures, dueAt: time + DISPOSAL_NOTICE_MS }
  const schedule = (election: ElectionEntry): ElectionEntry =>
    withDisposal(election, () => ({ signatures: [], scheduled }))

  for (const record of listDependants(member.record, createRecordFinder(block.find)))
    if (!isDisposed(record)) block.touch(schedule(requireEntry(record, block)))
  return schedule(member)
}

export function requireEntry({ draft }: ElectionRecord, { find }: CheckContext): ElectionEntry {
  const entry = find(draft.uuid)
  assert(entry !== undefined, 'the elections of a group exist')
  return entry
}

/** At the start of a block, completes the disposals that are due, and moves the others after an outage [D6]. */
export function advanceDisposals(block: ApplyContext): void {
  const { head, inside } = block.state
  const { scheduled, disposalAt } = sumLiveElectionAgendas(block.state)
  const gapMs = block.time - head.time
  const isOutage = gapMs > MAX_NOTICE_GAP_MS
  if (!isOutage && head.time < disposalAt) return

  let room = MAX_BLOCK_DISPOSALS
  for (const index of scheduled) {
    if (room <= 0 && !isOutage) return
    const entry = requireEntry(elementAt(inside.elections, index).record, block)
    const dueAt = disposalDueAt(entry.record)
    if (dueAt === undefined) continue

    if (head.time < dueAt) {
      if (isOutage) block.touch(withDueTime(entry, dueAt + gapMs))
    } else if (room > 0) {
      const group = listDisposalGroup(entry.record, createRecordFinder(block.find))
      for (const record of group.filter((election) => disposalDueAt(election) === dueAt))
        block.touch(completeDisposal(requireEntry(record, block), block.time))
      room -= group.length
    }
  }
}

function withDueTime(election: ElectionEntry, dueAt: number): ElectionEntry {
  return withDisposal(election, ({ scheduled }) => ({ scheduled: scheduled && { ...scheduled, dueAt } }))
}

const NOTHING = new Uint8Array(0)

/** Drops the lists too, because `updateRoots` would put the tally back on a node that still has them [D9]. */
function completeDisposal({ index, record, ceremony }: ElectionEntry, doneAt: number): ElectionEntry {
  const { tally, ...rest } = record
  const { result, secrecy, tickets } = record
  const sealedCount = secrecy?.sealedCount && { ...secrecy.sealedCount, tally: NOTHING }
  const open = tickets?.open.map((batch) => ({ ...batch, ciphertexts: NOTHING, decryptions: [] })) ?? []
  const kept = present({
    tally: result && tally,
    secrecy: secrecy && { ...secrecy, ...present({ sealedCount }) },
    tickets: tickets && { ...tickets, open },
  })
  return withDisposal({ index, record: { ...rest, ...kept }, ceremony, rolls: [] }, () => ({ doneAt }))
}
