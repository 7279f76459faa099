/** Says how a published election stands: whom it waits for, its turnout, and its state in words. */

/** The people that an election waits for, of whom `needed` must act. */
export interface AwaitedPeople {
  readonly names: readonly string[]
  readonly needed: number
  /** How many of them are mandatory. They come first in `names`, must all act, and are included in `needed`. */
  readonly mandatory?: number
  /** Whether these trustees wait for their operators if the weights would show a vote. */
  readonly mayNeedOperators?: true
}

/** Returns the trustees that a closed election or exchange is still waiting for. */
export function awaitedForResult(election: MemberWithCeremony): AwaitedPeople {
  const { record, ceremony, trustees } = election
  if (awaitsValidators(record)) return { names: [], needed: 0 }
  const isSorting = election.status === 'sorting'
  // The trustees shuffle ranked ballots in turn.
  if (!isSorting && (record.mixing?.turn ?? 0) !== 0) return { names: missingNames(election), needed: 1 }

  const { mandatory, members, needed } = isSorting ? missingForTickets(election) : missingDecryptions(record, ceremony)
  const names = [...mandatory, ...members].map((index) => trustees[index]?.name ?? '')
  const awaited = { names, needed: mandatory.length + needed, mandatory: mandatory.length }
  return !isSorting && mayNeedOperators(record) ? { ...awaited, mayNeedOperators: true } : awaited
}

/** Returns the time until which an outage over the closing calls for a decision; 0 if none does. */
export function reopeningUntil({ record: { changes, ending }, closesAt, terms }: Member): number {
  const hasLostTime = changes?.standstills.some(({ from, to }) => from < closesAt && closesAt <= to)
  if (!ending || !hasLostTime || ending.totals || ending.release) return 0
  return Math.min(ending.calmAt ?? 0, terms.closing?.latest ?? 0)
}

/** Whether the agreed totals have exactly one paper ballot for each strike, and no strike is unfinished. */
export function isReconciled({ record, undecidedStrikes }: Member): boolean {
  return undecidedStrikes === 0 && agreedTotals(record)?.ballots === reconciliationOf(record).struckOff
}

/** Whether an election has too few ballots, although half its voting period is over. */
export function lacksBallotsLate({ shortage, opensAt, closesAt }: Member, now: number): boolean {
  return shortage !== undefined && now >= (opensAt + closesAt) / 2
}

/** Returns an election's turnout. Until voting has begun, only its number of voters means something. */
export function turnoutOfMember({ record }: Member): TurnoutSummary & { readonly hasBegun: boolean } {
  return { ...summariseTurnout(record), hasBegun: hasTurnout(record) }
}

/** Measures an election's quorum while more voters can still count. It is for all members whose votes add up. */
export function findQuorum(group: GroupModel | undefined, member: Member): QuorumProgress | undefined {
  if (!hasTurnout(member.record) || !isBeforeCount(member)) return undefined
  return measureQuorum(recordsIn(group?.addsUp ? group.members : [member]).map(turnoutFigures))
}

/** Words the status, and why the count waits. `papers` are the elections whose counts begin with this one. */
export function describeStanding({ record }: Member, words: ChangeLocale, papers?: readonly Member[]): { readonly state: string; readonly wait: readonly string[] } {
  const lines = waitLines(record, words, papers && recordsIn(papers))
  return { state: stateText(record, words), wait: lines.filter((line) => line !== words.changes.course.closed) }
}

/** Words the change of plans that a request asks for, and the lines that tell voters of it once it is made. */
export function describeRequest({ record, asked }: SignatureRequest, words: ChangeLocale): { readonly change: string | undefined; readonly notice: readonly string[] } {
  return {
    change: asked && changeText(asked.change, record, words),
    notice: (asked?.change.kind === 'withdraw' ? withdrawalLines : courseLines)(record, words),
  }
}

/** Returns the code of the cause for which an election has ended without a result, and its sentence. */
export function describeEnd({ record }: Member, words: Parameters<typeof storedCauseText>[1]): { readonly code: string | undefined; readonly reason: string } {
  const stored = storedCause(record)
  return { code: stored.cause?.code, reason: storedCauseText(stored, words) }
}
