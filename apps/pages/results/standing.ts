/** Says where the members of a group stand. A sentence that holds for several members is said once. */
import { storedCause } from '../../../client/causes/stored-cause.ts'
import { storedCauseText } from '../../../client/causes/text.ts'
import { shortageText, waitLines } from '../../../client/changes/count.ts'
import { courseLines, withdrawalLines } from '../../../client/changes/lines.ts'
import { isPastMeeting, stateText } from '../../../client/changes/status.ts'
import { custodyOf, keyHolder } from '../../../client/custody/holders.ts'
import { custodyLines, holderText, loneRegistrarLines } from '../../../client/custody/lines.ts'
import { joinSentences } from '../../../client/format/format.ts'
import type { Member } from '../../../client/group/member.ts'
import type { GroupModel, ModelMember } from '../../../client/group/model.ts'
import { lacksPaperVotes, recordFigures } from '../../../client/queries/record-figures.ts'
import { findShortMembers, shortageOf } from '../../../client/queries/short-members.ts'
import type { CertifiedElection, CertifiedGenesis } from '../../../client/types.ts'
import { appendTo, maxOf } from '../../../core/base/collections.ts'
import { collect, compact, unique, without } from '../../../core/base/lists.ts'
import { awaitedPlaces } from '../../../core/ledger/dkg/ceremony.ts'
import { awaitsValidators } from '../../../core/ledger/mixing/review.ts'
import { lacksRequiredPaperTotals } from '../../../core/ledger/paper/paper-totals.ts'
import { registrarsOf } from '../../../core/ledger/record/registrars.ts'
import {
  hasEndedWithoutResult,
  hasResult,
  isDecryptingOrTallied,
  isDraft,
  isUpcoming,
  statusOf,
  takesBallots,
} from '../../../core/ledger/record/status.ts'
import { allTrustees, missingDecryptions, placeOfOwner } from '../../../core/ledger/record/trustees.ts'
import { ticketSteps } from '../../../core/ledger/trustee/awaited-tickets.ts'
import type { ObserverLocale } from './parts.ts'

/** Returns the members that a page is about. A roster is one only on its own page. */
function shownIn({ only, votes }: GroupModel): readonly ModelMember[] {
  return only ? [only] : votes
}

/** Names the state of a group. It has several if its members differ. */
export function listStates({ texts, plans }: ObserverLocale, group: GroupModel): readonly string[] {
  const { only, roster } = group
  const live = shownIn(group).filter((member) => !hasEndedWithoutResult(member))
  const members = live.length > 0 ? live : shownIn(group)
  const states = unique(members.map(({ record }) => stateText(record, plans)))
  if (only?.isExchange && !hasEndedWithoutResult(only)) return [texts.exchange]
  if (roster === undefined) return states

  // A meeting's roster never opens, so the ledger abandons it when the meeting ends.
  const isOver = isPastMeeting(roster.record)
  if (only) return roster.roll ? [isOver ? texts.hall.over : texts.series.roster] : states
  return isOver ? [texts.hall.over, ...states] : states.length > 0 ? states : [texts.hall.none]
}

/** Says the date that matters: the closing while people vote, else the next opening, else the end. */
export function describeDates(locale: ObserverLocale, group: GroupModel): readonly string[] {
  const { texts, format, plans } = locale
  const members = group.live.filter(({ isVotedOn, isExchange }) => isVotedOn && !isExchange)
  const at = (ms: number): { readonly time: string } => ({ time: format.timeWithZone(ms) })

  const open = members.filter(takesBallots)
  if (open.length > 0) return mergeLines(locale, open, ({ closesAt }) => [texts.votingUntil(at(closesAt))])

  const upcoming = members.filter(isUpcoming)
  if (upcoming.length > 0)
    return mergeLines(locale, upcoming, ({ awaitsOpening, opensAt }) => [
      awaitsOpening ? plans.changes.provisions.opensByHand : texts.votingFrom(at(opensAt)),
    ])

  if (members.length === 0) return []
  const declared = collect(members, ({ declaredAt }) => declaredAt)
  return declared.length === members.length
    ? [texts.finalSince(at(Math.max(...declared)))]
    : [texts.votingEnded(at(maxOf(members, ({ closesAt }) => closesAt)))]
}

/** Names each member that has too few ballots. */
export function describeShortages({ plans }: ObserverLocale, group: GroupModel): readonly string[] {
  return findShortMembers(group).map((short) =>
    shortageText(group.only ? undefined : short.member.name, short, plans),
  )
}

/** Says what has changed, what the members wait for, and why they have no result. `listSteps` adds to that. */
export function listNotes(
  locale: ObserverLocale,
  group: GroupModel,
  listSteps?: (read: CertifiedElection) => readonly string[],
): readonly string[] {
  const { texts, plans } = locale
  return mergeLines(locale, shownIn(group), (member) => {
    const { record, corrected } = member
    const waits = waitLines(record, plans)

    const course = courseLines(record, plans).filter(
      (line) => !waits.includes(line) && line !== plans.changes.provisions.opensByHand,
    )
    // A motion is meant to close by hand, so only its own page describes that as a change.
    const isRoutine = !group.only && group.roster !== undefined && !hasEndedWithoutResult(record)
    const mustVoteAgain = takesBallots(record) && corrected.some(({ ballots }) => ballots > 0)
    return [
      joinSentences(explainWait(locale, group, member)),
      mustVoteAgain && texts.corrected,
      ...describeOutcome(locale, member),
      ...(listSteps?.(member) ?? []),
      !isRoutine && joinSentences(course),
      ...withdrawalLines(record, plans),
    ]
  })
}

