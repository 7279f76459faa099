/**
 * Helps the clerk when a voter phones. Shows whether the caller is on the roll, whether the caller's ballot
 * has arrived, and what the clerk should say.
 *
 * This reveals whether a person has voted. So the clerk first selects one person, and the desk asks the
 * network about that person only. Names are sent in POST requests, to keep them out of the browser's history.
 */

import type { CertifiedVoter } from '../../../../client/index.ts'
import { fromHex } from '../../../../core/base/index.ts'
import { type ElectionRecord, provisionsOf } from '../../../../core/ledger/index.ts'
import type { Texts } from '../../../locales/compiled/desk.ts'
import { type Html, html, userText } from '../../../office/format/html.ts'
import { hasLettersLeft, isFromSpareLetter } from '../../../office/register/codes/validity.ts'
import {
  credentialIn,
  currentCodeIn,
  type RegisterElection,
} from '../../../office/register/codes/voter-register.ts'
import type { DeskElection } from '../../model/load-election.ts'
import { recordsOf } from '../../model/members.ts'
import { boxesOf } from '../../model/paper/boxes.ts'
import { type DeskElectorate, peopleOf } from '../../model/paper/people.ts'
import { findPeople, looksLikeCode } from '../../model/paper/search.ts'
import { tickedIn } from '../../model/paper/ticks.ts'
import { type KnownVoter, paperFileOf } from '../../store/paper.ts'
import type { SubmittedForm } from '../forms.ts'
import {
  actions,
  heading,
  lead,
  linkButton,
  list,
  panel,
  paragraph,
  quiet,
  section,
  stack,
  subheading,
  withDetail,
} from '../frame/components.ts'
import { button, electionForm, field } from '../frame/fields.ts'
import { type DeskPageRequest, type FieldErrors, linkTo } from '../page.ts'
import { callsLink } from '../return-codes/calls.ts'
import { noRegisterHtml } from '../safekeeping/restore.ts'

/** Maximum number of people that a search shows. */
export const FOUND_MAX = 20

/** The outcome of a search: either HTML to show, or form errors. */
export interface SearchResult {
  readonly found?: Html
  readonly errors?: FieldErrors
}

/** Draws the search form and its results. */
export async function helpHtml(
  request: DeskPageRequest,
  election: DeskElection,
  help: SearchResult,
): Promise<Html> {
  const t = request.texts.voting
  const { uuid } = election
  if ((await peopleOf(election)) === undefined)
    return stack([heading(t.help), noRegisterHtml(request, election)])
  return section({ id: 'help', tabindex: '-1' }, [
    heading(t.help),
    paragraph(t.helpStory),
    paragraph(t.reveals),
    searchForm(request.texts, 'voting#help', uuid, help.errors),
    help.found,
  ])
}

export function searchForm(
  texts: Texts,
  path: string,
  uuid: string,
  errors?: FieldErrors,
  text = texts.voting.find,
  more?: Html,
): Html {
  const { name: label, nameHint: hint } = texts.voting
  return electionForm(path, uuid, [
    more,
    field({ name: 'name', label, hint, type: 'search', more: { autocomplete: 'off' } }, errors),
    actions(button(text, 'find', 'secondary')),
  ])
}

/**
 * Handles the search form: searches for a name, or shows the state of the selected person.
 */
export async function takeHelp(
  request: DeskPageRequest,
  election: DeskElection,
  form: SubmittedForm,
): Promise<SearchResult> {
  const t = request.texts.voting
  const { people = [], absent = [] } = (await peopleOf(election)) ?? {}
  const credential = form.text('voter')
  const chosen = people.find((one) => one.credential === credential)
  if (chosen !== undefined) return { found: await standingHtml(request, election, chosen) }
  const name = form.text('name')
  if (name === '') return { errors: { name: t.noName } }
  if (looksLikeCode(name)) return { errors: { name: t.isCode } }
  const found = findPeople(people, name)
  const others = absentHtml(request, absent, name)
  if (found.length === 0 && others !== undefined) return { found: others }
  const spares = sparesLink(request, election)
  const say = spares ? [t.sayNobody[0]!, request.texts.spares.sayAdd] : t.sayNobody
  if (found.length === 0) return { found: stack([subheading(t.nobody), sayHtml(request, say), spares]) }
  const count =
    found.length > FOUND_MAX
      ? t.foundMany({ count: found.length, shown: FOUND_MAX })
      : t.found({ count: found.length })
  return {
    found: stack([
      paragraph(count, { role: 'status' }),
      electionForm('voting#help', election.uuid, list(found.slice(0, FOUND_MAX).map(voterButton), 'rows')),
      others,
    ]),
  }
}

/**
 * Draws a note about people who match the search and are on the list of voters, but are in no register.
 * Without this note, the clerk might mistakenly select another person with the same name.
 */
export function absentHtml(
  { texts }: DeskPageRequest,
  absent: DeskElectorate['absent'],
  text: string,
): Html | undefined {
  const found = findPeople(absent, text)
  if (found.length === 0) return undefined
  const rows = found.slice(0, FOUND_MAX).map(({ name, about }) => withDetail(userText(name), userText(about)))
  const more =
    found.length > FOUND_MAX
      ? paragraph(texts.voting.foundMany({ count: found.length, shown: FOUND_MAX }))
      : undefined
  return stack([paragraph(texts.paper.absentStory, { role: 'status' }), more, list(rows, 'rows')])
}

