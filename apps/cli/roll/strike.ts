/** Implements `psephos roll strike` and `unstrike`. */

import { votesText } from '../../../client/format/index.ts'
import { MIN_BATCH_TICKETS, undecidedStrikes } from '../../../core/ledger/index.ts'
import {
  consequenceLines,
  findListedVoters,
  type ListedVoters,
  type PaperFile,
  planListStrikes,
  planStrikeRetraction,
  planUnstrike,
  type RegisterOptions,
  requireAllStruck,
  requireNameless,
  type StrikeOutcome,
  type StrikePlan,
  sendStrikePlan,
  withConsequences,
} from '../../office/acts/index.ts'
import { count, OfficeError, ofFile, oneLine, table } from '../../office/base/index.ts'
import { rankingsText, votersAre, withdrawnOnPaper } from '../../office/documents/index.ts'
import { mapVoters, statedScale, type VoterFileOptions } from '../../office/importing/index.ts'
import type { SigningSession } from '../../office/network/index.ts'
import {
  findPaperVoters,
  loadKnownVoters,
  matchColumns,
  type PaperOptions,
  type PaperVoter,
  readScans,
  scannedVoters,
} from '../../office/register/index.ts'
import { confirmAndSign, requireAgreement } from '../change/signing.ts'
import { confirmPlan, yesAdvice } from '../confirm.ts'
import { type OfficeKeyOptions, withOffice } from '../connect.ts'
import type { CommandContext } from '../context.ts'
import { type ListPrompter, loadListSource } from '../voters.ts'
import { type Wording, wordingOf } from '../wording.ts'
import { confirmStationList } from './marked-list.ts'

interface StrikeOptions extends OfficeKeyOptions, RegisterOptions, ListOptions {
  readonly retract?: boolean
}

/** With `station`, the file has the paper codes that this polling station has scanned. */
type ListOptions = PaperOptions & VoterFileOptions & { readonly station?: string | undefined }

export async function runStrike(
  id: string,
  file: string,
  options: StrikeOptions,
  context: CommandContext,
): Promise<void> {
  const paperFile = await openPaperFile(id, file, options, context)
  await withOffice('registrar', options, context, async (session) => {
    const listed = await findListedVoters(session, id, paperFile, options)
    if (options.retract) return retractStrikes(session, id, listed, context)

    const { boxes, voters, doubts } = listed
    const plan = await withConsequences(session.client, await planListStrikes(session, listed), context)
    const undoing = plan.canBeUndone
      ? 'The registrars can undo this only together, and only before the count.'
      : 'This cannot be undone.'
    const lines = [
      ...plan.records.map(({ draft }, i) => {
        const { credentials, tickets } = plan.content[i]!
        const { size } = new Set([...credentials, ...tickets].map(({ voter }) => voter))
        const who = wordingOf(context).count(size, 'voter')
        return `${who} in ${file} will be struck off the election "${oneLine(draft.name)}".`
      }),
      ...namesText(voters, wordingOf(context)),
      ...(await describeCodes(session, plan, wordingOf(context))),
      ...ticketsText(plan.content.flatMap(({ tickets }) => tickets).length),
      ...new Set([...doubtLines(doubts, context), ...plan.records.flatMap(rankingsText)]),
      `After that, no electronic ballot from them counts. ${undoing}`,
    ]
    const approved = await confirmPlan(
      context,
      plan,
      lines,
      `Strike off ${count(voters.length, 'voter')}?`,
      'agrees',
    )
    if (approved === undefined) {
      context.say(`\nNobody was struck off.${yesAdvice(context, 'To strike them off')}`)
      return context.end({ ok: true, done: false, voters: voters.length })
    }

    const struck = await sendStrikePlan(approved, session)
    requireAllStruck(struck)
    const hasPapers = boxes.some(({ credentials }) => credentials !== undefined)
    const counts = hasPapers ? reportPapers(struck, context) : reportElection(struck[0]!, context)
    context.end({ ok: true, done: true, election: id, voters: voters.length, ...counts })
  })
}

