/** `psephos trustee month-keys` prepares a trustee to destroy old keys, and `forget` destroys them. */

import { toHex } from '../../../core/base/bytes.ts'
import { compact } from '../../../core/base/lists.ts'
import { shell } from '../../../core/base/shell.ts'
import { dataPaths, pathExists } from '../../../node/home/home.ts'
import { detectStartStopCommands } from '../../../node/home/service.ts'
import { type Home, loadHomeWithKeys } from '../../../node/keys/files/home-keys.ts'
import { type ForgettingRecord, loadKeyForgettingRecord } from '../../../node/keys/files/trustee-forgotten.ts'
import { formatMonth, type MonthKey, parseMonth } from '../../../node/keys/trustee-months.ts'
import { deriveTrusteePublicKey } from '../../../node/keys/trustee-secrets.ts'
import { openDecryptionRecords } from '../../../node/safety/trustee-decryptions.ts'
import { toAdvisedError } from '../../../node/system/process/lifetime.ts'
import { systemClock } from '../../../node/system/time/clock.ts'
import { previewChainDatabase } from '../../../storage/level-preview.ts'
import type { ChainDatabase } from '../../../storage/types.ts'
import { OfficeError, usageError } from '../../office/base/error.ts'
import { oneLine } from '../../office/base/format/text.ts'
import type { Wording } from '../../office/base/format/wording.ts'
import { fetchChainView, loadChainView } from '../../office/trustee/chain-view.ts'
import {
  type BackupTarget,
  beginMonthKeys,
  forget,
  forgettingFields,
  withStoppedHome,
} from '../../office/trustee/forget.ts'
import {
  type ForgetPlan,
  type PlannedElection,
  planForgetting,
  type ShareOutcome,
} from '../../office/trustee/forget-plan.ts'
import { requireSeed } from '../../office/trustee/trustee-home.ts'
import { withNetwork } from '../connect.ts'
import type { CommandContext, PromptOptions } from '../context.ts'
import { inPipe } from '../layout/layout.ts'
import { createHeightReporter } from '../operating/db.ts'
import { loadNewPassphrase, requireOneStdin } from '../passphrase.ts'
import { sayDeclined } from '../prompter.ts'
import { sayAdvice } from '../say-advice.ts'
import { homePassphrase } from '../setup/stored-passphrase.ts'
import { headed } from '../wording.ts'

interface HomeOptions extends PromptOptions {
  readonly home: string
  readonly peer?: readonly string[]
  readonly backupPassphraseFile?: string
}

export async function runMonthKeys(
  options: HomeOptions & { readonly out: string },
  context: CommandContext,
): Promise<void> {
  const { home: directory, out } = options
  await withStoppedHome(directory, passphraseOf(options, context), async (stopped) => {
    const { card, months } = await beginMonthKeys(stopped, await askBackupTarget(out, options, context))
    sayAdvice(
      context,
      `The trustee ${card.name} has month keys. It uses them in each key ceremony that begins from now on.`,
      `${out} is its backup for all future elections. Keep it and its passphrase in different places.`,
      'Backups without month keys do not serve these elections, so make a new one with psephos backup, too.',
      `Start the node or trustee again: ${detectStartStopCommands(directory).start}`,
      inPipe(
        'After an election, this shows what the trustee can forget:',
        shell`  psephos trustee forget --home ${directory}`,
      ),
    )
    const network = toHex(stopped.home.networkId)
    const firstMonth = formatMonth(months.month)
    context.end({ backup: out, network, card, firstMonth })
  })
}

export interface ForgetOptions extends HomeOptions {
  readonly before?: string
  readonly out?: string
  readonly giveUp?: readonly string[]
}

