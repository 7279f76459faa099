/**
 * Adds derived events to an election's acts: the key is made, the roll is accepted, a trustee is left out, or
 * the election is frozen, opened, closed, counted, declared or abandoned. These events are not signed, and
 * no transaction contains them. The certified record shows that they happened, and the rules in
 * `core/ledger/` determine when. An event happens either with the last act that it requires, or in the first
 * block at or after a certain time.
 */

import { assert } from '../../core/base/assert.ts'
import { equalBytes, toHex } from '../../core/base/bytes.ts'
import { compact, itemsAt, sortBy } from '../../core/base/lists.ts'
import { buildFaultCause } from '../../core/ledger/dkg/ceremony.ts'
import { shownDraft } from '../../core/ledger/record/companion.ts'
import { closingOf, hasFinalTally, openingOf } from '../../core/ledger/record/course.ts'
import { lacksReturnKey } from '../../core/ledger/record/preconditions.ts'
import { successionsOf } from '../../core/ledger/record/registrars.ts'
import { isRoster } from '../../core/ledger/record/series.ts'
import { hasCountBegun, isCancelledAfterCount, statusOf } from '../../core/ledger/record/status.ts'
import { allTrustees, placeOfOwner } from '../../core/ledger/record/trustees.ts'
import type { CeremonyFault, ElectionRecord } from '../../core/ledger/types.ts'
import { storedCause } from '../causes/stored-cause.ts'
import { meaningOf } from '../changes/lines.ts'
import { isExchangeRecord, isMeetingRoll } from '../changes/status.ts'
import type { CertifiedElection } from '../types.ts'
import { isChangeable, requestPhrase } from './changes.ts'
import { accuserOf } from './missing-acts.ts'
import { describeMixingFault, joinWorkParts } from './mixing.ts'
import { type ActPhrase, inAttempt, phrase, withPhraseText } from './phrases.ts'
import { agreementsIn, type RegistrarAgreement, seatOfAuthor } from './registrars.ts'
import type { ElectionRecords, RecordedAct } from './types.ts'

/** Heights of the first blocks that reached the times at which the clock moved an election. */
export interface TransitionHeights {
  readonly opening?: number
  readonly closing?: number
  /** From protocol version 5 on: the beginning of the count, and the end of its time. */
  readonly count?: number
  readonly timeout?: number
}

/**
 * An act with its sort key. For a transaction, `order` is its index in the list of acts. A derived event gets
 * a fractional `order`, which places it between two acts.
 */
interface OrderedAct {
  readonly act: RecordedAct
  readonly order: number
}

/** Returns the transitions that an election has made, with their times. The caller looks up their blocks. */
export function transitionsOf(
  read: CertifiedElection,
): readonly (readonly [keyof TransitionHeights, number])[] {
  const { record, ceremony } = read
  const { board, course = {}, ending } = record
  const opening = ['opening', openingOf(record)] as const
  const closing = ['closing', closingOf(record)] as const

  if (board === undefined) {
    if (statusOf(record) !== 'abandoned' || wasGivenUp(read)) return []
    return [course.awaitsOpening && ceremony.step === 'done' ? closing : opening]
  }

  if ((course.cancelledAt ?? read.time) < closingOf(record)) return [opening]
  if (ending?.count === undefined) return [opening, closing]
  const { begunAt, failsAt } = ending.count
  const timeout = ending.cause?.code === 'countTimedOut' ? [['timeout', failsAt] as const] : []
  return [opening, closing, ['count', begunAt], ...timeout]
}

