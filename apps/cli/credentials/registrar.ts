/**
 * Implements the registrars' commands: `psephos credentials generate`, `tickets`, `collect`, `letters`,
 * `template` and `forget`.
 */

import { join } from 'node:path'
import type { Client } from '../../../client/connection/client.ts'
import { votesText } from '../../../client/format/votes.ts'
import { sumOf } from '../../../core/base/collections.ts'
import { compact } from '../../../core/base/lists.ts'
import { shell } from '../../../core/base/shell.ts'
import { planReturnKeys, selectKeyed } from '../../office/acts/roll/return-key.ts'
import { testTrustees } from '../../office/acts/roll/trustees-test.ts'
import { OfficeError, usageError } from '../../office/base/error.ts'
import { count, indent, pairs, table } from '../../office/base/format/text.ts'
import { ENROLMENT_ERRORS_MAX, LETTERS_IN_FILE_MAX } from '../../office/base/limits.ts'
import { loadElection } from '../../office/documents/letters/election-file.ts'
import { readLanguage } from '../../office/documents/letters/language.ts'
import { type LettersOptions, requireDefaultTemplate } from '../../office/documents/letters/letters.ts'
import type { LetterContent } from '../../office/documents/letters/page.ts'
import { hasField } from '../../office/documents/letters/template.ts'
import type { LetterRules } from '../../office/documents/letters/texts.ts'
import {
  requireAcceptedCodes,
  verifySheets,
  writeLetters,
} from '../../office/documents/letters/write-letters.ts'
import { scaleOf } from '../../office/importing/voters/scale.ts'
import type { ConnectionOptions } from '../../office/network/connection.ts'
import { mayNamePapers, mayNamePoll } from '../../office/network/queries/papers.ts'
import { requireNoCodes } from '../../office/register/codes/codes-folder.ts'
import {
  type CredentialsOptions,
  generateCredentials,
  type IssuedFiles,
} from '../../office/register/codes/credentials.ts'
import {
  forgetCredentials,
  planForgetting,
  requireMotionsFile,
  requireRegisterUnneeded,
} from '../../office/register/codes/forgetting.ts'
import { MATCHES_SHOWN_MAX, matchRows } from '../../office/register/codes/matches.ts'
import { loadReturnSecrets } from '../../office/register/codes/return-secret.ts'
import { wantedSpares } from '../../office/register/codes/wanted-spares.ts'
import { type CollectOptions, collectRoll } from '../../office/register/rolls/collect.ts'
import { generateTickets, type TicketsOptions } from '../../office/register/rolls/tickets.ts'
import { publishCommand } from '../advice.ts'
import { withNetwork } from '../connect.ts'
import type { CommandContext } from '../context.ts'
import { atTerminal, inPipe, type OutputPassage } from '../layout/layout.ts'
import { sayDeclined } from '../prompter.ts'
import { withRemedy } from '../remedies.ts'
import { runGeneratePapers } from '../series/registrar.ts'
import { confirmLetterVoters, confirmListInUse, confirmNewVoters } from '../voters.ts'
import { countInWords } from '../wording.ts'
import { describeSecret, type KeyOption, loadEncryptingKey, loadPrintersKey } from './printers-key.ts'

type GenerateOptions = CredentialsOptions & KeyOption & { readonly draft?: string }

const CODES_OF_POLLS = "Each electorate of a poll needs its own codes, made with the electorate's id"

