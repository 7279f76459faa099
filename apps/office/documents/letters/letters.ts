/**
 * Prepares printable letters that give voters their private credentials. Each credential is first checked
 * against the public roll, because a credential from another election would not let its holder vote.
 *
 * The output file is written one voter at a time, so the whole HTML is never in memory. The file must be kept
 * as secret as the credentials.
 */

import { dirname, join } from 'node:path'
import { votesText } from '../../../../client/format/votes.ts'
import { toHex } from '../../../../core/base/bytes.ts'
import { groupBy } from '../../../../core/base/collections.ts'
import { sortDescending } from '../../../../core/base/lists.ts'
import { present } from '../../../../core/base/present.ts'
import { credentialSecret, publicCredential } from '../../../../core/election/voters/credentials.ts'
import { placeOnRoll } from '../../../../core/election/voters/roll.ts'
import type { FlatRoll } from '../../../../core/election/voters/roll-stream.ts'
import { say, type TranslatableMessage } from '../../base/diagnostics/message.ts'
import { Refusal, refusal, wrongSetting } from '../../base/diagnostics/refusal.ts'
import type { Reporter } from '../../base/diagnostics/reporter.ts'
import { orFail } from '../../base/error.ts'
import { readAs } from '../../base/files/read-write.ts'
import { announcedEnd, machineTimeZone } from '../../base/format/local-time.ts'
import * as limits from '../../base/limits.ts'
import { headingKey } from '../../importing/tables/headings.ts'
import { isPrinted } from '../../importing/voters/addresses/address.ts'
import type { AddressColumns } from '../../importing/voters/addresses/address-roles.ts'
import { checkAddresses, laysOutAddress } from '../../importing/voters/addresses/address-warnings.ts'
import type { SigningKey } from '../../network/session.ts'
import {
  type CredentialHolder,
  loadVotersCodes,
  type PrivateCredential,
} from '../../register/codes/credentials-file.ts'
import { readSpareCodes } from '../../register/codes/register.ts'
import { type LetterCounts, rollForLetters } from '../../register/codes/roll.ts'
import { isRollOf } from '../../register/codes/roll-forms.ts'
import { readPages } from '../../register/codes/voters-page.ts'
import { loadAddressColumns } from './address-file.ts'
import { hasTelephone } from './back.ts'
import { loadElection } from './election-file.ts'
import type { LetterField } from './fields.ts'
import { createTimeWriter, type LetterLanguage, letterDate, readLanguage } from './language.ts'
import type { PrintedLetterhead } from './letterhead.ts'
import { loadOrganiser, type WrittenOrganiser } from './organiser.ts'
import { drawLetter, LETTERS_END, type LetterContent, lettersHead } from './page.ts'
import { hasOverlongBlock, mayOverflow } from './pagination.ts'
import { findRollFiles, needsAcceptance } from './secrecy.ts'
import { loadBack, type ReadyBack } from './sheets.ts'
import {
  addLineAtTimes,
  addPaperLine,
  columnsIn,
  dropEmptyLines,
  dropLinesOf,
  hasField,
  readTemplate,
  type TemplateBlock,
} from './template.ts'
import { phrasesIn } from './texts.ts'
import { type NamedPaper, readVotersPapers, type VotersPapers } from './voters-papers.ts'

export interface LettersOptions {
  /** The path of the draft file, or of the saved output of `election show --json`. */
  readonly draft: string
  readonly out: string
  readonly where?: string
  /** One or two addresses of the voters' page. The QR codes open the first one. */
  readonly page?: readonly string[]
  /** The contact details of the office that helps voters. */
  readonly contact?: string
  /** The path of a template. */
  readonly template?: string
  /** A template that the clerk has typed at the desk. It need not use `where` and `contact`. */
  readonly text?: string | undefined
  /** The sender's postal address, on one line. */
  readonly sender?: string | undefined
  /** The date of the letters, such as `2027-04-19`. Default: today. */
  readonly date?: string | undefined
  /** False for paper that already has a letterhead. */
  readonly letterhead?: boolean
  readonly language: string
  readonly timeZone?: string
  /** The closing, if it can have moved since `draft` was saved. */
  readonly closesAt?: number | undefined
  /** The ballot papers, if they can have changed since `draft` was saved. */
  readonly papers?: readonly NamedPaper[]
  /** Whether the registrars have accepted disclosures, perhaps since `draft` was saved. */
  readonly countsEveryBallot?: boolean | undefined
  /** The polling place, if `draft` does not have it. */
  readonly paperPlace?: string | undefined
  /** Whether to write the numbered letters of the spare codes instead of the voters' letters. */
  readonly spares?: boolean
  /** Whether the clerk has seen the meaning of every column of the list. */
  readonly isMappingSeen?: boolean
}

