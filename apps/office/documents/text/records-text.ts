/**
 * Formats the history of an election as text and as JSON. The history is a list of acts. Each act is one step
 * between the draft and the result, and says who took the step and in which block.
 */

import { originLines, provisionLines } from '../../../../client/changes/provisions.ts'
import { custodyOf } from '../../../../client/custody/holders.ts'
import { memberOf } from '../../../../client/group/member.ts'
import { recordFigures } from '../../../../client/queries/record-figures.ts'
import { condenseActs } from '../../../../client/records/condense.ts'
import type { BallotDays, ElectionRecords, RecordedAct } from '../../../../client/records/types.ts'
import type { ElectionFigures } from '../../../../client/result/figures.ts'
import { decide } from '../../../../client/verdict/decide.ts'
import { type DecisionField, decisionField } from '../../../../client/verdict/json.ts'
import { finalityLines } from '../../../../client/verdict/view.ts'
import { toBase64 } from '../../../../core/base/bytes.ts'
import { isoTime } from '../../../../core/base/iso-time.ts'
import { present } from '../../../../core/base/present.ts'
import { statusOf } from '../../../../core/ledger/record/status.ts'
import { custodyText } from '../../acts/draft/custody.ts'
import { paperText, paperView } from '../../acts/paper/paper-text.ts'
import { ENGLISH_CHANGES, ENGLISH_VERDICTS } from '../../base/format/english.ts'
import { clockTime, localTime, machineTimeZone } from '../../base/format/local-time.ts'
import { oneLine, pairs } from '../../base/format/text.ts'
import { FOR_SCRIPTS, type Wording } from '../../base/format/wording.ts'
import { joinLines } from '../../base/lists.ts'
import { verdictLines } from '../../base/terminal/result-text.ts'
import { statusText } from '../../network/queries/request-status.ts'
import { changedFields, changedLines } from './course.ts'

/** Returns the field `decision`, unless an audit has found a `problem`. */
export function soundDecision(figures: ElectionFigures | undefined, problem?: string): DecisionField {
  return figures === undefined || problem !== undefined ? {} : decisionField(decide(figures))
}

/** Says whether a result is final, and lists the questions that have a verdict, each after an empty line. */
function decidedLines(figures: ElectionFigures): readonly string[] {
  const decided = verdictLines(decide(figures)).flatMap((verdict, i) =>
    verdict.length === 0 ? [] : ['', `${i + 1}. ${oneLine(figures.questions[i]!.question)}`, ...verdict],
  )
  return [...finalityLines(figures, ENGLISH_VERDICTS).map(oneLine), ...decided]
}

/** Returns the JSON of the records. `problem` is the fault that an audit has found, if any. */
export function recordsJson({ read, genesis, acts, blocks }: ElectionRecords, problem?: string): object {
  const { record, height, time } = read
  const { changes } = record
  const times = new Map(blocks.map((block) => [block.height, isoTime(block.time)]))

  return {
    ok: true,
    election: record.draft.uuid,
    name: record.draft.name,
    phase: record.phase,
    status: statusOf(record),
    height,
    time: isoTime(time),
    ballots: record.ballots,
    voted: record.voted,
    ...present({ paper: paperView(record, genesis, time) }),
    ...changedFields(record),
    ...(changes?.standstills.length && {
      standstills: changes.standstills.map(({ from, to }) => ({ from: isoTime(from), to: isoTime(to) })),
      unlistedStandstills: changes.unlistedStandstills,
    }),
    acts: acts.map(({ phrase: _, ...act }) => ({ ...act, time: times.get(act.height) })),
    blocks: blocks.map(({ height, time, blockId, signers, head }) => ({
      height,
      time: isoTime(time),
      id: blockId,
      signers,
      header: toBase64(head.header),
      certificate: toBase64(head.certificate),
    })),
    ...soundDecision(recordFigures(record), problem),
  }
}

export function recordsText(
  { read, genesis, acts, blocks, days }: ElectionRecords,
  network: string,
  wording: Wording = FOR_SCRIPTS,
): string {
  const { record, height, time } = read
  const times = new Map(blocks.map((block) => [block.height, clockTime(block.time)]))
  const lines = condenseActs(acts).flatMap((act) => {
    const line = `${times.get(act.height) ?? ''}  ${BLOCK_WORDS[act.bound ?? 'exact']} ${act.height}  ${actText(act)}`
    return [line, act.transaction && `${' '.repeat(21)}transaction ${act.transaction}`]
  })
  const paper = record.paper && paperText(record, wording, time)
  const people = new Map(acts.flatMap(({ by }) => (by ? [[by.publicKey, `${by.name} (${by.office})`]] : [])))

  return joinLines(
    `${oneLine(record.draft.name)} (${record.draft.uuid}): ${memberOf(read).isVotedOn ? statusText(record) : 'roster'}`,
    ...[...originLines(record, ENGLISH_CHANGES), ...provisionLines(record, ENGLISH_CHANGES)].map(oneLine),
    ...changedLines(record, time),
    paper,
    ...decidedLines(recordFigures(record)),
    '',
    `Times are those of ${machineTimeZone()}.`,
    '',
    ...lines,
    '',
    ...(days.length === 0
      ? []
      : ['Ballots by days (UTC):', '', pairs(days.map((row) => [daysText(row), `${row.ballots}`])), '']),
    ...custodyText(custodyOf(read, genesis)),
    '',
    'Keys that signed these transactions:',
    '',
    pairs([...people]),
    '',
    `Blocks with these acts. A quorum of the validators that "${network}" had then certified each block, and this command verified their signatures:`,
    '',
    pairs(blocks.map(({ height: of, blockId, signers }) => [`${of}  ${blockId}`, signers.join(', ')])),
    '',
    `The list has every act that the certified record of height ${height} (${localTime(time)}) mentions. Ballots are only counted here; psephos export writes them to a file.`,
  )
}

/** Formats a period, for example `2027-03-01 to 2027-03-02 08:00`. The time is omitted if it is midnight. */
export function daysText({ from, to }: BallotDays): string {
  const text = (time: number): string => isoTime(time).slice(0, 16).replace('T', ' ').replace(' 00:00', '')
  return `${text(from)} to ${text(to)}`
}

export function actText({ by, text }: RecordedAct): string {
  return by === undefined ? text : `${by.name} (${by.office}) ${text}`
}

/** Says how an act relates to its block, if the exact block is unknown. */
const BLOCK_WORDS = { exact: 'block', latest: 'by block', earliest: 'after block' }

/** Returns the verdict on a poll's sum under a heading; no lines if there is none. */
export function pollVerdictLines(id: string, sum: ElectionFigures | undefined): readonly string[] {
  const verdict = sum === undefined ? [] : decidedLines(sum)
  return verdict.length === 0 ? [] : [`The whole poll (${id})`, ...verdict, '\n']
}