/** Makes a private credential for each voter, and the public roll. */
export async function runGenerate(typed: GenerateOptions, context: CommandContext): Promise<void> {
  await requireNoCodes(typed.out)
  const keyed = { ...typed, encryptsWith: await loadEncryptingKey(typed, context) }
  const { election, reserve } = keyed
  if (mayNamePapers(election)) return runGeneratePapers(keyed, context)
  if (context.ask && mayNamePoll(election))
    context.warn(`${election} looks like the id of a poll. ${CODES_OF_POLLS}`)

  const options = await withDraftTerms(keyed)
  const voters = await confirmLetterVoters(options, context)
  const { files, isWeighted, spares, ...made } = await generateCredentials(voters, options, context)

  const weighted = isWeighted ? `, total weight ${votesText(made.totalWeight, scaleOf(voters.voters))}` : ''
  const notes = compact([
    spares > 0 && `Print the ${count(spares, 'spare code')} with psephos credentials letters --spares.`,
    await describeSecret(options.out, context),
  ])
  if (reserve !== undefined && made.reserveRoll !== undefined)
    notes.push(
      `  ${made.reserveRoll}  public: the same letters for the exchange in reserve;`,
      context.isForPerson
        ? `    publish it for ${reserve} only if the first exchange is abandoned`
        : `    publish it only if the first exchange is abandoned, with\n    ${publishCommand(reserve, made.reserveRoll, context.given)}`,
    )

  context.say(
    `${context.count(made.voters, 'credential')} for election ${election}${weighted}:`,
    ...filesText(election, made.roll, context, files, notes),
  )
  context.end({ election, ...made, ...files })
}

/** Adds the spares and the return codes of the file of `--draft`. Without one, assumes the default terms. */
async function withDraftTerms(options: GenerateOptions): Promise<CredentialsOptions> {
  if (options.draft === undefined)
    return { ...options, spares: options.spares ?? (options.reserve === undefined ? 'usual' : 0) }

  const { uuid, hasReturnCodes, spares } = await loadElection(options.draft)
  if (uuid !== options.election)
    throw usageError(`${options.draft} is about election ${uuid}; correct --election or --draft`)
  return { ...options, returnCodes: hasReturnCodes, spares: options.spares ?? wantedSpares(spares) }
}

/** Makes a ticket for each voter's letter, and a roll for each exchange. */
export async function runTickets(
  file: string,
  options: TicketsOptions,
  context: CommandContext,
): Promise<void> {
  const { out } = options
  const list = await confirmNewVoters(options, context)
  const { election, exchanges } = await generateTickets(file, list, options, context)
  warnOfUnchecked(file, context)

  const folder = join(out, 'EXCHANGE')
  const voters = sumOf(exchanges, (exchange) => exchange.voters)
  context.say(
    `${context.count(voters, 'letter')} for the exchanges of election ${election}, in a directory for each exchange:`,
    table([['exchange', 'letters'], ...exchanges.map((exchange) => [exchange.election, exchange.voters])]),
    '',
    `Each directory is ${context.stress('private')}. ` +
      'Print its letters, and publish the roll before the exchange opens; ' +
      'if people also log in, make the roll with both (psephos enrolment roll --letters):',
    shell`  psephos credentials letters ${folder} --draft ${join(folder, 'exchange.json')} --out FILE.html`,
    inPipe(`  ${publishCommand('EXCHANGE', join(folder, 'roll.json'), context.given)}`),
  )
  context.end({ election, voters, exchanges })
}

/** Makes the roll from the voters' entries, or says what is wrong with each entry. */
export async function runCollect(
  entries: readonly string[],
  options: CollectOptions,
  context: CommandContext,
): Promise<void> {
  const { election } = options
  const collected = await collectRoll(entries, (await confirmListInUse(options, context))!, options, context)
  if ('faults' in collected) {
    const { length } = collected.faults
    const faults = collected.faults.slice(0, ENROLMENT_ERRORS_MAX)
    context.say(...faults, faults.length < length && `... and ${length - faults.length} more`)
    context.end({ ok: false, faults, count: length })

    throw new OfficeError(
      'enrolments-invalid',
      `${countInWords(length, 'fault')} in the entries, so no roll was written; correct them, then repeat the command`,
    )
  }

  const { files, ...made } = collected
  const isShort = made.enrolled > 0 && made.enrolled <= MATCHES_SHOWN_MAX
  context.say(
    `${made.voters} of ${made.voters + made.omitted} voters are on the roll of election ${election}: ` +
      `${made.enrolled} enrolled, ${made.issued} with credentials made here.`,
    isShort && `\n${table(matchRows(made.matches))}\n`,
    'An entry does not prove who made it, and a file can show another name than it enrols.',
    'Before you publish or sign the roll, check in the table that each file enrols only its sender.',
    `  ${made.matchesFile}  ${context.stress('confidential')}: the table of the voters that each file enrols`,
    ...filesText(election, made.roll, context, files),
  )
  context.end({ election, ...made, ...files })
}

