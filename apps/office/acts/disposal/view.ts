/** Shows what a disposal deletes and keeps, and how a vote's disposal and holds stand. */

import { memberFor } from '../../../../client/group/member.ts'
import type { CertifiedGenesis } from '../../../../client/types.ts'
import { equalBytes, toHex } from '../../../../core/base/bytes.ts'
import { groupBy, sumOf } from '../../../../core/base/collections.ts'
import { isoTime } from '../../../../core/base/iso-time.ts'
import { present } from '../../../../core/base/present.ts'
import { DISPOSAL_NOTICE_MS } from '../../../../core/ledger/limits.ts'
import { listDisposalSignatures, standingHoldsOf } from '../../../../core/ledger/record/disposal.ts'
import type {
  DisposalHold,
  DisposalSignature,
  DossierEvidence,
  ElectionRecord,
} from '../../../../core/ledger/types.ts'
import { say } from '../../base/diagnostics/message.ts'
import { fieldTime } from '../../base/format/local-time.ts'
import { nameOf } from '../../network/party-names.ts'
import { draftNames, type MemberOrRecord, toRecord } from '../../network/queries/records.ts'
import type { AnyRequested } from '../../network/queries/request-status.ts'
import { timeWriter } from '../draft/terms.ts'
import {
  joinTexts,
  type Part,
  type Text,
  type View,
  type Viewer,
  type ViewLocale,
  zoneOfElection,
} from '../view.ts'

type Vote = readonly MemberOrRecord[]
type Names = Pick<CertifiedGenesis, 'nameOf'>

const DAY_MS = 86_400_000
const NOTICE_DAYS = DISPOSAL_NOTICE_MS / DAY_MS

/** `records` are all elections that the request reaches. */
export function viewDisposal(
  records: readonly ElectionRecord[],
  requests: readonly AnyRequested[],
  evidence: DossierEvidence,
  { genesis, now }: Viewer,
): Partial<View> {
  const t = say.disposal
  const ballots = sumOf(records.map(memberFor), ({ isExchange, ballots }) => (isExchange ? 0 : ballots))
  const earliest: Text = (_, locale) =>
    locale.format.day(fieldTime(now + DISPOSAL_NOTICE_MS, zoneOfElection(records[0]!)).slice(0, 10))
  return {
    title: t.title,
    button: t.sign,
    parts: [
      {
        facts: [
          records.length > 1 && [say.request.appliesTo, joinTexts(draftNames(records), ', ')],
          [t.ballots, (_, { format }) => format.number(ballots)],
          [t.ownEvidence, sayEvidence(evidence)],
          [t.earliest, earliest],
        ],
      },
      viewSignatures(listSignatures(requests), genesis),
      { heading: t.goes },
      { list: [t.goesBallots, t.goesRecount] },
      { heading: t.stays },
      { list: [t.staysRecord, t.staysCopies, t.staysNames] },
      t.notice({ days: NOTICE_DAYS }),
    ],
    // A hold can still stop it, as the last part says.
    canBeUndone: true,
  }
}

function sayEvidence(evidence: DossierEvidence): Text {
  return evidence === 'none' ? say.disposal.keepsNone : say.disposal.verified({ hash: toHex(evidence) })
}

/** Returns the signatures under a waiting request, each registrar's once. */
export function listSignatures(requests: readonly AnyRequested[]): readonly DisposalSignature[] {
  return oncePerKey(
    requests.flatMap(({ record, whole }) => {
      const waiting = record.requests?.waiting.find(({ id }) => whole && equalBytes(id, whole.id))
      return waiting ? listDisposalSignatures(record, waiting) : []
    }),
    ({ registrar }) => registrar,
  )
}

function oncePerKey<T>(items: readonly T[], keyOf: (item: T) => Uint8Array): readonly T[] {
  return [...groupBy(items, (item) => toHex(keyOf(item))).values()].map(([first]) => first!)
}

/** Names each signer with its evidence. */
export function viewSignatures(signatures: readonly DisposalSignature[], genesis: Names): Part {
  return {
    facts: signatures.map(({ registrar, evidence }) => [
      nameOf(genesis, 'registrar', registrar),
      sayEvidence(evidence),
    ]),
  }
}

/** Returns the holds that stand in any of these elections, each holder's once. */
export function listHolds(vote: Vote): readonly DisposalHold[] {
  return oncePerKey(vote.map(toRecord).flatMap(standingHoldsOf), ({ holder }) => holder)
}

/** Returns the disposal that is scheduled or done, with the signers of all these elections. */
function findSchedule(vote: Vote) {
  const records = vote.map(toRecord)
  const { scheduled, doneAt } = records.find(({ disposal }) => disposal?.scheduled)?.disposal ?? {}
  const signatures = records.flatMap(({ disposal }) => disposal?.scheduled?.signatures ?? [])
  return (
    scheduled && { ...scheduled, doneAt, signatures: oncePerKey(signatures, ({ registrar }) => registrar) }
  )
}

/** Says whether a vote is held, or when and by whom its disposal was decided. Empty if neither is so. */
export function viewDisposalState(vote: Vote, genesis: Names & Pick<CertifiedGenesis, 'time'>): Part {
  const schedule = findSchedule(vote)
  const timeText = (ms: number, locale: ViewLocale): string => timeWriter(toRecord(vote[0]!), locale)(ms)
  const holds = listHolds(vote).map(
    ({ office, holder, time, reason }): Part =>
      (texts, locale) =>
        texts.disposal.state.held({
          name: locale.name(nameOf(genesis, office, holder)),
          time: timeText(time, locale),
          reason: locale.name(reason),
        }),
  )
  if (schedule === undefined) return holds

  const { doneAt, dueAt, time, reason, signatures } = schedule
  // An outage does not count, so the days follow the last block.
  const days = Math.max(0, Math.ceil((dueAt - genesis.time) / DAY_MS))
  return [
    (texts, locale) =>
      doneAt === undefined
        ? texts.disposal.state.scheduled({ time: timeText(dueAt, locale), days })
        : texts.disposal.state.done({ time: timeText(doneAt, locale) }),
    {
      facts: [
        [say.disposal.state.decided, (_, locale) => timeText(time, locale)],
        [say.request.reason, reason],
      ],
    },
    viewSignatures(signatures, genesis),
  ]
}

/** Returns the field `disposal` of a vote's JSON, if it is held, scheduled or disposed of. */
export function disposalFields(vote: Vote, genesis: Names): { disposal?: object } {
  const schedule = findSchedule(vote)
  const holds = listHolds(vote).map(({ office, holder, time, reason }) => ({
    holder: nameOf(genesis, office, holder),
    office,
    time: isoTime(time),
    reason,
  }))
  if (schedule === undefined) return holds.length === 0 ? {} : { disposal: { state: 'held', holds } }

  const { doneAt, dueAt, time, reason } = schedule
  const signatures = schedule.signatures.map(({ registrar, evidence }) => ({
    registrar: nameOf(genesis, 'registrar', registrar),
    dossier: evidence === 'none' ? null : toHex(evidence),
  }))
  const times = doneAt === undefined ? { notBefore: isoTime(dueAt) } : { disposedAt: isoTime(doneAt) }
  const state = doneAt === undefined ? 'scheduled' : 'disposed'
  return { disposal: present({ state, decidedAt: isoTime(time), ...times, reason, signatures }) }
}
