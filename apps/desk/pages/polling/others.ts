/**
 * Exports and imports files that list the people who voted on paper. Registrars pass these files to each
 * other if the election requires several registrars to strike off each such voter.
 */

import { csvLine, equalBytes, fromHex } from '../../../../core/base/index.ts'
import { closingOf, type ElectionRecord, hasResult, undecidedStrikes } from '../../../../core/ledger/index.ts'
import type { Texts } from '../../../locales/compiled/desk.ts'
import { type Html, html, listed, userText } from '../../../office/html.ts'
import { readHolders } from '../../../office/voters/credentials-file.ts'
import { CREDENTIAL_BYTES } from '../../../office/voters/register.ts'
import type { NetworkCache } from '../../model/network-cache.ts'
import { checkLines, NAMES_SHOWN } from '../../model/paper/checked.ts'
import type { DeskElectorate } from '../../model/paper/people.ts'
import { digestOf, sourcesIn, ticked } from '../../model/paper/ticks.ts'
import type { DeskElection } from '../../model/situation.ts'
import { hasDigits } from '../../model/tasks/digits.ts'
import { heldExchanges } from '../../model/tasks/enrolment.ts'
import type { KnownVoter } from '../../store/paper.ts'
import { type PaperFile, paperFileOf } from '../../store/paper.ts'
import { electionPage } from '../elections/election-page.ts'
import type { Form } from '../forms.ts'
import { actions, heading, linkButton, list, paragraph, stack, withDetailBelow } from '../frame/components.ts'
import { button, electionFileForm, electionForm, field, hidden, readyText } from '../frame/fields.ts'
import { formatOf } from '../frame/format.ts'
import { type FieldErrors, linkTo, type Page, type PageRequest } from '../page.ts'

/**
 * Downloads a file for the other registrars. The file lists the voters that this registrar has struck off.
 */
export const paperFilePage: Page = electionPage({
  path: 'paper-file',
  show: async (_, election) => {
    const { sent } = await paperFileOf(election.folder).read()
    const lines = sent.map(({ name, about, credential, code = '' }) =>
      csvLine([name, about, credential, code]),
    )
    return {
      content: `\ufeff${['name,about,credential,code', ...lines].join('\n')}\n`,
      type: 'text/csv; charset=utf-8',
      saveAs: 'voters-on-paper.csv',
    }
  },
})

/**
 * Says which other registrars must strike off the same voters. Offers a file that lists these voters, and a
 * message to send to those registrars.
 */
export function othersHtml(
  { texts }: PageRequest,
  { uuid, name, situation }: DeskElection,
  record: ElectionRecord,
  { sent }: PaperFile,
): Html | undefined {
  const { draft } = record
  const count = undecidedStrikes(record)
  if (count === 0 || sent.length === 0) return undefined
  const t = texts.paper
  const others = draft.registrars.filter((key) => !equalBytes(key, situation.registrar!))
  const names = formatOf(texts).names(others.map(situation.nameOf))
  return stack([
    heading(t.others),
    paragraph(t.othersStory({ count, needed: draft.registrarThreshold - 1, names })),
    paragraph(linkButton(linkTo('paper-file', { election: uuid }), t.saveFile)),
    paragraph(t.fileStory),
    readyText(
      texts,
      'ask',
      t.askThem,
      t.askText({ election: name, until: formatOf(texts).time(closingOf(situation.election!.record)) }),
    ),
  ])
}

/** Draws the form that imports another registrar's file. */
export function takeOverHtml({ texts }: PageRequest, uuid: string, errors: FieldErrors): Html {
  const t = texts.paper
  return stack([
    heading(t.takeOver),
    electionFileForm('paper', uuid, [
      field(
        {
          name: 'file',
          label: t.takeOverFile,
          hint: t.takeOverHint,
          type: 'file',
          more: { accept: '.csv,.xlsx' },
        },
        errors,
      ),
      actions(button(t.takeOverButton, 'take-over', 'secondary')),
    ]),
  ])
}

/**
 * Offers to remove each imported file whose voters are not struck off yet. Shows the first few voters of each
 * file, so that the clerk can recognise it.
 */
export function sourcesHtml({ texts }: PageRequest, uuid: string, file: PaperFile): Html | undefined {
  const sources = sourcesIn(file)
  if (sources.length === 0) return undefined
  const t = texts.paper
  const untick = button(t.untickFile, 'untick-file', 'plain')
  const rows = sources.map((source) => {
    const names = file.waiting.filter((line) => line.source === source).map(({ name }) => name)
    const first = listed(names.length > NAMES_SHOWN ? [...names.slice(0, NAMES_SHOWN), '…'] : names)
    return stack([
      html`<strong>${sourceHtml(texts, sources, source)}</strong><br>`,
      withDetailBelow(t.waiting({ count: names.length }), first),
      electionForm('paper', uuid, [hidden('source', source), untick]),
    ])
  })
  return stack([heading(t.takenFiles), list(rows, 'rows')])
}

