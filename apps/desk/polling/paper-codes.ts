/**
 * The page that ticks off voters who give up their credential by showing a code on their telephone
 * (`core/election/paper-code.ts`). A scanner types each voter's code into the field.
 *
 * A voter can make a code for every polling station, and other desks learn of a used code only when the voter
 * is struck off. So codes are safe only if one desk hands out all paper ballots. The desk cannot check that,
 * so it asks the clerk.
 *
 * If the desk does not know a code's owner, that owner could also be ticked off by name and get two ballots.
 * So after the first such code the desk refuses names, and after the first name it refuses such codes.
 */

import { toHex } from '../../../core/base/index.ts'
import { foreign, type Html, html } from '../../office/html.ts'
import { readPaperCode } from '../../office/voters/paper-codes.ts'
import { electionPage } from '../elections/election-page.ts'
import type { ElectionVisit } from '../elections/situation.ts'
import type { Form } from '../forms.ts'
import { actions, link, panel, paragraph } from '../frame/components.ts'
import { button, choices, electionForm, field } from '../frame/fields.ts'
import { type Answer, linkTo, type Mistakes, type Page, type Visit } from '../page.ts'
import { ownerOfCode } from './checked.ts'
import { type PaperFile, paperFileOf, ticked } from './paper-file.ts'
import { paperPeopleOf } from './people.ts'
import type { KnownVoter } from './search.ts'
import { isStrikeable } from './strike.ts'

export const paperCodesPage: Page = electionPage({ path: 'paper-codes', show: screenOf, take })

/** Draws the link from the page of voters on paper to the page for scanning codes. */
export function paperCodesLink({ texts }: Visit, uuid: string): Html {
  return paragraph(link(linkTo('paper-codes', { election: uuid }), texts.paperCodes.title))
}

/**
 * Whether a voter was ticked off by a code whose owner is not among `people`. Ticking off by name is then
 * unsafe, because any name could be that same voter.
 */
export function hasNamelessCodes({ waiting, sent }: PaperFile, people: readonly KnownVoter[]): boolean {
  return [...waiting, ...sent].some(
    ({ code, credential }) => code !== undefined && ownerOfCode(people, credential) === undefined,
  )
}

function hasNames({ waiting, sent, unclear }: PaperFile): boolean {
  return unclear.length > 0 || [...waiting, ...sent].some(({ code }) => code === undefined)
}

async function screenOf(
  visit: Visit,
  { uuid, folder, situation }: ElectionVisit,
  mistakes: Mistakes = {},
  { station = '', only = '' } = visit.query,
): Promise<Answer> {
  const t = visit.texts.paperCodes
  const back = linkTo('paper', { election: uuid })
  if (!isStrikeable(situation)) return { goTo: back }
  const { waiting } = await paperFileOf(folder).read()
  const last = visit.query.taken === undefined ? undefined : waiting.at(-1)
  const weight = last && /^\d+$/.exec(visit.query.weight ?? '')?.[0]
  const options = [
    { value: 'yes', text: t.only },
    { value: 'no', text: t.notOnly },
  ]
  return {
    title: t.title,
    back: [back, visit.texts.paper.title],
    mistakes,
    body: [
      last && panel(html`${t.taken} ${foreign(last.name)}`, { role: 'status' }),
      weight && panel(t.weight({ votes: weight }), { role: 'status' }),
      paragraph(t.story),
      panel(t.oneDesk),
      electionForm('paper-codes', uuid, [
        choices({ name: 'only', legend: t.onlyQuestion, value: only, options }, mistakes),
        field({ name: 'station', label: t.station, hint: t.stationHint, value: station }, mistakes),
        field(
          {
            name: 'code',
            label: t.code,
            hint: t.codeHint,
            more: { autocomplete: 'off', spellcheck: 'false' },
          },
          mistakes,
        ),
        actions(button(t.take)),
      ]),
      paragraph(t.ballotThen),
    ],
  }
}

async function take(visit: Visit, election: ElectionVisit, sent: Form): Promise<Answer> {
  const { uuid, folder, situation } = election
  const t = visit.texts.paperCodes
  const station = sent.text('station').trim()
  const only = sent.text('only')
  const refuse = (mistakes: Mistakes): Promise<Answer> =>
    screenOf(visit, election, mistakes, { station, only })
  if (!isStrikeable(situation)) return { goTo: linkTo('paper', { election: uuid }) }
  if (only !== 'yes') return refuse({ only: only === 'no' ? t.noCodes : visit.texts.paper.noAnswer })
  if (station === '') return refuse({ station: t.noStation })
  const read = readPaperCode(sent.text('code'), { uuid, station })
  if (read === undefined) return refuse({ code: t.noCode })
  if ('fault' in read) return refuse({ code: t.wrong })
  // Check the roll, because anybody can make a valid code for an invented credential.
  const { value, problem } = await visit.network!.voter(uuid, read.credential)
  if (value === undefined || problem !== undefined) return refuse({ code: visit.texts.errors['no-peer'] })
  if (!value.isOnRoll) return refuse({ code: t.notOnRoll })
  if (value.isStruckOff) return refuse({ code: t.again })
  const credential = toHex(read.credential)
  const known = ownerOfCode((await paperPeopleOf(election)) ?? [], credential)
  // Remove white space. A valid code can contain any amount of it, which could make the file for the other
  // registrars unreadable.
  const code = sent.text('code').replace(/\s+/g, '')
  const voter = known ?? { name: t.voter({ code: credential.slice(0, 8) }), about: station, credential, code }
  const hasTickets = situation.election!.record.tickets !== undefined
  let fault: string | undefined
  // Check and save in one step, because another window can tick off the same voter at the same moment.
  await paperFileOf(folder).change((file) => {
    if ([...file.waiting, ...file.sent].some((one) => one.credential === credential)) fault = t.again
    else if (known === undefined && (hasTickets || hasNames(file))) fault = t.afterNames
    return fault === undefined ? ticked(file, [voter]) : file
  })
  if (fault !== undefined) return refuse({ code: fault })
  // Show the clerk the code's weight. The paper ballot must get that weight, because a voter could show the
  // code of another voter who has fewer votes.
  const weight = situation.election!.record.roll?.isWeighted ? { weight: `${value.weight}` } : {}
  return { goTo: `${linkTo('paper-codes', { election: uuid, station, only, taken: '1', ...weight })}#code` }
}
