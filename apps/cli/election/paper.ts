/** Implements `psephos election paper`. */

import { currentRecords } from '../../../client/index.ts'
import {
  agreedTotals,
  areSameTotals,
  type ElectionRecord,
  type PaperTotals,
  registrarSeatOf,
  registrarsOf,
} from '../../../core/ledger/index.ts'
import {
  acceptDisclosure,
  countLines,
  type DisclosureOptions,
  figureText,
  planTotals,
  readGroupForActs,
  signTotals,
  type TotalsPlan,
  timeAfter,
  valueText,
  withConsequences,
} from '../../office/acts/index.ts'
import {
  count,
  oneLine,
  PAPER_COUNT_BYTES_MAX,
  PAPER_DIFFERENCES_MAX,
  readBytesAs,
} from '../../office/base/index.ts'
import {
  type CountingSheet,
  comparePaperTotals,
  loadTotalsDetails,
  readPaperCount,
  sheetOf,
} from '../../office/counting/index.ts'
import { fateText, paperText, paperView } from '../../office/documents/index.ts'
import { nameOf, requireCurrent, type SigningSession, totalsOutcome } from '../../office/network/index.ts'
import { requireApproval } from '../confirm.ts'
import { type OfficeKeyOptions, withOffice } from '../connect.ts'
import type { CommandContext } from '../context.ts'
import { wordingOf } from '../wording.ts'

export async function runPaper(
  uuid: string,
  file: string,
  options: OfficeKeyOptions & DisclosureOptions,
  context: CommandContext,
): Promise<void> {
  await withOffice('registrar', options, context, async (session) => {
    const { client, genesis, key } = session
    let { record, time } = await client.election(uuid)
    requireCurrent([record])
    const stated = await readBytesAs(file, PAPER_COUNT_BYTES_MAX, (bytes) =>
      readPaperCount(bytes, (line) => context.warn(`${file}: ${oneLine(line)}`), sheetOf(record).weightScale),
    )
    const { totals, account } = await loadTotalsDetails(file, stated, record, context)

    const groupRecords = currentRecords(await readGroupForActs(client, uuid))
    const plan = planTotals(record, key.publicKey, totals, timeAfter(time), groupRecords)
    if (!plan.isStated) {
      const lines = [...account, ...planLines(session, record, plan)]
      const declined = 'no count was stated; correct the totals, then state them again'
      const shown = acceptDisclosure(await withConsequences(client, plan, context), options, key)
      record = await signTotals(
        await requireApproval(context, shown, lines, 'Sign these totals?', declined),
        session,
      )
    }

    const by = nameOf(genesis, 'registrar', key.publicKey)
    const wording = wordingOf(context)
    const fate = totalsOutcome(record, { registrar: registrarSeatOf(record, key.publicKey), totals })
    context.say(
      `${by} says of the election "${oneLine(record.draft.name)}": ${wording.count(totals.ballots, 'paper ballot')}.`,
      paperText(record, wording) ?? '',
      ...fateText(record, fate),
    )
    context.end({
      ok: true,
      election: uuid,
      agreed: agreedTotals(record) !== undefined,
      fate,
      registrarThreshold: record.draft.registrarThreshold,
      paper: paperView(record, genesis),
    })
  })
}

function planLines({ genesis }: SigningSession, record: ElectionRecord, plan: TotalsPlan): readonly string[] {
  const { totals } = plan.content
  const sheet = sheetOf(record)
  const isReplacedAgreed = plan.replaced && plan.agreed && areSameTotals(plan.replaced, plan.agreed)
  const rivalLines = (start: string, rival: PaperTotals | undefined): readonly string[] =>
    rival === undefined ? [] : [`${start} of ${rival.ballots} ballots:`, ...countLines(sheet, rival)]
  return [
    `${count(totals.ballots, 'paper ballot')} of the election "${oneLine(record.draft.name)}":`,
    ...countLines(sheet, totals),
    ...rivalLines('This replaces your earlier count', isReplacedAgreed ? undefined : plan.replaced),
    ...rivalLines('The registrars have agreed on another count,', plan.agreed),
    ...plan.rivals.flatMap((stated) => {
      const name = nameOf(genesis, 'registrar', registrarsOf(record)[stated.registrar]!)
      return [`${oneLine(name)} has stated other totals:`, ...differenceLines(sheet, totals, stated.totals)]
    }),
    ...(totals.details?.numbers.some((piles) => piles.length > 0) ? [PUBLISHED] : []),
  ]
}

const PUBLISHED = 'Each of these rankings and grades becomes public when you state the count.'

function differenceLines(
  sheet: CountingSheet,
  ownTotals: PaperTotals,
  rivalTotals: PaperTotals,
): readonly string[] {
  const differences = comparePaperTotals(sheet, ownTotals, rivalTotals)
  const lines = differences.slice(0, PAPER_DIFFERENCES_MAX).map((difference) => {
    const questionLabel = difference.question === undefined ? '' : `question ${difference.question + 1}, `
    return `  ${questionLabel}${figureText(sheet, difference)} (theirs: ${valueText(sheet, difference, difference.other)})`
  })
  const more = differences.length - lines.length
  return more === 0 ? lines : [...lines, `  and ${more} more`]
}
