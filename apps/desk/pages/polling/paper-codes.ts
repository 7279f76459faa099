/**
 * The page for scanning codes from voters' phones. A voter shows such a code to give up their credential and
 * vote on paper instead (`core/election/voters/paper-code.ts`). The scanner types the code into the input
 * field, and the desk ticks the voter off.
 *
 * A voter can make a code for every polling station, and other desks learn that a code was used only when the
 * voter is struck off. So codes are safe only if a single desk hands out all paper ballots. The desk cannot
 * check this, so it asks the clerk to confirm it.
 *
 * If the desk does not know who owns a code, the owner could also be ticked off by name and so get two
 * ballots. The desk therefore never mixes the two methods. Once it has accepted a code with an unknown owner,
 * it refuses names. Once it has accepted a name, it refuses codes with an unknown owner.
 */

import { toHex } from '../../../../core/base/bytes.ts'
import { strikesOf } from '../../../office/acts/strike/standing.ts'
import { html, userText } from '../../../office/base/format/html.ts'
import { firstKey } from '../../../office/register/turnout/double-votes.ts'
import { describeScan, readPaperCode } from '../../../office/register/turnout/paper-codes.ts'
import type { DeskElection } from '../../model/load-election.ts'
import { ownerOfCode } from '../../model/paper/checked.ts'
import { loadPaperPeople } from '../../model/paper/people.ts'
import { isStrikeable, takesCodes } from '../../model/paper/strike.ts'
import { ticked } from '../../model/paper/ticks.ts'
import { changePaperFile, type KnownVoter, type PaperFile, paperFileOf, ticksIn } from '../../store/paper.ts'
import { electionPage } from '../elections/election-page.ts'
import type { SubmittedForm } from '../forms.ts'
import { panel, paragraph } from '../frame/components.ts'
import { choices, electionForm, field, VERBATIM } from '../frame/fields.ts'
import { goToPage, submitRow, toOptions } from '../frame/patterns.ts'
import { type DeskPage, type DeskPageRequest, type FieldErrors, linkTo, type PageResponse } from '../page.ts'
import { namedField } from '../parts.ts'
import { redrawing, refuseForm } from '../refusals.ts'

export const paperCodesPage: DeskPage = electionPage({
  path: 'paper-codes',
  show: showScanner,
  submit: redrawing(submit, showScanner),
})

/**
 * Whether the desk has accepted a scanned code whose owner is not among `people`. Ticking voters off by name
 * is then unsafe, because any name could belong to that code's owner.
 */
export function hasNamelessCodes(file: PaperFile, people: readonly KnownVoter[]): boolean {
  return ticksIn(file).some(
    ({ code, credential }) => code !== undefined && ownerOfCode(people, credential) === undefined,
  )
}

async function showScanner(
  { texts, query }: DeskPageRequest,
  { uuid, folder, snapshot }: DeskElection,
  errors: FieldErrors = {},
  form?: SubmittedForm,
): Promise<PageResponse> {
  const t = texts.paperCodes
  const typed = (name: string): string => form?.text(name) ?? query[name] ?? ''
  const back = linkTo('paper', uuid)
  if (!isStrikeable(snapshot) || !takesCodes(snapshot)) return { goTo: back }

  const last = query.taken === undefined ? undefined : (await paperFileOf(folder).read()).waiting.at(-1)
  const weight = last && /^[\d./]+$/.exec(query.weight ?? '')?.[0]
  const options = toOptions(['yes', 'no'], { yes: t.only, no: texts.noOrUnsure })

  return {
    title: t.title,
    back: [back, texts.paper.title],
    errors,
    body: [
      last && panel(html`${t.taken} ${userText(last.name)}`, { role: 'status' }),
      weight && paragraph(t.weight({ votes: weight }), { role: 'status' }),
      paragraph(t.story),
      paragraph(t.oneDesk),
      electionForm('paper-codes', uuid, [
        choices({ name: 'only', legend: t.onlyQuestion, value: typed('only'), options }, errors),
        namedField(t, 'station', typed('station'), errors),
        field({ name: 'code', label: t.code, more: VERBATIM }, errors),
        submitRow(t.take),
      ]),
      paragraph(t.ballotThen),
    ],
  }
}

async function submit(
  { texts, network }: DeskPageRequest,
  election: DeskElection,
  form: SubmittedForm,
): Promise<PageResponse> {
  const { uuid, snapshot } = election
  const t = texts.paperCodes
  const station = form.text('station')
  const only = form.text('only')

  if (!isStrikeable(snapshot) || !takesCodes(snapshot)) return goToPage('paper', uuid)
  if (only !== 'yes') refuseForm({ only: only === 'no' ? t.noCodes : texts.paper.noAnswer })
  if (station === '') refuseForm({ station: t.noStation })
  const scanned = readPaperCode(form.text('code'), { uuid, station }) ?? refuseCode(t.noCode)
  if ('fault' in scanned) refuseCode(t.wrong)

  // Check the roll, because anybody can make a valid code for an invented credential.
  const { value, problem } = await network!.voter(uuid, scanned.credential)
  if (!value || problem) refuseCode(texts.errors['no-peer'])
  const member = snapshot.slowest!
  const weighted = describeScan(member, scanned.credential, value) ?? refuseCode(t.notOnRoll)
  if (value.isStruckOff) refuseCode(t.again)

  const credential = toHex(scanned.credential)
  const first = firstKey(member, credential)
  const owner = ownerOfCode((await loadPaperPeople(election)) ?? [], first)
  // Remove white space. A valid code can contain any amount of it, which could make the exported file
  // unreadable for the other registrars.
  const code = form.text('code').replace(/\s+/g, '')
  const voter = owner ?? { name: t.voter({ code: credential.slice(0, 8) }), about: station, credential, code }

  // Check and save in one step, because another window can tick off the same voter at the same moment.
  await changePaperFile(election, (file) => {
    const ticks = ticksIn(file)
    if (ticks.some((tick) => firstKey(member, tick.credential) === first)) refuseCode(t.again)
    const hasNames = file.unclear.length > 0 || ticks.some((tick) => tick.code === undefined)
    if (!owner && (hasNames || strikesOf(member).hasTickets)) refuseCode(t.afterNames)
    return ticked(file, [voter])
  })

  // Show the clerk the weight of the scanned credential. The paper ballot must get this weight and not the
  // voter's own, because the voter might have shown the code of someone who has fewer votes.
  return { goTo: `${linkTo('paper-codes', uuid, { station, only, taken: '1', ...weighted })}#code` }
}

function refuseCode(code: string): never {
  refuseForm({ code })
}
