/**
 * Exports and imports files that list the people who voted on paper. Registrars pass these files to each
 * other if the election requires several registrars to strike off each such voter.
 */

import { fromHex, utf8 } from '../../../../core/base/bytes.ts'
import { indexBy } from '../../../../core/base/collections.ts'
import { csvLine } from '../../../../core/base/csv.ts'
import { sha256Hex } from '../../../../core/crypto/hash.ts'
import { hasResult } from '../../../../core/ledger/record/status.ts'
import type { Texts } from '../../../locales/compiled/desk.ts'
import { isHandover } from '../../../office/acts/handover.ts'
import { type Html, html, listed, userText } from '../../../office/base/format/html.ts'
import { uuidsOf } from '../../../office/network/queries/records.ts'
import { readHolders } from '../../../office/register/codes/credentials-file.ts'
import { CREDENTIAL_BYTES } from '../../../office/register/codes/register.ts'
import { COPIES_MARK, copiesIn } from '../../../office/register/turnout/copy-decisions.ts'
import { valueIn } from '../../model/failures.ts'
import type { DeskElection } from '../../model/load-election.ts'
import { checkLines, NAMES_SHOWN } from '../../model/paper/checked.ts'
import { copiesAmong, refusedIn } from '../../model/paper/copies.ts'
import { changeTicks } from '../../model/paper/namesakes.ts'
import type { DeskElectorate } from '../../model/paper/people.ts'
import { takesCodes } from '../../model/paper/strike.ts'
import { sourcesIn, ticked } from '../../model/paper/ticks.ts'
import { heldExchanges } from '../../model/tasks/enrolment.ts'
import { listNames } from '../../store/lists.ts'
import { type KnownVoter, loadPaperFile, type PaperFile, paperFileOf } from '../../store/paper.ts'
import { electionPage } from '../elections/election-page.ts'
import type { SubmittedForm } from '../forms.ts'
import { details, list, strong, withDetailBelow } from '../frame/components.ts'
import { savedFile } from '../frame/downloads.ts'
import { button, electionFileForm, electionForm, fileField, hidden } from '../frame/fields.ts'
import { handoverDownload, handoverParts } from '../frame/handover.ts'
import { submitRow } from '../frame/patterns.ts'
import { unlockField } from '../frame/unlock.ts'
import type { DeskPage, DeskPageRequest, DownloadResponse, FieldErrors } from '../page.ts'
import { namesText } from '../phrases.ts'
import { orRefuse, refuseForm, requireFile } from '../refusals.ts'

export const PLAIN_NAME = 'voters-on-paper.csv'
const STEP = 'strikes'

/** Lists all voters that this registrar has struck off, so that a later file replaces each earlier one. */
async function formatSentVoters({ folder, papers, members }: DeskElection): Promise<Uint8Array> {
  const { sent } = await paperFileOf(folder).read()
  const rows = sent.map(({ name, about, credential, code = '', copies }) => {
    const answers = Object.entries(copies ?? {}).map((entry) => entry.join('='))
    return [name, about, credential, code, copies ? answers.join(' ') || 'none' : '']
  })

  const isLeftOut = (uuid: string): boolean => sent.some(({ copies }) => copies?.[uuid] !== 'yes')
  if (papers && copiesAmong(members).some(isLeftOut)) rows.push([COPIES_MARK, '', '', '', ''])
  // Only ballot papers have the last column.
  const lines = [['name', 'about', 'credential', 'code', 'copies'], ...rows].map((row) =>
    csvLine(papers ? row : row.slice(0, -1)),
  )
  return utf8(`\ufeff${lines.join('\n')}\n`)
}

/** Downloads the file without encryption, for registrars who use commands. */
export const paperFilePage: DeskPage = electionPage({
  path: 'paper-file',
  show: async (_, election) => savedFile(PLAIN_NAME, await formatSentVoters(election), 'csv'),
})

export async function saveFile(
  request: DeskPageRequest,
  election: DeskElection,
  form: SubmittedForm,
): Promise<DownloadResponse> {
  return orRefuse(
    await handoverDownload(request, election, form, STEP, { [PLAIN_NAME]: await formatSentVoters(election) }),
  )
}

/** Draws the form that imports another registrar's file. */
export async function drawTakeOver(
  request: DeskPageRequest,
  uuid: string,
  errors: FieldErrors,
): Promise<Html> {
  return electionFileForm('paper', uuid, [
    fileField('file', request.texts.registrarFile, errors),
    await unlockField(request, 'registrar', errors),
    submitRow(request.texts.paper.takeOverButton, 'take-over'),
  ])
}

/**
 * Offers to remove each imported file whose voters are not struck off yet. Shows the first few voters of each
 * file, so that the clerk can recognise it.
 */