function filesText(
  election: string,
  roll: string,
  context: CommandContext,
  { credentials, letters, register, reserveRegister }: Partial<IssuedFiles> = {},
  notes: readonly string[] = [],
): readonly OutputPassage[] {
  const { stress, isForPerson } = context
  const mayBePoll = isForPerson && mayNamePoll(election)
  const rows = [
    [
      credentials,
      `${stress('private')}: voter and credential; psephos credentials letters prints them, credentials forget removes them`,
    ],
    [letters && `${letters}/`, `${stress('private')}: the same, one file per voter`],
    [register, `${stress('confidential')}: who has which entry of the roll; psephos roll strike needs it`],
    [reserveRegister, `${stress('confidential')}: the same for the exchange in reserve`],
    [
      roll,
      isForPerson
        ? `public: the roll${mayBePoll ? ', which a poll refuses' : ''}`
        : 'public: publish it with',
    ],
  ]

  const publish = publishCommand(election, roll, context.given)
  const show = shell`psephos election show ${election} ${context.given.network}`
  const next = mayBePoll
    ? [`${CODES_OF_POLLS}. To see whether this is a poll:`, `  ${show}`]
    : ['Publish the roll:', `  ${publish}`]
  return [
    indent(pairs(rows.filter((row): row is [string, string] => row[0] !== undefined))),
    inPipe(`    ${publish}`, ...notes),
    atTerminal(...notes, ...next),
  ]
}

/**
 * Warns that the election's file was not checked against the network. The command works offline, and cannot
 * tell who wrote the file.
 */
function warnOfUnchecked(file: string, context: CommandContext): void {
  context.warn(
    `the name and the times in ${file} are not checked against the network. They must come from your own ` +
      '"psephos election show UUID --json", not from a file that the administrator gave you',
  )
}

/** Writes the letters for the credentials that `generate` has made. */
export async function runLetters(
  directory: string,
  options: LettersOptions & ConnectionOptions & KeyOption,
  context: CommandContext,
): Promise<void> {
  const { out } = options
  const key = await loadPrintersKey(options, context)
  await requireAcceptedCodes(directory, options.draft)
  await compareSheets(directory, options, context)

  const written = await writeLetters(directory, options, context, key)
  warnOfUnchecked(options.draft, context)

  const { letters, files, uuid, language, opens, closes, pages, back } = written
  const { stress } = context
  const layout = back ? `with check numbers, ${stress('to print on both sides')}` : 'one page each'
  const isOne = files.length === 1
  const paths = isOne ? out : `${files[0]} to ${files.at(-1)}`
  const split = isOne ? '' : `, in ${files.length} files of up to ${LETTERS_IN_FILE_MAX}`
  context.say(
    `${paths}: ${context.count(letters, 'letter')} for ${written.election}, ${layout}${split}.`,
    `The voting begins: ${opens}`,
    `It ends: ${closes}`,
    hasField(written.template, 'code') && codesText(written),
    isOne
      ? `${stress('Private')}: anybody who has this file can vote in place of all these voters. ` +
          'Open it in a browser that is offline, and print it. After you have posted the letters, delete it:'
      : `${stress('Private')}: anybody who has these files can vote in place of all these voters. Open them in ` +
          'a browser that is offline, and print them. After you have posted the letters, delete them:',
    shell`  psephos credentials forget ${directory} ${back ? context.given.network : []}`,
  )

  context.end({
    election: uuid,
    letters,
    out,
    files: isOne ? undefined : files,
    language: language.tag,
    opens,
    closes,
    pages: pages?.printed,
  })
}

