/** Reads verdicts, and follows elections to them, for the library. Pages load this module on demand. */
import { equalBytes } from '../../core/base/bytes.ts'
import { minOf } from '../../core/base/collections.ts'
import { canElectionBeCopied } from '../../core/ledger/changes/copy.ts'
import { encodeRecord } from '../../core/ledger/record/record.ts'
import { hasEnded, hasEndedWithoutResult, statusOf } from '../../core/ledger/record/status.ts'
import type { ElectionRecord } from '../../core/ledger/types.ts'
import type { DecisionProgress, Election, ElectionDecision } from '../api.ts'
import { PsephosError } from '../error.ts'
import { FOLLOW_PAUSE_MS } from '../limits.ts'
import type { CertifiedElection } from '../types.ts'
import { fetchApiElection } from './api-election.ts'
import { type ChainReader, readElection, retryWhileBusy } from './certified-reads.ts'
import { type OpenReader, startFollowing } from './following.ts'
import {
  currentRecords,
  type ElectionGroup,
  type GroupSource,
  groupOfOne,
  readCurrentGroup,
  votesIn,
} from './group.ts'
import { groupDecision } from './group-decision.ts'
import { groupSource } from './group-source.ts'
import { countGroup, readGroupResult, requireResult } from './results.ts'
import { ElectionWatch } from './watch.ts'

/** Recomputes the results of what an id names, and applies their rules. */
export async function readDecision(reader: ChainReader, id: string): Promise<ElectionDecision> {
  const { decision } = groupDecision(requireResult(await readGroupResult(reader, id)))
  if (decision !== undefined) return decision
  throw new PsephosError('not-tallied', `${id} is an exchange of credentials, which decides nothing`)
}

/** Yields an election as it is now, and again after each change, until it is declared or void. */
export async function* followElection(
  open: OpenReader,
  uuid: string,
  signal?: AbortSignal,
): AsyncGenerator<Election> {
  const find: FindGroup = async (source) => groupOfOne({ read: await source.election(uuid), corrected: [] })
  for await (const { elections, decision } of followGroup(open, uuid, find, signal)) {
    const election = elections[0]!
    yield Object.assign(election, decision && { decision })
    if (election.finality === 'declared' || hasEndedWithoutResult(election)) return
  }
}

/** Yields what an id names, with its corrected copies, until its verdict is final. */
export function followDecision(
  open: OpenReader,
  id: string,
  signal?: AbortSignal,
): AsyncGenerator<DecisionProgress> {
  return followGroup(open, id, (source) => readCurrentGroup(source, id), signal)
}

type FindGroup = (source: GroupSource) => Promise<ElectionGroup>

/** Yields a group after each change. Reads only those members again that a peer names as changed. */
async function* followGroup(
  open: OpenReader,
  id: string,
  find: FindGroup,
  signal: AbortSignal | undefined,
): AsyncGenerator<DecisionProgress> {
  const { reader, unlessEnded, patiently } = startFollowing(open, signal)
  const reads = new Map<string, CertifiedElection>()
  const source = groupSource(reader, async (_, uuid) => {
    const read = reads.get(uuid) ?? (await readElection(reader, uuid))
    reads.set(uuid, read)
    return read
  })
  let group = await unlessEnded(() => retryWhileBusy(reader, () => find(source)))

  const since = minOf([...reads.values()], ({ height }) => height)
  const watch = new ElectionWatch(reader, 'record', since, false)
  // A new motion or paper has no read yet that a change could outdate, so any news causes a search.
  let searchedAt = since
  const waitForChange = async (): Promise<void> => {
    const outdated = () => [...reads].filter(([uuid, { height }]) => watch.changedAt(uuid) > height)
    const isDue = (): boolean => watch.changedAt() > searchedAt || outdated().length > 0
    for (const known = group; hasSameRecords(known, group);) {
      await watch.next({ subjects: [id, ...reads.keys()], pauseMs: FOLLOW_PAUSE_MS, isDue })
      // A wait that ends without news may have missed any change.
      for (const [uuid] of isDue() ? outdated() : [...reads]) reads.delete(uuid)
      if (!watch.isPolling) searchedAt = watch.changedAt()
      group = await patiently(() => find(source))
    }
  }

  const recomputed = new Set<string>()
  signal?.addEventListener('abort', watch.release)
  try {
    for (let last = ''; ; await waitForChange()) {
      const progress = { id, ...(await patiently(() => describeGroup(reader, group, recomputed))) }
      const content = contentOf(progress)
      if (content !== last) yield progress
      if (progress.isFinal) return
      last = content
    }
  } finally {
    signal?.removeEventListener('abort', watch.release)
    watch.release()
  }
}

function hasSameRecords(a: ElectionGroup, b: ElectionGroup): boolean {
  const before = currentRecords(a)
  const after = currentRecords(b)
  return (
    before.length === after.length &&
    before.every(
      (record, i) => record === after[i] || equalBytes(encodeRecord(record), encodeRecord(after[i]!)),
    )
  )
}

async function describeGroup(
  reader: ChainReader,
  group: ElectionGroup,
  recomputed: Set<string>,
): Promise<Omit<DecisionProgress, 'id'>> {
  const counted = await countGroup(group, recomputed)
  const hasResult = counted.members.some(({ result }) => result !== undefined)

  const elections: Election[] = []
  for (const { read } of votesIn(group)) elections.push(await fetchApiElection(reader, read))

  const { name, kind } = group
  return { name, kind, elections, ...(hasResult && groupDecision(counted)), isFinal: isFinal(group) }
}

/** Whether each member is declared, or has no result and can get no copy. */
function isFinal(group: ElectionGroup): boolean {
  const records = currentRecords(group)
  const isDeclared = (record: ElectionRecord): boolean => statusOf(record) === 'declared'
  // A meeting gets no further motion after its end, and a poll no copy after a declaration.
  const isClosed =
    group.kind === 'meeting' ? records.every(hasEnded) : group.kind === 'poll' && records.some(isDeclared)
  if (group.missing.length > 0 || (group.kind === 'meeting' && !isClosed)) return false

  return currentRecords({
    members: votesIn(group),
  }).every(
    (record) =>
      isDeclared(record) || (hasEndedWithoutResult(record) && (isClosed || !canElectionBeCopied(record))),
  )
}

/** Returns a text that changes with all but the heights and times of the reads. */
function contentOf({ elections, ...rest }: DecisionProgress): string {
  const content = [rest, elections.map(({ height, time, ...election }) => election)]
  return JSON.stringify(content, (_, value) => (typeof value === 'bigint' ? `${value}` : value))
}