/**
 * Labels an imported file with its position in `sources` and its name. Leaves out the file's hash, which
 * means nothing to a clerk.
 */
export function sourceHtml({ paper }: Texts, sources: readonly string[], source: string): Html {
  const name = source.replace(/ ?\([0-9a-f ]+\)$/, '')
  return html`${paper.takenFile({ number: sources.indexOf(source) + 1 })}: ${userText(name)}`
}

/**
 * Imports another registrar's file of people who voted on paper, and returns error messages for the form.
 * Rejects the whole file if it has a credential that is not on any roll, or if a line contradicts this desk's
 * register (`people`). With return codes, also rejects a file that has a code from a phone.
 */
export async function takeOver(
  { texts, network }: PageRequest,
  election: DeskElection,
  { people, absent }: DeskElectorate,
  form: Form,
): Promise<FieldErrors> {
  const t = texts.paper
  const { uuid, folder } = election
  const file = await form.file('file')
  if (file === undefined) return { file: t.noFile }
  const voters = votersIn(file.bytes)
  if (voters === undefined || voters.length === 0) return { file: t.badFile }
  if (hasDigits(election.situation) && voters.some(({ code }) => code !== undefined))
    return { file: t.onlyNames }
  const kinds = new Map<string, Kind>(
    people.map(({ credential, isTicket }) => [credential, isTicket ? 'ticket' : 'credential']),
  )
  for (const { credential } of voters) {
    const kind = kinds.get(credential) ?? (await kindOf(network!, election, fromHex(credential)!))
    if (kind === undefined) return { file: texts.errors['no-peer'] }
    if (kind === 'unknown') return { file: t.otherElection }
    kinds.set(credential, kind)
  }
  const { voters: checked, contradicting } = checkLines(texts, uuid, voters, people, absent)
  if (contradicting.length > 0)
    return { file: t.contradicts({ names: formatOf(texts).names(contradicting) }) }
  const source = sourceOf(file.name, voters)
  const imported = checked.map((voter) => {
    const isTicket = voter.code === undefined && kinds.get(voter.credential) === 'ticket'
    return { ...voter, source, isTicket }
  })
  await paperFileOf(folder).change((before) => ticked(before, imported))
  return {}
}

/**
 * Returns an id for an imported file, made of its name and its hash. The name alone is not enough, because
 * every registrar's file has the same name. White space and control characters are normalised, so that the id
 * stays the same when it is sent in a form.
 */
function sourceOf(name: string, lines: readonly KnownVoter[]): string {
  const plainName = name.replace(/[\s\p{C}]+/gu, ' ')
  return `${plainName} (${digestOf(lines).match(/.{8}/g)!.join(' ')})`.trim()
}

type Kind = 'ticket' | 'credential' | 'unknown'

/**
 * Says whether a key is a ticket in a finished exchange, a credential on the election's roll, or unknown.
 * Returns undefined if the network does not answer.
 */
async function kindOf(
  network: Pick<NetworkCache, 'voter'>,
  { uuid, situation }: DeskElection,
  credential: Uint8Array,
): Promise<Kind | undefined> {
  // For several ballot papers, only a register knows the voters.
  if (situation.papers !== undefined) return 'unknown'
  const held = heldExchanges(situation).filter(({ record }) => hasResult(record))
  for (const place of [...held.map(({ record }) => record.draft.uuid), uuid]) {
    const { value } = await network.voter(place, credential)
    if (value === undefined) return undefined
    if (value.isOnRoll) return place === uuid ? 'credential' : 'ticket'
  }
  return 'unknown'
}

/**
 * Parses another registrar's file of people who voted on paper. Returns undefined if the bytes are not such a
 * file.
 */
function votersIn(bytes: Uint8Array): readonly KnownVoter[] | undefined {
  const holders = readHolders(bytes)
  if (
    !holders.ok ||
    holders.value.some(({ credential }) => fromHex(credential, CREDENTIAL_BYTES) === undefined)
  )
    return undefined
  // Collapse white space. Long runs of it are invisible on the page, but could push `paper.json` over its
  // size limit.
  return holders.value.map(({ name, credential, columns }) => ({
    name,
    about: (columns.about ?? '').replace(/\s+/g, ' '),
    credential: credential.toLowerCase(),
    ...(columns.code ? { code: columns.code.replace(/\s+/g, '') } : {}),
  }))
}
