/** Voters on paper whom several registrars must name: a file for the others, and taking over such a file. */
import { csvLine, equalBytes, fromHex } from '../../../core/base/index.ts'
import { type ElectionRecord, undecidedStrikes } from '../../../core/ledger/index.ts'
import type { Texts } from '../../locales/compiled/desk.ts'
import { foreign, type Html, html, listed } from '../../office/html.ts'
import { readHolders } from '../../office/voters/credentials-file.ts'
import { CREDENTIAL_BYTES } from '../../office/voters/register.ts'
import { type ElectionVisit, visitElection } from '../elections/situation.ts'
import { unknownElection } from '../elections/tasks-page.ts'
import { formatOf } from '../format.ts'
import type { Form } from '../forms.ts'
import { actions, button, field, fileForm, form, hidden, readyText } from '../frame/parts.ts'
import type { NetworkCache } from '../network/network-cache.ts'
import { linkTo, type Mistakes, type Page, type Visit } from '../page.ts'
import { heldExchanges } from '../tasks/enrolment.ts'
import { checkLines, NAMES_SHOWN } from './checked.ts'
import { digestOf, type PaperFile, paperFileOf, sourcesIn, ticked } from './paper-file.ts'
import type { DeskElectorate } from './people.ts'
import type { KnownVoter } from './search.ts'

/** The file for the other registrars. */
export const paperFilePage: Page = {
  path: 'paper-file',
  show: async (visit) => {
    const election = await visitElection(visit, visit.query.election ?? '')
    if (election === undefined) return unknownElection(visit)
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
}

/** Says which registrars must strike off the same voters, with the file and a text for them. */
export function othersHtml(
  { texts }: Visit,
  { uuid, name, situation }: ElectionVisit,
  record: ElectionRecord,
  { sent }: PaperFile,
): Html | undefined {
  const { draft } = record
  const count = undecidedStrikes(record)
  if (count === 0 || sent.length === 0) return undefined
  const t = texts.paper
  const others = draft.registrars.filter((key) => !equalBytes(key, situation.registrar!))
  const names = formatOf(texts).names(others.map(situation.nameOf))
  return html`<h2>${t.others}</h2><p>${t.othersStory({ count, needed: draft.registrarThreshold - 1, names })}</p>
<p><a class="button" href="${linkTo('paper-file', { election: uuid })}">${t.saveFile}</a></p><p>${t.fileStory}</p>
${readyText(texts, 'ask', t.askThem, t.askText({ election: name, until: formatOf(texts).time(draft.closesAt) }))}`
}

/** The form that takes over a file. */
export function takeOverHtml({ texts }: Visit, uuid: string, mistakes: Mistakes): Html {
  const t = texts.paper
  return html`<h2>${t.takeOver}</h2>
${fileForm(
  'paper',
  html`${hidden('election', uuid)}${field({ name: 'file', label: t.takeOverFile, hint: t.takeOverHint, type: 'file', more: { accept: '.csv,.xlsx' } }, mistakes)}
${actions(button(t.takeOverButton, 'take-over', 'secondary'))}`,
)}`
}

/**
 * Offers to take back each file whose voters are still waiting. Its first names help the clerk to know it.
 */
export function sourcesHtml({ texts }: Visit, uuid: string, file: PaperFile): Html | undefined {
  const sources = sourcesIn(file)
  if (sources.length === 0) return undefined
  const t = texts.paper
  const untick = button(t.untickFile, 'untick-file', 'plain')
  const rows = sources.map((source) => {
    const names = file.waiting.filter((line) => line.source === source).map(({ name }) => name)
    const first = listed(names.length > NAMES_SHOWN ? [...names.slice(0, NAMES_SHOWN), '…'] : names)
    const fields = html`${hidden('election', uuid)}${hidden('source', source)}${untick}`
    return html`<li><strong>${sourceHtml(texts, sources, source)}</strong><br>
${t.waiting({ count: names.length })}<br><span class="quiet">${first}</span>
${form('paper', fields)}</li>`
  })
  return html`<h2>${t.takenFiles}</h2><ul class="rows">${rows}</ul>`
}

/** Names a file by its place among `sources`, because its hash means nothing to a clerk. */
export function sourceHtml({ paper }: Texts, sources: readonly string[], source: string): Html {
  const name = source.replace(/ ?\([0-9a-f ]+\)$/, '')
  return html`${paper.takenFile({ number: sources.indexOf(source) + 1 })}: ${foreign(name)}`
}

/**
 * Takes over a file of another registrar, unless a line is on no roll or contradicts `people`, this desk's
 * register. Returns the fault.
 */
export async function takeOver(
  { texts, town }: Visit,
  election: ElectionVisit,
  { people, absent }: DeskElectorate,
  sent: Form,
): Promise<Mistakes> {
  const t = texts.paper
  const { uuid, folder } = election
  const file = await sent.file('file')
  if (file === undefined) return { file: t.noFile }
  const voters = votersIn(file.bytes)
  if (voters === undefined || voters.length === 0) return { file: t.badFile }
  const kinds = new Map<string, Kind>(
    people.map(({ credential, isTicket }) => [credential, isTicket ? 'ticket' : 'credential']),
  )
  for (const { credential } of voters) {
    const kind = kinds.get(credential) ?? (await kindOf(town!, election, fromHex(credential)!))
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
 * Identifies a file. All these files are saved under one name, so the content tells them apart. The text must
 * come back unchanged from a form.
 */
function sourceOf(name: string, lines: readonly KnownVoter[]): string {
  const plainName = name.replace(/[\s\p{C}]+/gu, ' ')
  return `${plainName} (${digestOf(lines).match(/.{8}/g)!.join(' ')})`.trim()
}

type Kind = 'ticket' | 'credential' | 'unknown'

/**
 * Looks for a key in the exchanges that were held, then on the roll. Undefined if the network does not
 * answer.
 */
async function kindOf(
  town: Pick<NetworkCache, 'voter'>,
  { uuid, situation }: ElectionVisit,
  credential: Uint8Array,
): Promise<Kind | undefined> {
  const held = heldExchanges(situation).filter(({ record }) => record.phase === 'tallied')
  for (const place of [...held.map(({ record }) => record.draft.uuid), uuid]) {
    const { value } = await town.voter(place, credential)
    if (value === undefined) return undefined
    if (value.isOnRoll) return place === uuid ? 'credential' : 'ticket'
  }
  return 'unknown'
}

/** Reads a file of another registrar; undefined if it is something else. */
function votersIn(bytes: Uint8Array): readonly KnownVoter[] | undefined {
  const holders = readHolders(bytes)
  if (
    !holders.ok ||
    holders.value.some(({ credential }) => fromHex(credential, CREDENTIAL_BYTES) === undefined)
  )
    return undefined
  // No page shows runs of white space, and they could fill the desk's own file.
  return holders.value.map(({ name, credential, columns }) => ({
    name,
    about: (columns.about ?? '').replace(/\s+/g, ' '),
    credential: credential.toLowerCase(),
    ...(columns.code ? { code: columns.code.replace(/\s+/g, '') } : {}),
  }))
}