export function drawSources(texts: Texts, uuid: string, file: PaperFile): Html | undefined {
  const sources = sourcesIn(file)
  if (sources.length === 0) return undefined

  const t = texts.paper
  const rows = sources.map((source) => {
    const names = listNames(file.waiting.filter((line) => line.source === source))
    const first = listed(names.length > NAMES_SHOWN ? [...names.slice(0, NAMES_SHOWN), '…'] : names)
    return [
      html`${strong(drawSource(texts, sources, source))}<br>`,
      withDetailBelow(t.waiting({ count: names.length }), first),
      electionForm('paper', uuid, [hidden('source', source), button(t.untickFile, 'untick-file', 'plain')]),
    ]
  })
  return details(t.takenFiles, list(rows, 'rows'))
}

/**
 * Labels an imported file with its position in `sources` and its name. Leaves out the file's hash, which
 * means nothing to a clerk.
 */
export function drawSource({ paper }: Texts, sources: readonly string[], source: string): Html {
  const name = source.replace(/ ?\([0-9a-f ]+\)$/, '')
  return html`${paper.takenFile({ number: sources.indexOf(source) + 1 })}: ${userText(name)}`
}

/**
 * Imports another registrar's file of people who voted on paper. Refuses the whole file if it has a
 * credential that is not on any roll, or if a line contradicts this desk's register (`people`). With return
 * codes, also refuses a file that has a code from a phone.
 */
export async function takeOver(
  request: DeskPageRequest,
  election: DeskElection,
  { people, absent }: DeskElectorate,
  form: SubmittedForm,
): Promise<void> {
  const { texts } = request
  const t = texts.paper
  const { name, bytes } = await requireFile(request, form, 'file')
  if (election.papers && people.length === 0) refuseFile(texts.noRegister)

  const opened = isHandover(bytes)
    ? orRefuse(await handoverParts(request, election, form, STEP, bytes))
    : undefined
  const voters = parseVoters(opened?.parts[PLAIN_NAME] ?? bytes)
  if (voters.length === 0) refuseFile(t.badFile)
  if (!takesCodes(election) && voters.some(({ code }) => code !== undefined)) refuseFile(t.onlyNames)

  const areTickets = new Map(people.map(({ credential, isTicket }) => [credential, isTicket === true]))
  for (const { credential } of voters)
    if (!areTickets.has(credential))
      areTickets.set(credential, await checkKey(request, election, fromHex(credential)!))

  const { voters: checked, contradicting } = checkLines(texts, election.uuid, voters, people, absent)
  if (contradicting.length > 0) refuseFile(t.contradicts({ names: namesText(texts, contradicting) }))

  // The id has a hash, because every registrar's file has the same name. White space and control characters are
  // normalised, so that the id stays the same when it is sent in a form.
  const plainName = name.replace(/[\s\p{C}]+/gu, ' ')
  // A shorter hash is unsafe, because another registrar writes the lines and could search for a collision.
  const source = `${plainName} (${sha256Hex(JSON.stringify(voters)).match(/.{8}/g)!.join(' ')})`.trim()

  const refused = refusedIn(await loadPaperFile(election))
  const uuids = uuidsOf(election.versions)
  const lines = indexBy(voters, ({ credential }) => credential)
  const imported = checked.map((voter) => {
    const isTicket = voter.code === undefined && areTickets.get(voter.credential)
    const stated = election.papers && lines.get(voter.credential)!.copies
    const answers = stated && Object.entries(stated).filter(([id]) => uuids.includes(id))
    return { ...voter, source, isTicket, copies: answers && { ...refused, ...Object.fromEntries(answers) } }
  })

  await changeTicks(election, people, (before) => ticked(before, imported))
}

function refuseFile(file: string): never {
  refuseForm({ file })
}

/**
 * Returns true for a ticket in a finished exchange, and false for a credential on the election's roll. Refuses the
 * file if the key is neither, or if the network does not answer.
 */
async function checkKey(
  { texts, network }: DeskPageRequest,
  { uuid, snapshot, papers }: DeskElection,
  key: Uint8Array,
): Promise<boolean> {
  // For several ballot papers, only a register knows the voters.
  for (const id of papers ? [] : [...uuidsOf(heldExchanges(snapshot).filter(hasResult)), uuid]) {
    const { value = refuseFile(texts.errors['no-peer']) } = await network!.voter(id, key)
    if (value.isOnRoll) return id !== uuid
  }
  refuseFile(texts.paper.otherElection)
}

/** Parses another registrar's file of people who voted on paper. Returns no voters if the bytes are not such a file. */
function parseVoters(bytes: Uint8Array): readonly KnownVoter[] {
  const lines = valueIn(readHolders(bytes))?.filter(({ name }) => name !== COPIES_MARK) ?? []
  if (!lines.every(({ credential }) => fromHex(credential, CREDENTIAL_BYTES))) return []
  // Collapse white space. Long runs of it are invisible on the page, but could push `paper.json` over its
  // size limit.
  return lines.map(({ name, credential, columns }) => ({
    name,
    about: (columns.about ?? '').replace(/\s+/g, ' '),
    credential: credential.toLowerCase(),
    ...(columns.code && { code: columns.code.replace(/\s+/g, '') }),
    ...(columns.copies && { copies: copiesIn(columns.copies) }),
  }))
}