export async function runUnstrike(
  id: string,
  file: string,
  options: StrikeOptions & { readonly reason?: string },
  context: CommandContext,
): Promise<void> {
  const paperFile = await openPaperFile(id, file, options, context)
  await withOffice('registrar', options, context, async (session) => {
    const { boxes, voters, doubts } = await findListedVoters(session, id, paperFile, options)
    for (const voter of voters) requireNameless(options.reason, voter)
    const plan = await planUnstrike(session, boxes, voters, session.key, options)
    const notes = [
      'These voters will no longer be struck off:',
      ...namesText(voters, wordingOf(context)),
      ...doubtLines(doubts, context),
      ...consequenceLines(plan.requests, ''),
    ]
    context.end({ ...(await confirmAndSign(session, plan, notes, context)), voters: voters.length })
  })
}

async function retractStrikes(
  session: SigningSession,
  id: string,
  { boxes, voters }: ListedVoters,
  context: CommandContext,
): Promise<void> {
  const plan = await planStrikeRetraction(session, boxes, voters, context)
  const lines = [
    'You are about to take back your signature under the strikes of these voters:',
    ...namesText(voters, wordingOf(context)),
    'A voter who is struck off already stays so.',
  ]

  const struck = await sendStrikePlan(
    await requireAgreement(session, plan, lines, context, 'Take your signature back?'),
    session,
  )

  const lists = struck.reduce((sum, outcome) => sum + outcome.lists, 0)
  if (lists === 0)
    throw new OfficeError(
      'nothing-to-retract',
      'no strike of these voters waits with your signature; for one that is made, see psephos roll unstrike',
    )

  const undecided = struck.reduce((sum, { record }) => sum + undecidedStrikes(record), 0)
  context.say(`\nYour signatures no longer count. Strikes that still lack signatures: ${undecided}.`)
  const { named = 0, struck: made = 0, withdrawn = 0 } = struck[0]!.record.paper ?? {}
  const counts = { lists, named, struck: made, withdrawn, undecided }
  context.end({ ok: true, done: true, retracted: true, election: id, voters: voters.length, ...counts })
}

/** Reads a polling station's file without the network. Only the registers show which of its columns are open. */
export async function openPaperFile(
  uuid: string,
  file: string,
  { station, ...options }: ListOptions,
  prompter: ListPrompter,
): Promise<PaperFile> {
  if (station !== undefined) {
    const scans = await readScans(file, { uuid, station })
    return {
      path: file,
      findVoters: async (registers, known) => ({
        voters: await scannedVoters(uuid, scans, registers, known),
      }),
    }
  }

  const source = await loadListSource(file, options)
  ofFile(file, mapVoters(source.bytes, source.options))
  // A saved mapping does not count as stated, because it can be a proposal that no clerk has checked.
  const stated = (['name', 'id', 'email'] as const).filter((role) => options[`${role}Column`] !== undefined)
  return {
    path: file,
    async findVoters(registers, paper) {
      const known = { ...(await loadKnownVoters(uuid, registers, paper)), stated }
      const list = await confirmStationList(source, options, prompter, (read) =>
        matchColumns(read, known, known),
      )
      return { list, voters: findPaperVoters(uuid, list, known, paper) }
    },
  }
}

const UNCONFIRMED = 'no list of your own (--voters) shows that this is the same person'

/** Lists every name for the user to check, because a workbook can display one name but contain another. */
function namesText(voters: readonly PaperVoter[], { stress }: Wording): readonly string[] {
  const nameless = voters.filter(({ isNameless }) => isNameless).length
  return [
    ...voters.map(({ name, label = name, registered, isUnconfirmed }) => {
      const warning = isUnconfirmed ? `. ${stress('Not checked')}: ${UNCONFIRMED}` : ''
      return registered ? `  "${name}" is ${registered}${warning}` : `  ${label}`
    }),
    ...(nameless === 0
      ? []
      : [
          `${stress('Not checked')}: whose ballots ${nameless} of them are. ` +
            'The file has only their credentials or telephone codes, and no register names them.',
        ]),
  ]
}