/** Previews, asks and forgets. Without `before`, it only previews. */
export async function runForget(options: ForgetOptions, context: CommandContext): Promise<void> {
  const { home: directory, out } = options
  if (options.before === undefined) return previewForgetting(options, context)
  const before = parseMonth(options.before)
  if (before === undefined) throw usageError('--before takes a month such as 2031-03')
  if (out === undefined)
    throw usageError('give --out FILE for a new backup, because the old backups must be destroyed')

  await withStoppedHome(directory, passphraseOf(options, context), async (stopped) => {
    const { home, database } = stopped
    const first = requireMonths(home).month
    if (before <= first)
      return reportForgetting(
        await loadKeyForgettingRecord(directory, formatMonth(before)),
        first,
        directory,
        context,
      )

    const plan = await fetchPlan(home, database, { ...options, month: before }, context)
    const [obstacle] = plan.obstacles
    if (obstacle !== undefined) {
      context.say(...planLines(plan), '', ...latestLines(plan, options))
      throw new OfficeError(obstacle.code, `nothing was forgotten, because ${obstacle.detail}`)
    }

    const effect = `This destroys the keys of all months before ${options.before}. It cannot be undone.`
    if (
      !(await context.agrees([...planLines(plan), '', effect].join('\n'), 'Destroy these keys for good?'))
    ) {
      sayDeclined(context, 'Nothing was forgotten.', 'To do it')
      return context.end(planJson(plan))
    }

    const record = await forget(
      stopped,
      plan,
      await askBackupTarget(out, options, context),
      systemClock.now(),
    )
    context.say('')
    reportForgetting(record, before, directory, context)
  })
}

async function previewForgetting(options: ForgetOptions, context: CommandContext): Promise<void> {
  const home = await loadHomeWithKeys(options.home, passphraseOf(options, context))
  const path = dataPaths(home.directory).database
  const database = (await pathExists(path)) ? await previewChainDatabase(path).catch(unlessInUse) : undefined
  const plan = await fetchPlan(home, database, options, context).finally(() => database?.close())
  context.say(...planLines(plan), '', 'This was a preview.', ...latestLines(plan, options))
  context.end(planJson(plan))
}

function unlessInUse(cause: unknown): undefined {
  const error = toAdvisedError(cause)
  if (error.code !== 'home-in-use') throw error
}

async function fetchPlan(
  home: Home,
  database: ChainDatabase | undefined,
  options: ForgetOptions & { readonly month?: number },
  context: CommandContext,
): Promise<ForgetPlan> {
  const holder = { networkId: home.networkId, seed: requireSeed(home), months: requireMonths(home) }
  const of = { network: toHex(home.networkId), trustee: toHex(deriveTrusteePublicKey(holder.seed)) }
  const recorded = await openDecryptionRecords(home.directory).loadCeremonyElectionUuids(of)
  const wish = { before: options.month, giveUp: options.giveUp ?? [], now: systemClock.now(), recorded }

  // A stopped validator has its own chain, unless the operator names peers. All others ask peers.
  const ownView =
    database && home.keys.validator && !options.peer
      ? await loadChainView(database, home, createHeightReporter(context))
      : undefined
  if (ownView) return planForgetting(holder, ownView, wish)
  return withNetwork(options, context, async ({ client }) =>
    planForgetting(holder, await fetchChainView(client, context), wish),
  )
}

function requireMonths(home: Home): MonthKey {
  requireSeed(home)
  const { trusteeMonths } = home.keys
  if (trusteeMonths?.isBackedUp) return trusteeMonths
  throw new OfficeError(
    'no-month-keys',
    'this trustee makes its shares from its seed, which it cannot forget. If it had month keys before, ' +
      'restore its newest backup, because new month keys do not replace them. Otherwise, run ' +
      shell`psephos trustee month-keys --home ${home.directory} --out FILE`,
  )
}

function passphraseOf(options: HomeOptions, context: CommandContext): () => Promise<string> {
  requireOneStdin(options.passphraseFile, options.backupPassphraseFile)
  return homePassphrase(options, context)
}

async function askBackupTarget(
  out: string,
  { backupPassphraseFile: file }: Pick<HomeOptions, 'backupPassphraseFile'>,
  context: CommandContext,
): Promise<BackupTarget> {
  return { out, protection: await loadNewPassphrase(file, 'the backup', context, '--backup-passphrase-file') }
}

function planJson({ from, before, latest, ...rest }: ForgetPlan): object {
  return {
    forgotten: false,
    firstMonth: formatMonth(from),
    before: formatMonth(before),
    latest: formatMonth(latest),
    ...rest,
  }
}