/** Letters that are ready to be written. */
export interface ReadyLetters {
  readonly content: LetterContent
  readonly voters: readonly PrivateCredential[]
  readonly roll: FlatRoll & LetterCounts
  readonly votersPapers: VotersPapers
  /** The warnings about the addresses and the length of the text. */
  readonly doubts: readonly TranslatableMessage[]
  /** This machine's time zone, if the letters use it because no other is known. */
  readonly assumedZone: string | undefined
  readonly digitsFor?: ReadyBack['digitsFor'] | undefined
}

/** Reads the credentials and the roll from a directory, and prepares the content of the letters. */
export async function readLetters(
  directory: string,
  options: Omit<LettersOptions, 'out'>,
  reporter?: Pick<Reporter, 'warn'>,
): Promise<ReadyLetters> {
  const voters = await loadVotersCodes(directory, options.spares)
  const columns = Object.keys(voters[0]?.columns ?? {})
  const address = await loadAddressColumns(directory, columns)
  const pages = options.page && readPages(options.page)
  const shown = await loadElection(options.draft, (line) => reporter?.warn(line))
  const { acceptedRoll } = shown

  const named = options.spares ? [] : (options.papers ?? shown.papers)
  const votersPapers = await readVotersPapers(directory, shown.uuid, named)
  const [papers = []] = sortDescending(votersPapers.values(), ({ length }) => length)
  const { back, digitsFor } = (await loadBack(directory, shown.sheets, shown.hasReturnCodes)) ?? {}
  const knownZone = options.timeZone ?? shown.timeZone
  const zone = knownZone ?? machineTimeZone()
  const written = await readContent(
    { ...shown, ...present({ back, pages }), papers, address },
    options,
    columns,
    zone,
  )
  if (back && hasOverlongBlock(written)) throw new Refusal('usage', say.letters.longParagraph)

  const roll = await readAs(join(directory, 'roll.json'), limits.ROLL_BYTES_MAX, (text) => {
    if (acceptedRoll !== undefined && !isRollOf(text, acceptedRoll))
      return refusal('roll-differs', say.letters.otherAccepted)
    return rollForLetters(text)
  })

  // Tickets have no votes.
  const isWarned =
    !shown.isExchange &&
    (options.countsEveryBallot ||
      shown.countsEveryBallot ||
      (await needsAcceptance(
        await findRollFiles(directory, shown.papers),
        !shown.isDistrict && shown.paperPlace === undefined,
        roll.groups,
      )))
  const t = phrasesIn(written.language.tag)
  const content = isWarned
    ? { ...written, template: addLineAtTimes(written.template, t.everyBallot) }
    : written
  const common = { roll, votersPapers, digitsFor, assumedZone: knownZone === undefined ? zone : undefined }

  if (options.spares) {
    if (roll.spareLetters === 0)
      throw new Refusal('usage', say.letters.noSpares({ directory }), 'omit-setting', { setting: 'spares' })
    const { address: _, ...unaddressed } = content
    return {
      content: { ...unaddressed, isSpare: true },
      voters: (await readSpareCodes(directory)).map(
        ({ name, number, weight = 1n, weightScale, credential }) => ({
          name: t.spare({ number: number ?? name }),
          credential,
          columns: { weight: votesText(weight, weightScale) },
        }),
      ),
      doubts: [],
      ...common,
    }
  }

  const doubts = [...checkAddresses(voters, address, columnsIn(content.template), options.isMappingSeen)]
  const isLonger = content.description !== '' || votersPapers.size > 0
  if (((options.template ?? options.text) !== undefined || (isLonger && !back)) && mayOverflow(content))
    doubts.push((t) => t.longLetter)
  return { content, voters: markNamesakes(voters), doubts, ...common }
}