/** Lists what a record says about its disposal, apart from the acts of single parties. The caller looks up the blocks. */
export function listDisposalSteps({
  read,
  genesis,
}: Pick<ElectionRecords, 'read' | 'genesis'>): readonly (Omit<RecordedAct, 'height'> & {
  readonly time: number
})[] {
  const { holds = [], scheduled, doneAt } = read.record.disposal ?? {}
  const step = (kind: RecordedAct['kind'], time: number, wording: ActPhrase) => ({
    kind,
    time,
    ...withPhraseText(wording),
  })

  const schedules = compact([...holds.map(({ stopped }) => stopped), scheduled]).map(
    ({ time, signatures }) => {
      const items = signatures.map(({ registrar }) => genesis.nameOf('registrar', registrar) ?? '')
      return step(
        'disposalScheduled',
        time,
        phrase('disposalScheduled', { names: { items, joinedBy: 'and' } }),
      )
    },
  )
  const overruled = holds.flatMap(({ lifted }) =>
    lifted?.by === 'validators'
      ? step(
          'holdOverruled',
          lifted.time,
          phrase('holdOverruled', { reason: { statedReason: lifted.reason } }),
        )
      : [],
  )
  return compact([
    ...schedules,
    ...overruled,
    doneAt !== undefined && step('disposed', doneAt, phrase('disposed')),
  ])
}

/** Returns all events of an election in order. `signedActs` must hold every act that has a transaction, in order. */
export function buildTimeline(
  read: CertifiedElection,
  signedActs: readonly RecordedAct[],
  turns: TransitionHeights,
): readonly RecordedAct[] {
  const acts = joinWorkParts(read, signedActs)
  const { record, ceremony } = read
  const { roll, board, voted } = record
  const placed: OrderedAct[] = acts.map((act, order) => ({ act, order }))
  const add = (kind: RecordedAct['kind'], wording: ActPhrase, index: number): void => {
    placed.push(placeAfter(acts, index, kind, wording))
  }
  const addAt = (kind: RecordedAct['kind'], wording: ActPhrase, height: number | undefined): void => {
    placed.push(placeBefore(acts, height, kind, wording))
  }

  const hash = roll && toHex(roll.hash)
  const lastSignature = acts.findLastIndex((act) => act.kind === 'rollSignature' && act.roll?.hash === hash)
  const lastPart = acts.findLastIndex(
    ({ kind, attempt }) => attempt === ceremony.attempt && (kind === 'ceremonyKey' || kind === 'trusteeKey'),
  )
  const lastDecryption = acts.findLastIndex(
    ({ kind }) => kind === 'partialDecryption' || kind === 'decrypted',
  )
  const returnKey = acts.findIndex(({ kind }) => kind === 'returnKey')
  const whenReady = Math.max(lastPart, lastSignature, returnKey)
  const isExchange = isExchangeRecord(record)
  const opened = phrase(isExchange ? 'exchangeOpened' : 'opened')

  placed.push(...ceremony.faults.map((fault) => placeLeftOut(read, acts, fault)))
  if (ceremony.step === 'done') add('keyMade', phrase('keyMade'), lastPart)
  if (roll !== undefined) add('rollAccepted', rollPhrase(roll, acts[lastSignature]), lastSignature)
  if (record.electionKey !== undefined) add('frozen', phrase('frozen'), whenReady)

  const changes = listAgreedEvents(record, acts)
  placed.push(...changes)
  const byHand = changes.find(({ act }) => act.request?.kind === 'open')
  if (byHand !== undefined) add('opened', opened, Math.floor(byHand.order))
  else if (board !== undefined) addAt('opened', opened, turns.opening)

  if (board !== undefined && turns.closing !== undefined)
    placed.push(...listCountEvents(read, acts, turns, isExchange))
  if (record.result !== undefined)
    add('tallied', isExchange ? phrase('exchanged', { codes: voted }) : phrase('tallied'), lastDecryption)
  if (turns.closing !== undefined && roll !== undefined && isRoster(record))
    addAt('meetingEnded', phrase('meetingEnded'), turns.closing)
  else if (statusOf(record) === 'abandoned') {
    const wording = phrase('abandoned', { cause: storedCause(record) })
    const fault = endOf(ceremony)
    if (board !== undefined && lastDecryption < 0) {
      // The validators found no tally, and no act shows when.
      placed.push(asEarliest(placeBefore(acts, turns.closing, 'abandoned', wording)))
    } else if (board !== undefined) add('abandoned', wording, lastDecryption)
    else if (!wasGivenUp(read)) addAt('abandoned', wording, turns.opening ?? turns.closing)
    else if (fault === undefined) add('abandoned', wording, whenReady)
    else {
      const { act, order } = placeLeftOut(read, acts, fault)
      placed.push({ act: { ...act, kind: 'abandoned', ...withPhraseText(wording) }, order })
    }
  }
  if (statusOf(record) === 'failed') placed.push(placeFailure(record, acts, turns))

  const story = sortBy(placed, ({ order }) => order).map(({ act }) => act)
  return isChangeable(record) ? story.map(asChangeable) : story
}