function ticketsText(tickets: number): readonly string[] {
  return tickets === 0
    ? []
    : [
        `Nobody knows the credentials of ${tickets} of them. So the trustees open their tickets ` +
          `in batches of at least ${MIN_BATCH_TICKETS} of the same exchange, and the rest after the closing.`,
        "A ticket that is opened alone shows its voter's credential, and whether a ballot was cast with it.",
      ]
}

/** Describes scanned codes, because a voter could show a code that has fewer votes, or that was replaced. */
async function describeCodes(
  { client }: SigningSession,
  { records, content }: StrikePlan,
  { stress }: Wording,
): Promise<readonly string[]> {
  const weights: string[] = []
  const invalid: string[] = []
  for (const [i, record] of records.entries())
    for (const { voter, key } of content[i]!.credentials.filter((strike) => strike.voter.isCode)) {
      const standing = record.roll?.isWeighted ? await client.voter(record.draft.uuid, key) : undefined
      if (standing?.isOnRoll)
        weights.push(`  "${voter.name}" has weight ${votesText(standing.weight, statedScale(record))}`)
      if (record.course?.eligible && (await client.status(record.draft.uuid, key)).whyInvalid)
        invalid.push(
          `${stress('Not valid')}: "${voter.name}" is revoked or an unused spare. Hand out no paper ballot for it.`,
        )
    }

  if (weights.length > 0) weights.unshift('For each code, hand out a paper ballot of its weight only:')
  return [...weights, ...invalid]
}

/** Prints the outcome for several ballot papers, and returns its JSON. */
function reportPapers(outcomes: readonly StrikeOutcome[], context: CommandContext): object {
  const papers = outcomes.map(({ record }) => ({
    election: record.draft.uuid,
    name: record.draft.name,
    struck: record.paper?.struck ?? 0,
    undecided: undecidedStrikes(record),
  }))
  const rows = papers.map(({ name, struck, undecided }) => [name, struck, undecided])
  context.say(
    '\nDone, and final.',
    table([['ballot paper', 'struck off', 'awaiting other registrars'], ...rows]),
  )
  return { papers }
}

/** Returns the doubts about registers for a preview. Scripts get their first words in capitals. */
export function doubtLines(doubts: readonly string[], context: CommandContext): readonly string[] {
  return doubts.map((doubt) => doubt.replace(/^Not checked/, wordingOf(context).stress))
}

/** Prints the outcome for one election, and returns its JSON. */
export function reportElection({ lists, record }: StrikeOutcome, context: CommandContext): object {
  const { registrarThreshold } = record.draft
  const { named = 0, struck = 0 } = record.paper ?? {}
  const withdrawn = withdrawnOnPaper(record)
  const { waiting = 0, absent = 0 } = record.tickets ?? {}
  const undecided = undecidedStrikes(record)

  const done = undecided > 0 && wordingOf(context).isForPerson ? 'You have signed.' : 'Done, and final.'
  const outcome = lists === 0 ? 'You had already struck off all of them.' : done
  context.say(
    `\n${outcome} In all, ${votersAre(struck)} struck off now; ${withdrawn} of them had cast a ballot.`,
    ...(waiting === 0
      ? []
      : [
          `${waiting} more will be: the trustees open their tickets in batches of at least ` +
            `${MIN_BATCH_TICKETS} of the same exchange, and the rest after the closing. ` +
            'The count waits for that.',
        ]),
    ...(absent === 0
      ? []
      : [
          `${wordingOf(context).count(absent, 'has', 'have')} never handed in a credential, so they could not vote electronically.`,
        ]),
    ...(undecided === 0
      ? []
      : [
          `${wordingOf(context).count(undecided, 'more is', 'more are')} not struck off ` +
            `until ${registrarThreshold} registrars have named them: ` +
            'each registrar runs this command, with a list that they have checked.',
        ]),
  )

  const { tickets } = record
  const opening = tickets && { tickets: { named: tickets.named, waiting, absent, opened: tickets.opened } }
  // The record counts only the made strikes as named.
  const namedInAll = named + (tickets === undefined ? undecided : 0)
  return { lists, named: namedInAll, struck, withdrawn, undecided, registrarThreshold, ...opening }
}
