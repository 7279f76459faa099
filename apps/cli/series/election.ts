/** Implements `psephos election draft`, `show` and `result` for several ballot papers. */

import { courseLines } from '../../../client/changes/index.ts'
import { custodyOf, recordFigures } from '../../../client/index.ts'
import { type DecidedElection, decide } from '../../../client/verdict/index.ts'
import { isoTime, shell } from '../../../core/base/index.ts'
import {
  closingOf,
  type ElectionRecord,
  eligibleOf,
  isVoid,
  openingOf,
  statusOf,
} from '../../../core/ledger/index.ts'
import { OfficeError, usageError } from '../../office/error.ts'
import { ENGLISH_CHANGES } from '../../office/format/english.ts'
import { clockTime, localTime } from '../../office/format/local-time.ts'
import { oneLine, table, toIntegers } from '../../office/format/text.ts'
import type { ConnectionOptions } from '../../office/network/connection.ts'
import { organiserField } from '../../office/output/letters/organiser.ts'
import { sheetsField } from '../../office/output/letters/sheets.ts'
import { resultFileOf, type SaveOptions } from '../../office/output/results/result-file.ts'
import { ballotsText, whyNoResult } from '../../office/output/text/election-text.ts'
import { paperText } from '../../office/output/text/paper-text.ts'
import { resultFields, resultText } from '../../office/output/text/result-text.ts'
import { custodyText } from '../../office/plans/drafts/custody.ts'
import { fetchPapers, papersJson } from '../../office/reading/chain/papers.ts'
import { statusText } from '../../office/reading/chain/request-status.ts'
import type { PlannedPapers } from '../../office/reading/drafts/papers-file.ts'
import { codesFolder } from '../../office/register/codes/codes-folder.ts'
import { audienceOf, audienceText } from '../../office/register/rolls/series/allot.ts'
import { withNetwork } from '../connect.ts'
import type { CommandContext } from '../context.ts'
import { declareAdvice } from '../election/declare-advice.ts'
import { printerAdvice } from '../roll/return-key.ts'

export async function reportDraftedPapers(
  { id, drafts }: PlannedPapers,
  voters: string,
  context: CommandContext,
): Promise<void> {
  const { opensAt, closesAt } = drafts[0]!
  const { folder } = await codesFolder(id)
  context.say(
    `The ballot papers ${id} are drafted.`,
    `They open on ${localTime(opensAt)} and close on ${localTime(closesAt)}.`,
    '',
    table([['uuid', 'ballot paper'], ...drafts.map(({ uuid, name }) => [uuid, name])]),
    '',
    'Their trustees make the keys by themselves. Before they open, a registrar makes the codes:',
    shell`  psephos election show ${id} --json ${context.given.network} > papers.json`,
    shell`  psephos credentials generate --voters ${voters} --election ${id} ` +
      shell`--draft papers.json --out ${folder}`,
    ...printerAdvice(drafts[0]!, context),
  )
  const papers = drafts.map(({ uuid, name }) => ({ election: uuid, name }))
  context.end({ ok: true, election: id, opensAt: isoTime(opensAt), closesAt: isoTime(closesAt), papers })
}

export function runShowPapers(
  id: string,
  options: ConnectionOptions,
  context: CommandContext,
): Promise<void> {
  return withNetwork(options, context, async ({ client, trust }) => {
    const certified = await fetchPapers(client, id)
    const { series, papers } = certified
    context.say(
      `${oneLine(series.name)}: ${papers.length} ballot papers\n`,
      ...papers.flatMap(({ record }, i) => [
        `${oneLine(record.draft.name)}, for ${audienceText(audienceOf(series, i))}`,
        ...standingLines(record).map((line) => `  ${line}`),
      ]),
      '',
      ...custodyText(custodyOf(papers[0]!, await client.genesis())),
      'psephos election show UUID has the details of a paper.',
    )
    context.end({
      ok: true,
      ...papersJson(certified),
      ...sheetsField(
        trust.networkId,
        papers.map(({ record }) => record),
      ),
      ...(await organiserField(client, papers[0]!.record, context)),
    })
  })
}

function standingLines(record: ElectionRecord): readonly string[] {
  const voters = eligibleOf(record)?.voters
  const turnout =
    voters === undefined ? 'no accepted roll' : `${record.voted} of ${voters} have voted electronically`
  return [
    `${record.draft.uuid}, from ${clockTime(openingOf(record))} to ${clockTime(closingOf(record))}`,
    ...(statusOf(record) !== 'cancelled' ? [`${statusText(record)}; ${turnout}`] : []),
    ...courseLines(record, ENGLISH_CHANGES),
  ]
}

export async function runPapersResult(
  id: string,
  options: ConnectionOptions & SaveOptions,
  context: CommandContext,
): Promise<void> {
  if ((await resultFileOf(options)) !== undefined)
    throw usageError(
      '--save writes the result of one ballot paper; for their uuids, run ' +
        shell`psephos election show ${id} ${context.given.network}`,
    )
  await withNetwork(options, context, async ({ client }) => {
    const { series, papers } = await fetchPapers(client, id)
    const awaited = papers.find(({ record }) => !isVoid(record)) ?? papers[0]!
    if (papers.every(({ record }) => record.result === undefined))
      throw new OfficeError('not-tallied', whyNoResult(awaited))
    context.say(oneLine(series.name))
    const views: object[] = []
    const decisions: DecidedElection[] = []
    for (const read of papers) {
      const { draft, phase } = read.record
      const paper = { election: draft.uuid, name: draft.name, phase, status: statusOf(read.record) }
      context.say(`\nBALLOT PAPER: ${oneLine(draft.name)}\n`)
      if (read.record.result === undefined) {
        context.say(`No result: ${whyNoResult(read)}`)
        views.push(paper)
        continue
      }
      const { record } = await client.result(draft.uuid)
      const decision = decide(recordFigures(record))
      decisions.push(decision)
      context.say(resultText(decision), `\n${ballotsText(record)}`, paperText(record) ?? '')
      views.push({ ...paper, ...resultFields(decision), voted: record.voted })
    }
    context.say(
      shell`To recount the ballots: psephos verify ${id} ${context.given.network}`,
      ...declareAdvice(id, decisions, context.given),
    )
    const result = papers.map(({ record }) => (record.result ? toIntegers(record.result) : null))
    context.end({ ok: true, election: id, result, papers: views })
  })
}