/** If the options name a network, compares the texts beside the check numbers, and tests the trustees. */
async function compareSheets(
  directory: string,
  options: LettersOptions & ConnectionOptions,
  context: CommandContext,
): Promise<void> {
  const { sheets } = await loadElection(options.draft)
  if (sheets === undefined) return
  if ((options.home ?? options.genesis) === undefined)
    return context.warn(
      `the questions and answers in ${options.draft} are not checked against the network. If one is wrong ` +
        'or a ballot paper is missing, the letters have wrong check numbers or too few. ' +
        'To check them, add --home DIR or --genesis FILE',
    )

  await withNetwork(options, context, async ({ client, trust }) => {
    const reads = await verifySheets({ client, networkId: trust.networkId }, sheets, directory)
    await testTrustees({ client, trust }, selectKeyed(reads), options.page ?? [], context)
  })
}

/** Says what happens when a voter scans the QR code of a letter. */
function codesText({ pages }: LetterContent): string {
  return pages === undefined
    ? 'The QR codes open nothing, because they have only the credential. ' +
        "With --page ADDRESS, they open your voters' page."
    : `The QR codes open ${pages.link} with the voter's code. Look first whether the page is there.`
}

interface TemplateOptions extends LetterRules {
  readonly language: string
  readonly page?: boolean
  readonly exchange?: boolean
}

/** Prints the default template of the voters' letter. */
export function runTemplate(
  { language: tag, page, exchange, ...rules }: TemplateOptions,
  context: CommandContext,
): void {
  const language = readLanguage(tag, rules)
  const template = requireDefaultTemplate(language, exchange ? 'exchange' : page ? 'page' : 'plain')
  context.say(template.trimEnd())
  context.end({ language: language.tag, template })
}

/** Deletes the private files in a directory. */
export async function runForget(
  directory: string,
  options: ConnectionOptions & {
    readonly election?: string
    readonly withoutCorrection?: boolean
    readonly undelivered?: boolean
  },
  context: CommandContext,
): Promise<void> {
  if ((await loadReturnSecrets(directory)).length > 0) {
    if ((options.home ?? options.genesis) === undefined)
      throw usageError(
        `${directory} has the secret of return codes, which is needed until its key is on the chain. ` +
          'To check that, name the network: --home DIR, or --genesis FILE',
      )
    await withNetwork(options, context, ({ client }) => requireKeysSent(client, directory))
  }

  const ended = options.election
  if (ended === undefined) await requireMotionsFile(directory)
  else
    await withNetwork(options, context, ({ client }) =>
      requireRegisterUnneeded(client, ended, directory, options.withoutCorrection),
    )

  const { loadUndelivered } = await import('../../office/mail/undelivered.ts')
  const isUndelivered = ended || options.undelivered ? undefined : await loadUndelivered(directory)
  const plan = await planForgetting(directory, ended === undefined, isUndelivered)
  const files = plan.files.length
  const part = plan.kept ? ` and ${count(plan.kept.deleted, 'code')}` : ''
  const done = await context.agrees(plan.text, `Delete ${count(files, 'file')}${part} for good?`)
  if (done) {
    await forgetCredentials(plan)
    context.say(
      `\n${part ? `${count(files, 'file')}${part} were` : context.count(files, 'file was', 'files were')} deleted.`,
    )
  } else sayDeclined(context, 'Nothing was deleted.', 'To delete the files')
  context.say(plan.remedy && withRemedy('', plan.remedy, { directory }))
  context.end({ done, files, undelivered: plan.kept?.holders.length })
}

/** Fails if deleting the secrets in a directory would keep an election from opening. */
async function requireKeysSent(client: Client, directory: string): Promise<void> {
  const { elections, content } = await planReturnKeys(client, directory)
  const waiting = elections.find((_, i) => content[i] !== 'sent' && content[i] !== 'unneeded')
  if (waiting === undefined) return
  throw new OfficeError(
    'return-key-unsent',
    `nothing was deleted, because election ${waiting} cannot open without its return key`,
  ).withRemedy('send-return-key', { directory })
}