/** Replaces the phrases which say that nothing can change. */
function asChangeable(act: RecordedAct): RecordedAct {
  if (act.kind !== 'draft' && act.kind !== 'frozen') return act
  const wording = phrase(act.kind === 'draft' ? 'changeableDraft' : 'changeableFrozen')
  return { ...act, ...withPhraseText(wording), isChangeable: true }
}

function rollPhrase(
  { signers, voters }: NonNullable<ElectionRecord['roll']>,
  signature: RecordedAct | undefined,
): ActPhrase {
  const spares = signature?.roll?.spares ?? 0
  const entries =
    spares === 0
      ? phrase('voters', { voters })
      : phrase('votersAndSpares', { voters: voters - spares, spares })
  return phrase('rollAccepted', { signers: signers.length, entries })
}

/** Returns the events of the closing and of the count's beginning. They are one if the count did not wait. */
function listCountEvents(
  read: CertifiedElection,
  acts: readonly RecordedAct[],
  { closing, count = closing }: TransitionHeights,
  isExchange: boolean,
): readonly OrderedAct[] {
  const { record } = read
  const { ballots, voted, mixing, ending } = record
  const ended = phrase(isExchange ? 'exchangeEnded' : 'ended', { ballots })
  const held = placeBefore(acts, closing, 'held', phrase('held', { act: ended }))
  const hasBegun = ending ? ending.count !== undefined : hasCountBegun(record) || hasFinalTally(record)
  if (!hasBegun) return [held]

  // Until the tally is final, more voters can still be struck off by their tickets.
  const fixed = (act: ActPhrase): ActPhrase =>
    hasFinalTally(record) ? phrase(mixing === undefined ? 'sumFixed' : 'ballotsFixed', { act, voted }) : act
  const begun = fixed(phrase('countBegun', { ballots }))
  const events =
    count === closing
      ? [placeBefore(acts, closing, 'closed', fixed(ended))]
      : [held, placeBefore(acts, count, 'countBegun', begun)]
  return [
    ...events,
    ...listUndecryptedEvents(record, acts, count),
    ...placePassedOver(read, acts, count ?? 0),
  ]
}

/**
 * Returns the event of sealed ballots. If the count had to open tickets first, it follows the last of them.
 */
function listUndecryptedEvents(
  record: ElectionRecord,
  acts: readonly RecordedAct[],
  count: number | undefined,
): readonly OrderedAct[] {
  const wasSealed = record.secrecy?.emptyResultAt !== undefined
  const { sealed = wasSealed ? { ballots: record.voted } : undefined } = record.reconciliation ?? {}
  if (sealed === undefined) return []

  const wording = phrase('sealed', { ballots: sealed.ballots })
  const atCount = placeBefore(acts, count, 'sealed', wording)
  const opened = acts.findLastIndex(({ kind }) => kind === 'ticketDecryption')
  if (opened < atCount.order) return [atCount]
  return [asEarliest(placeAfter(acts, opened, 'sealed', wording))]
}

