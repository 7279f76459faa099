/** Voters on paper whom several registrars must name: a file for the others, and taking over such a file. */
import { csvLine, equalBytes, fromHex } from '../../base/index.ts'
import { exchangeUuid } from '../../election/any/index.ts'
import { type ElectionRecord, undecidedStrikes } from '../../ledger/index.ts'
import { type Html, html } from '../../office/report/html.ts'
import { readHolders } from '../../office/voters/credentials-file.ts'
import { CREDENTIAL_BYTES } from '../../office/voters/register.ts'
import { type ElectionVisit, visitElection } from '../elections/situation.ts'
import { unknownElection } from '../elections/tasks-page.ts'
import type { Form } from '../forms.ts'
import { actions, button, field, fileForm, hidden, readyText } from '../frame/parts.ts'
import { namesText } from '../names.ts'
import type { Town } from '../network/town.ts'
import { linkTo, type Mistakes, type Page, type Visit } from '../page.ts'
import { dateText } from '../times.ts'
import { checkLines } from './checked.ts'
import { type PaperFile, paperFileOf, ticked } from './paper-file.ts'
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
  const names = namesText(texts, others.map(situation.nameOf))
  return html`<h2>${t.others}</h2><p>${t.othersStory(count, draft.registrarThreshold - 1, names)}</p>
<p><a class="button" href="${linkTo('paper-file', { election: uuid })}">${t.saveFile}</a></p><p>${t.fileStory}</p>
${readyText(texts, 'ask', t.askThem, t.askText(name, dateText(texts, draft.closesAt)))}`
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

/** Maximum number of names in the message about a file that contradicts the register. */
const NAMES_SHOWN = 8

/** Takes over a file of another registrar, unless it contradicts `people`, this desk's register. Returns what is wrong with it. */
export async function takeOver(
  { texts, town }: Visit,
  { uuid, folder }: ElectionVisit,
  people: readonly KnownVoter[],
  sent: Form,
): Promise<Mistakes> {
  const t = texts.paper
  const file = await sent.file('file')
  if (file === undefined) return { file: t.noFile }
  const voters = votersIn(file.bytes)
  const [first] = voters ?? []
  if (first === undefined) return { file: t.badFile }
  // All credentials belong to one election, so the first one shows whether it is this one.
  const { value, problem } = await town!.voter(uuid, fromHex(first.credential)!)
  if (value === undefined) return { file: problem === undefined ? t.badFile : texts.errors['no-peer']! }
  if (!value.isOnRoll && !(await isTicket(town!, uuid, fromHex(first.credential)!)))
    return { file: t.otherElection }
  const { voters: checked, contradicting } = checkLines(texts, uuid, voters!, people)
  if (contradicting.length > 0)
    return { file: t.contradicts(namesText(texts, contradicting.slice(0, NAMES_SHOWN))) }
  await paperFileOf(folder).change((before) => ticked(before, checked))
  return {}
}

/** Whether a credential is on the roll of an exchange of this election. Then it is a ticket, and only registrars know whose. */
async function isTicket(town: Pick<Town, 'voter'>, uuid: string, credential: Uint8Array): Promise<boolean> {
  for (let number = 0; ; number++) {
    const { value } = await town.voter(exchangeUuid(uuid, number), credential)
    if (value === undefined) return false
    if (value.isOnRoll) return true
  }
}

/** Reads a file of another registrar; undefined if it is something else. */
function votersIn(bytes: Uint8Array): readonly KnownVoter[] | undefined {
  const holders = readHolders(bytes)
  if (
    !holders.ok ||
    holders.value.some(({ credential }) => fromHex(credential, CREDENTIAL_BYTES) === undefined)
  )
    return undefined
  return holders.value.map(({ name, credential, columns }) => ({
    name,
    about: columns.about ?? '',
    credential: credential.toLowerCase(),
    ...(columns.code ? { code: columns.code } : {}),
  }))
}