/** Says why a count waits. On a group's page, the member that holds up the others gives the reason for all. */
function explainWait(
  { texts, format, plans }: ObserverLocale,
  group: GroupModel,
  member: ModelMember,
): readonly string[] {
  const { record, waitsFor, countBeginsBy } = member
  if (waitsFor === 'others' && !group.only) return []

  // Members that are counted together, but decided apart, do not fail together.
  const failsAlone =
    !group.only && !group.addsUp && !group.roster && waitsFor === 'ballots' && shortageOf(record)?.isFatal
  if (failsAlone && countBeginsBy !== undefined)
    return [plans.changes.awaited.ballots, texts.failsAlone({ time: format.timeWithZone(countBeginsBy) })]
  return without(waitLines(record, plans), [plans.changes.course.closed])
}

function describeOutcome(
  { texts, plans }: ObserverLocale,
  { record, status, isExchange }: Member,
): readonly string[] {
  if (status === 'abandoned' && !isPastMeeting(record))
    return [texts.reason({ reason: storedCauseText(storedCause(record), plans) })]
  if (!hasResult(record) || isExchange) return []

  const figures = recordFigures(record)
  if (figures.paper?.totals !== undefined) return lacksPaperVotes(figures) ? [texts.withoutPaperRankings] : []
  // Only an older election can get paper totals for ever.
  return record.ending === undefined ? [texts.standing.tallied] : []
}

/** Names the parties that alone could read ballots or decide a poll's roll. */
export function listDangers(
  locale: ObserverLocale,
  group: GroupModel,
  genesis: CertifiedGenesis,
): readonly string[] {
  const dangers = mergeLines(locale, group.members, ({ read }) => {
    // The top of the page warns of a lone validator.
    const { loneValidator: _, ...custody } = custodyOf(read, genesis)
    return custodyLines(custody, locale.custody).dangers
  })
  if (!group.addsUp) return dangers

  const custodies = group.members.map(({ name, read }) => ({ name, custody: custodyOf(read, genesis) }))
  return [...dangers, ...loneRegistrarLines(custodies, locale.custody)]
}

/** Returns each of the members' lines once. A line that holds for only some of them begins with their names. */
function mergeLines(
  { texts, format, plans }: ObserverLocale,
  members: readonly ModelMember[],
  linesOf: (member: ModelMember) => readonly (string | false)[],
): readonly string[] {
  const owners = new Map<string, string[]>()
  for (const member of members)
    for (const line of new Set(linesOf(member))) if (line) appendTo(owners, line, plans.name(member.name))

  return [...owners].map(([line, names]) =>
    names.length === members.length ? line : texts.onlyFor({ names: format.all(names), line }),
  )
}

/** Lists the steps that the election is waiting for, and who must take each one. */
export function listAwaitedSteps(
  { texts, format, custody }: ObserverLocale,
  read: CertifiedElection,
  genesis: CertifiedGenesis,
): readonly string[] {
  const { record, ceremony } = read
  const { draft, roll } = record
  const names = (indexes: readonly number[]): string =>
    format.all(indexes.map((index) => holderText(keyHolder(allTrustees(draft)[index]!, genesis), custody)))

  const nameAwaited = (
    {
      mandatory,
      members,
      needed,
    }: Pick<ReturnType<typeof missingDecryptions>, 'mandatory' | 'members' | 'needed'>,
    all: typeof texts.needsAll,
    some: typeof texts.needsSome,
  ): (string | false)[] => [
    mandatory.length > 0 && all({ names: names(mandatory) }),
    members.length > 0 && some({ needed: format.number(needed), names: names(members) }),
  ]
  const threshold = format.number(draft.registrarThreshold)
  const lines: (string | false)[] = []

  if (isDraft(record)) {
    const indexes = awaitedPlaces(ceremony)
    const isTimed = indexes.some((index) => index >= ceremony.mandatory.length)
    const until = format.timeWithZone(isTimed ? ceremony.deadline : draft.opensAt)
    const registrars = registrarsOf(record).map((key) => genesis.nameOf('registrar', key) ?? '')
    lines.push(
      indexes.length > 0 && texts.awaitsKey({ names: names(indexes), until }),
      !roll && texts.awaitsRoll({ needed: threshold, names: format.all(registrars) }),
    )
  }

  const { turn = 0, deadline = 0 } = record.mixing ?? {}
  if (awaitsValidators(record)) lines.push(texts.awaitsValidators)
  else if (turn !== 0) {
    const name = names([placeOfOwner(draft, ceremony, turn)])
    lines.push(texts.awaitsShuffle({ name, until: format.timeWithZone(deadline) }))
  } else if (statusOf(record) === 'decrypting')
    lines.push(
      ...nameAwaited(missingDecryptions(record, ceremony), texts.awaitsMandatory, texts.awaitsMembers),
    )

  for (const awaited of ticketSteps(read))
    lines.push(
      joinSentences([
        texts.awaitsTickets[awaited.step],
        ...nameAwaited(awaited, texts.needsAll, texts.needsSome),
      ]),
    )
  if (isDecryptingOrTallied(record) && lacksRequiredPaperTotals(record))
    lines.push(texts.awaitsPaper({ needed: threshold }))
  return unique(compact(lines))
}