/** Returns the event that ends a failed count. Some causes leave no trace of their block. */
function placeFailure(
  record: ElectionRecord,
  acts: readonly RecordedAct[],
  turns: TransitionHeights,
): OrderedAct {
  const wording = phrase('failed', { cause: storedCause(record) })
  if (turns.timeout !== undefined) return placeBefore(acts, turns.timeout, 'failed', wording)
  const givenUp = agreementsIn(record, acts)
    .find(({ act }) => act.kind === 'cancel')
    ?.places.at(-1)
  if (givenUp !== undefined) return placeAfter(acts, givenUp, 'failed', wording)

  // A failed election still takes successions, retractions and evidence.
  const last = acts.findLastIndex(({ kind }) => !['request', 'retraction', 'evidence', 'hold'].includes(kind))
  const afterAct = placeAfter(acts, last, 'failed', wording)
  const atTurn = placeBefore(acts, turns.count ?? turns.closing, 'failed', wording)
  return asEarliest(afterAct.order > atTurn.order ? afterAct : atTurn)
}

/** Returns an event for each act that had enough signatures, after the last of them. */
function listAgreedEvents(record: ElectionRecord, acts: readonly RecordedAct[]): readonly OrderedAct[] {
  return agreementsIn(record, acts).flatMap((agreement) => {
    const { places, signers } = agreement
    const last = places.at(-1)
    if (last === undefined) return []

    const signatures = itemsAt(acts, places).filter(({ kind }) => kind !== 'retraction')
    // The last signature of a seat is the one that counts. An earlier one is that of a predecessor.
    const bySeat = new Map(signatures.map((act) => [seatOfAuthor(record, act), act.by!.name]))
    const names = [...bySeat].flatMap(([seat, name]) => (signers.includes(seat) ? [name] : []))
    const { act, order } = placeAfter(acts, last, ...agreedPhrase(record, agreement, names))
    return [{ act: { ...act, request: acts[last]!.request! }, order }]
  })
}

function agreedPhrase(
  record: ElectionRecord,
  { act, terms: { reason = '' }, hadBallot }: RegistrarAgreement,
  signers: readonly string[],
): readonly [RecordedAct['kind'], ActPhrase] {
  const names = { items: signers, joinedBy: 'and' } as const

  switch (act.kind) {
    case 'release':
      return ['released', phrase('released', { names })]
    case 'totals':
      return ['totalsAgreed', phrase('totalsAgreed', { names, ballots: act.totals.ballots })]
    case 'declare':
      return [
        'declared',
        phrase('declared', { names, request: requestPhrase(act, reason, shownDraft(record)) }),
      ]
    case 'succeed': {
      const { name } = successionsOf(record).find(
        ({ office, joining }) => office === act.office && equalBytes(joining, act.joining),
      )!
      return [
        'succeeded',
        phrase('succeeded', {
          name,
          office: phrase(act.office),
          names: signers.length > 0 ? names : phrase('theAdministrator'),
        }),
      ]
    }
    default: {
      const usual = hadBallot ? 'tookBallot' : 'changed'
      const effect = act.kind === 'cancel' && isCancelledAfterCount(record) ? 'voided' : usual
      return [
        'changed',
        phrase(effect, {
          names,
          request: requestPhrase(meaningOf(act, isMeetingRoll(record)), reason, shownDraft(record)),
        }),
      ]
    }
  }
}

/**
 * Returns the event that excludes a trustee from the key ceremony, with its sort key. If a complaint caused
 * the exclusion, the event comes right after the complaint. If the trustee missed a deadline, the event comes
 * right before the first act of the next attempt. If there is no such act, the event comes after the last act
 * of the failed attempt.
 */