/** Adds the numbers by which the office tells the letters of namesakes apart. */
function markNamesakes(voters: readonly CredentialHolder[]): readonly PrivateCredential[] {
  const byName = groupBy(voters, ({ name }) => name)
  return voters.map((voter) =>
    voter.id && byName.get(voter.name)?.length !== 1 ? { ...voter, namesakeId: voter.id } : voter,
  )
}

/**
 * The kinds of default letter:
 * - `plain` says where to vote, using the text of `--where`.
 * - `page` has a QR code that opens the voters' page.
 * - `exchange` has a ticket that the voter exchanges for a credential.
 */
export type LetterKind = 'plain' | 'page' | 'exchange'

/** Returns the language's default template for this kind of letter. Throws if there is none. */
export function requireDefaultTemplate({ tag, templates }: LetterLanguage, kind: LetterKind): string {
  if (templates !== undefined) return templates[kind]
  throw new Refusal('template-missing', say.letters.noLanguage({ language: tag }), 'translate-template')
}

/** What the letters say, apart from the options. */
type Facts = Omit<Awaited<ReturnType<typeof loadElection>>, 'papers'> &
  Pick<LetterContent, 'back' | 'pages'> & {
    readonly papers: readonly string[]
    readonly address: AddressColumns
  }

async function readContent(
  { address, ...facts }: Facts,
  options: Omit<LettersOptions, 'out'>,
  columns: readonly string[],
  zone: string,
): Promise<LetterContent> {
  const { back } = facts
  const language = readLanguage(options.language, {
    oneBallot: facts.isOneBallot,
    returnCodes: back !== undefined,
  })
  const template = await loadTemplate(options, language, columns, facts.isExchange)
  const t = phrasesIn(language.tag)
  const writeTime = createTimeWriter(language, zone)
  const where = checkOptionText(options, 'where') ?? ''
  const contact = checkOptionText(options, 'contact')

  if (isBareAddress(where)) throw wrongSetting('where', say.letters.badValue({ value: where, what: 'link' }))
  if (back && !hasTelephone(contact ?? ''))
    throw new Refusal('usage', say.letters.noTelephone, 'give-telephone')
  if (options.text === undefined) requireFields(options, template, back !== undefined)

  const time = writeTime(announcedEnd(options.closesAt ?? facts.closesAt, zone))
  const filled = dropEmptyLines(template, facts)
  const printed = facts.hasPublicBallots ? addLineAtTimes(filled, t.publicBallots) : filled
  return {
    ...facts,
    language,
    // A template from a file says itself where people vote on paper.
    template:
      options.template === undefined
        ? addPaperLine(printed, language.tag, options.paperPlace ?? facts.paperPlace)
        : printed,
    head: await loadLetterhead(options, facts.organiser, letterDate(language, zone, options.date)),
    where,
    opens: writeTime(facts.opensAt),
    closes: facts.canMove ? t.movable({ time }) : time,
    ...present({ contact }),
    ...(isPrinted(address) && !laysOutAddress(address, columnsIn(template)) && { address }),
  }
}

async function loadLetterhead(
  options: Omit<LettersOptions, 'out'>,
  organiser: WrittenOrganiser | undefined,
  date: string,
): Promise<PrintedLetterhead | undefined> {
  const sender = checkOptionText(options, 'sender')
  if (options.letterhead === false && sender !== undefined)
    throw new Refusal('usage', say.letters.sender, 'omit-sender')
  const from = options.letterhead === false ? undefined : organiser
  // A template from a file may have its own head and date.
  if (options.template !== undefined && (from ?? sender ?? options.date) === undefined) return undefined
  return { ...(await loadOrganiser(from, dirname(options.draft))), sender, date }
}