function reportForgetting(
  record: ForgettingRecord | undefined,
  first: number,
  home: string,
  context: CommandContext,
): void {
  const firstMonth = formatMonth(first)
  const fields = forgettingFields(record, home)
  if (record === undefined)
    context.say(
      `Nothing to do: this home has no month key from before ${firstMonth}.`,
      'Its seed may still open elections of those months. To see them, leave out --before.',
    )
  else context.say(...recordLines(record, fields.recordFile!, context))
  context.end({ forgotten: true, firstMonth, ...fields })
}

const HEADINGS: Readonly<Record<ShareOutcome, string>> = {
  forgotten: 'The trustee loses its share of:',
  needed: 'These elections still need their key:',
  later: 'It keeps its share of these, because their drafted closing is in a month that is kept:',
  seed: 'It cannot forget these, because its seed made their shares. Only deleting the seed destroys them:',
  unknown: 'No key of this home fits these. If another home or backup has their key, it stays there:',
}

function planLines({ from, before, height, elections, givenUp, obstacles }: ForgetPlan): string[] {
  const kept = `${formatMonth(before)} and all later months are kept`
  const groups = Object.entries(HEADINGS).flatMap(([fate, heading]) =>
    headed(`\n${heading}`, elections.filter((election) => election.fate === fate).flatMap(electionLines)),
  )
  return [
    `The trustee has the keys from ${formatMonth(from)} on; ${kept}.`,
    `Months are in UTC. The elections were read at height ${height}.`,
    ...(groups.length > 0 ? groups : ['', 'It has no share in any election.']),
    ...givenUp.map((uuid) => `You give up election ${uuid}, which the network does not have.`),
    ...headed(
      '\nIt cannot forget, because:',
      obstacles.map(({ detail }) => `  ${detail}`),
    ),
  ]
}

function titleOf({ uuid, name, status, month }: ForgettingRecord['forgotten'][number]): string {
  return `  ${month}  ${oneLine(name)} (${uuid}), ${status}`
}

function electionLines(election: PlannedElection): readonly string[] {
  const { fate, need, status, month, hasReturnCodes } = election
  const isLost = fate === 'forgotten'
  const notes = [
    fate === 'later' && (need ?? `it has ended, but its ballots can be opened until you forget ${month}`),
    isLost && status === 'tallied' && 'its result is not declared: ask the registrars before you go on',
    isLost && hasReturnCodes && 'voters can no longer fetch their check numbers from this trustee',
    isLost && `safe once ${holdersText(election)} forgotten, and destroyed the older backups`,
  ]
  return [titleOf(election), ...compact(notes).map((note) => `           ${note}`)]
}

function holdersText({ holders: { enough, members, mandatory } }: PlannedElection): string {
  const ofMembers = members === 1 ? 'the only trustee with a share' : `${enough} of the ${members} trustees`
  if (mandatory === 0) return `${ofMembers} ${enough === 1 ? 'has' : 'have'}`
  return members === 0 ? 'one mandatory trustee has' : `${ofMembers}, or one mandatory trustee, have`
}

/** Names the most that the trustee can forget now. */
function latestLines(
  { from, latest, givenUp }: ForgetPlan,
  { home }: { readonly home: string },
): readonly string[] {
  if (latest === from) return ['No month can be forgotten yet.']
  const more = givenUp.flatMap((uuid) => ['--give-up', uuid])
  return [
    `The latest month that works is ${formatMonth(latest)}. Stop the node or trustee, then run:`,
    shell`  psephos trustee forget --home ${home} --before ${formatMonth(latest)} --out FILE ${more}`,
  ]
}

function recordLines(record: ForgettingRecord, path: string, { stress, time }: Wording): readonly string[] {
  const { trustee, before, at, backup, forgotten, keptBySeed } = record
  return [
    `At ${time(Date.parse(at))}, the trustee ${trustee.name} forgot its keys of the months before ${before}.`,
    ...headed('This home has lost its share of:', forgotten.map(titleOf)),
    ...headed('Its seed still opens its share of:', keptBySeed.map(titleOf)),
    `The record is ${path}. The new backup is ${backup}.`,
    '',
    'Start the node or trustee again, and make a new backup of its home with psephos backup.',
    `${stress('Then destroy all older backups')} of this home: those of psephos trustee, those of psephos backup, and`,
    'snapshots of the machine. They still have the old keys. The disk may keep old blocks, too.',
  ]
}