function placeLeftOut(
  { record }: CertifiedElection,
  acts: readonly RecordedAct[],
  fault: CeremonyFault,
): OrderedAct {
  const { attempt } = fault
  // The ceremony cannot continue without a mandatory trustee.
  const isMandatory = fault.place < record.draft.mandatoryTrustees.length
  const outcome = isMandatory ? 'endedCeremony' : 'leftOut'
  const wording = inAttempt(phrase(outcome, { fault: buildFaultCause(record.draft, fault) }), attempt)

  const last = acts.findLastIndex((act) => act.kind === 'draft' || (act.attempt ?? attempt + 1) <= attempt)
  const next = acts.findIndex((act) => act.attempt === attempt + 1)
  if (accuserOf(fault) !== undefined) return placeAfter(acts, last, 'leftOut', wording)
  if (next < 0) return asEarliest(placeAfter(acts, last, 'leftOut', wording))
  return { act: { ...placeAfter(acts, next, 'leftOut', wording).act, bound: 'latest' }, order: next - 0.5 }
}

/**
 * Returns an event, with its sort key, for each trustee whose shuffle or decryption was skipped. If the
 * trustee published invalid work, the event is placed in the block with the last part of that work. If the
 * trustee did not respond, the event is placed at the election's closing, because no transaction shows when
 * the trustee's turn ended.
 */
function placePassedOver(
  { record, ceremony }: CertifiedElection,
  acts: readonly RecordedAct[],
  closing: number,
): readonly OrderedAct[] {
  const { draft, mixing } = record
  const lastShuffle = acts.findLastIndex(({ kind }) => kind === 'shuffled')
  const whileShuffling = mixing?.turn === 0 ? acts.slice(0, lastShuffle + 1) : acts
  return (mixing?.faults ?? []).map((fault) => {
    const place = placeOfOwner(draft, ceremony, fault.owner)
    const wording = describeMixingFault(draft, place, fault)
    const author = toHex(allTrustees(draft)[place]?.publicKey ?? new Uint8Array())
    const earlier = fault.kind === 'false-shuffle' ? whileShuffling : acts
    const cause = earlier.findLastIndex(({ kind, by }) => kind === 'mixingPart' && by?.publicKey === author)
    if (fault.kind !== 'silent' && cause >= 0) return placeAfter(acts, cause, 'passedOver', wording)
    // It follows the events that begin the count.
    const { act, order } = placeBefore(acts, closing, 'passedOver', wording)
    return asEarliest({ act, order: order + 0.1 })
  })
}

/**
 * For an election that was abandoned before it opened: returns true if its trustees were the cause, and false
 * if it was just not ready in time, or was not opened by hand.
 */
function wasGivenUp({ record, ceremony }: CertifiedElection): boolean {
  if (record.electionKey !== undefined) return false
  return (
    endOf(ceremony) !== undefined ||
    (ceremony.step === 'done' && record.roll !== undefined && !lacksReturnKey(record))
  )
}

/**
 * Returns the fault that ended the key ceremony for good, if there is one. A fault does so when too few
 * trustees remain for another attempt.
 */
function endOf({ attempt, faults }: CertifiedElection['ceremony']): CeremonyFault | undefined {
  return faults.find((fault) => fault.attempt === attempt)
}

/** Marks an event that may have happened after its block. */
function asEarliest({ act, order }: OrderedAct): OrderedAct {
  return { act: { ...act, bound: 'earliest' }, order }
}

/** Returns an event that is sorted directly after the act that caused it, in the same block. */
function placeAfter(
  acts: readonly RecordedAct[],
  index: number,
  kind: RecordedAct['kind'],
  wording: ActPhrase,
): OrderedAct {
  const cause = acts[index]
  assert(cause !== undefined, 'what follows from an act has that act before it')
  return { act: { kind, ...withPhraseText(wording), height: cause.height }, order: index + 0.1 }
}

/** Returns an event that the clock causes, such as the opening. It comes before all acts of its block. */
function placeBefore(
  acts: readonly RecordedAct[],
  height: number | undefined,
  kind: RecordedAct['kind'],
  wording: ActPhrase,
): OrderedAct {
  assert(height !== undefined, 'the first block of a time was found')
  const next = acts.findIndex((act) => act.height >= height)
  return { act: { kind, ...withPhraseText(wording), height }, order: next < 0 ? acts.length : next - 0.5 }
}