async function loadTemplate(
  options: Omit<LettersOptions, 'out'>,
  language: LetterLanguage,
  columns: readonly string[],
  isExchange: boolean,
): Promise<readonly TemplateBlock[]> {
  const kind = isExchange ? 'exchange' : options.page === undefined ? 'plain' : 'page'
  const stated: readonly string[] = (['page', 'contact'] as const).filter(
    (field) => options[field] !== undefined,
  )
  const free = columns.filter((column) => !stated.includes(headingKey(column)))

  const template =
    options.template === undefined
      ? orFail(
          options.text === undefined
            ? readTemplate(requireDefaultTemplate(language, kind))
            : readTemplate(options.text, columns, []),
        )
      : await readAs(options.template, limits.TEMPLATE_BYTES_MAX, (text) => readTemplate(text, free))

  if (options.contact !== undefined) return template
  const rest = dropLinesOf(template, 'contact')
  if (hasField(rest, 'credential')) return rest
  throw new Refusal('usage', say.letters.contactBesideCode)
}

/** Whether a place to vote is a web address that lacks its `https://`. */
export function isBareAddress(place: string): boolean {
  return /^(?!https?:\/\/)(\S+\.\p{L}{2,}|localhost|[\d.]{7,})(:\d+)?(\/\S*)?$/iu.test(place.trim())
}

const LENGTHS_MAX = {
  where: limits.WHERE_LENGTH_MAX,
  contact: limits.CONTACT_LENGTH_MAX,
  sender: limits.SENDER_LENGTH_MAX,
} as const

function checkOptionText(
  options: Omit<LettersOptions, 'out'>,
  name: keyof typeof LENGTHS_MAX,
): string | undefined {
  const text = options[name]
  if (text !== undefined && (text.trim() === '' || text.length > LENGTHS_MAX[name]))
    throw wrongSetting(name, say.letters.length({ most: LENGTHS_MAX[name] }))
  return text
}

/**
 * Fails if the template needs an option that was not given, or if an option was given but the template has no
 * field for it.
 */
function requireFields(
  { where, page, contact }: Omit<LettersOptions, 'out'>,
  template: readonly TemplateBlock[],
  hasBack: boolean,
): void {
  const has = (field: LetterField): boolean => hasField(template, field)

  if (page === undefined && where === undefined && has('where'))
    throw new Refusal('usage', say.letters.noPlace, 'give-where')
  if (page === undefined && has('page')) throw new Refusal('usage', say.letters.noPage, 'give-page')

  const unused = (setting: LetterField): Refusal =>
    new Refusal('usage', say.letters.noField({ field: `{${setting}}` }), 'omit-field', { setting })
  if (page !== undefined && where !== undefined && !has('where')) throw unused('where')
  if (contact !== undefined && !has('contact') && !hasBack) throw unused('contact')
}

/**
 * Yields one HTML file in chunks, with the letters from index `from` up to but excluding `upTo`. Leaves out
 * the letters whose code `isVoid`. Throws if a credential is not on the roll.
 */
export function* streamLetters(
  { content, voters, roll, votersPapers, digitsFor }: ReadyLetters,
  {
    from,
    upTo,
    key,
  }: { readonly from: number; readonly upTo: number; readonly key?: SigningKey | undefined },
  reporter: Pick<Reporter, 'signal' | 'progress'>,
  isVoid: (code: string) => boolean = () => false,
): Generator<string> {
  const signal = reporter.signal()
  const part = upTo - from < voters.length ? `, ${from + 1} to ${upTo} of ${voters.length}` : ''
  yield lettersHead(content, upTo - from, part)

  for (let i = from; i < upTo; i++) {
    const voter = voters[i]!
    if (signal.aborted) throw new Refusal('interrupted', say.letters.stopped)
    if (i > 0 && i % limits.LETTERS_PROGRESS_EVERY === 0)
      reporter.progress(`letters: ${i} of ${voters.length}`)
    if (isVoid(voter.credential)) continue

    const credential = publicCredential(credentialSecret(content.uuid, voter.credential))
    if (placeOnRoll(roll, credential) === undefined)
      throw new Refusal(
        'credential-not-on-roll',
        say.letters.otherRoll({ number: i + 1, election: content.uuid }),
        'check-draft',
      )
    const papers = votersPapers.get(toHex(credential)) ?? []
    yield drawLetter({ ...content, papers }, voter, digitsFor?.(voter.credential, key))
  }
  yield LETTERS_END
}