/** Draws a voter's name as a button that chooses this voter. */
export function voterButton({ name, about, credential }: KnownVoter): Html {
  return withDetail(
    button(userText(name), undefined, 'plain', {
      name: 'voter',
      value: credential,
      'aria-label': about !== '' && `${name}, ${about}`,
    }),
    userText(about),
  )
}

async function standingHtml(
  request: DeskPageRequest,
  election: DeskElection,
  voter: KnownVoter,
): Promise<Html> {
  const parts = [subheading(withDetail(userText(voter.name), userText(voter.about)))]
  for (const box of await boxesOf(election))
    if (credentialIn(box, fromHex(voter.credential)!))
      parts.push(await standingIn(box, request, election, voter))
  return stack([parts, callsLink(request.texts, election) ?? sparesLink(request, election)])
}

/** Links to the spare codes, if any are left. */
function sparesLink({ texts }: DeskPageRequest, election: DeskElection): Html | undefined {
  if (!recordsOf(election).some(hasLettersLeft)) return undefined
  return paragraph(linkButton(linkTo('spares', { election: election.uuid }), texts.spares.title, 'secondary'))
}

async function standingIn(
  box: RegisterElection,
  request: DeskPageRequest,
  election: DeskElection,
  voter: KnownVoter,
): Promise<Html> {
  const { texts, network } = request
  const { uuid, folder } = election
  const t = texts.voting
  const { record } = box.read
  const current = currentCodeIn(box, fromHex(voter.credential)!)
  const top = election.papers && subheading(userText(record.draft.name))
  if (current === undefined) return stack([top, lead(texts.spares.removed)])
  const reading = await network!.voter(record.draft.uuid, current)
  const hasSpare = isFromSpareLetter(record, current)
  // Do not fall back to a cached answer, because the voter may have voted since.
  if (reading.value === undefined || reading.problem !== undefined)
    return stack([top, panel(texts.errors['no-peer'])])
  const isTicked = tickedIn(await paperFileOf(folder).read(), [record.draft.uuid])(voter)
  const standing = caseOf(reading.value, isTicked)
  return stack([
    top,
    lead(t.cases[standing]),
    standing === 'voted' && provisionsOf(record).returnCodes && paragraph(texts.digits.lookUp.unknown),
    hasSpare && paragraph(texts.spares.hasSpare),
    sayHtml(request, adviceFor(request, standing, record, hasSpare)),
    standing === 'not-voted' &&
      !hasSpare &&
      paragraph(linkButton(linkTo('letters', { election: uuid }), t.printAgain, 'secondary')),
  ])
}

/** The place of the offer to print a letter again, among the sentences for a person who has not voted. */
const REPRINT = 3
/** The place of the offer to vote on paper, among the same sentences. */
const ON_PAPER = 4

function adviceFor(
  { texts }: DeskPageRequest,
  standing: VoterCase,
  record: ElectionRecord,
  hasSpare: boolean,
): readonly string[] {
  const usual = texts.voting.say[standing]
  const offer = hasLettersLeft(record) ? [texts.spares.sayReplace] : []
  const { returnCodes, oneBallot } = provisionsOf(record)
  // With return codes, a ballot that has arrived may be a cheating page's, and a call must change nothing.
  // Such a draft need not offer voting on paper, so the clerk does not promise it.
  const { sayArrived, sayNothing, sayInPerson, sayCallBack } = texts.digits.lookUp
  if (standing === 'not-voted') {
    const checks = usual.filter((_, i) => !(hasSpare && i === REPRINT) && !(returnCodes && i === ON_PAPER))
    return returnCodes ? [sayNothing, sayInPerson, ...checks] : [...checks, ...offer]
  }
  if (standing === 'not-on-roll' && returnCodes) return [sayCallBack]
  if (standing !== 'voted') return usual
  if (returnCodes) return [sayArrived, sayInPerson]
  const [again = '', onPaper = '', late = ''] = usual
  if (oneBallot) return [texts.spares.sayFinal, ...offer, onPaper]
  return offer.length > 0 ? [again, ...offer, onPaper] : [again, onPaper, late]
}

function sayHtml({ texts }: DeskPageRequest, sentences: readonly string[]): Html {
  return stack([paragraph(texts.voting.whatToSay), list(sentences)])
}

/** Draws a voter's name, with a mark if this desk could not check the name. */
export function nameHtml(texts: Texts, { name, about, code }: KnownVoter, isUnchecked: boolean): Html {
  const label = code === undefined ? undefined : `${texts.paper.station} `
  const mark = isUnchecked ? html` <strong>${texts.paper.unchecked}</strong>` : undefined
  return html`${userText(name)} ${quiet(html`${label}${userText(about)}`)}${mark}`
}

/** The state of a voter whose code does not work. */
type VoterCase = 'not-on-roll' | 'on-paper' | 'ticked' | 'voted' | 'not-voted'

/**
 * Returns the state of a voter. `isTicked` says whether this desk has ticked the voter off for voting on
 * paper.
 */
function caseOf(
  { isOnRoll, isStruckOff, tracker }: Pick<CertifiedVoter, 'isOnRoll' | 'isStruckOff' | 'tracker'>,
  isTicked: boolean,
): VoterCase {
  if (!isOnRoll) return 'not-on-roll'
  if (isStruckOff) return 'on-paper'
  if (isTicked) return 'ticked'
  return tracker === undefined ? 'not-voted' : 'voted'
}
