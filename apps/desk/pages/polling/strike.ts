/**
 * The page that strikes off all ticked-off voters. It asks for the registrar's passphrase. If a run is
 * interrupted, it can safely be repeated, because voters who are already struck off are skipped.
 */

import { fromHex, toHex } from '../../../../core/base/index.ts'
import { isNumbers } from '../../../../core/election/index.ts'
import { type ElectionRecord, takesStrikes } from '../../../../core/ledger/index.ts'
import type { Texts } from '../../../locales/compiled/desk.ts'
import type { Html } from '../../../office/html.ts'
import { takesPaperRankings } from '../../../office/records/paper-figures.ts'
import { requireAllStruck, strikePaperVoters } from '../../../office/voters/strike.ts'
import { strikeAtDesk } from '../../model/paper/boxes.ts'
import { uncheckedAmong } from '../../model/paper/checked.ts'
import { paperPeopleOf } from '../../model/paper/people.ts'
import { struckOff, waitingIn } from '../../model/paper/ticks.ts'
import type { DeskElection } from '../../model/situation.ts'
import { isPassphrase, signingOptions } from '../../store/keys.ts'
import { paperFileOf } from '../../store/paper.ts'
import { electionPage } from '../elections/election-page.ts'
import type { Form } from '../forms.ts'
import { actions, list, panel, paragraph, stack } from '../frame/components.ts'
import { button, choices, electionForm, passphraseField } from '../frame/fields.ts'
import { seenField, wasSeen } from '../frame/seen.ts'
import { workReport } from '../frame/working.ts'
import { type FieldErrors, linkTo, type Page, type PageRequest, type PageResponse } from '../page.ts'
import { nameHtml } from './look-up.ts'

export const strikePage: Page = electionPage({ path: 'strike', show: checking, submit })

async function checking(
  request: PageRequest,
  election: DeskElection,
  errors: FieldErrors = {},
): Promise<PageResponse> {
  const { texts } = request
  const { uuid, folder, situation } = election
  const t = texts.paper
  const file = await paperFileOf(folder).read()
  const { unclear } = file
  const waiting = waitingIn(file)
  const back = linkTo('paper', { election: uuid })
  if (waiting.length === 0 || !isStrikeable(situation)) return { goTo: back }
  const unchecked = new Set(uncheckedAmong(waiting, await paperPeopleOf(election)))
  const trust = unchecked.size === 0 ? undefined : trustHtml(texts, errors)
  const fields = [
    seenField(waiting),
    trust,
    passphraseField(texts, 'registrar', errors, 'now', t.forGood),
    actions(button(t.strike({ count: waiting.length }))),
  ]
  return {
    title: t.strikeTitle,
    back: [back, t.title],
    errors,
    body: [
      workReport(request, linkTo('strike', { election: uuid })),
      paragraph(t.strikeStory),
      list(
        waiting.map((voter) => nameHtml(texts, voter, unchecked.has(voter))),
        'numbers',
      ),
      unclear.length > 0 && panel(t.unclearLeft({ count: unclear.length })),
      rankingsHtml(texts, situation.election!.record),
      electionForm('strike', uuid, fields),
    ],
  }
}

/**
 * Asks whether the clerk trusts the names that come from another registrar and that this desk cannot check.
 */
function trustHtml({ paper: t }: Texts, errors: FieldErrors): Html {
  const options = [
    { value: 'yes', text: t.trust },
    { value: 'no', text: t.noTrust },
  ]
  const question = choices({ name: 'trust', legend: t.trustQuestion, options }, errors)
  return stack([panel(t.uncheckedStory), question])
}

/**
 * Says that rankings and grades on paper become public, or that an older network cannot count them. Returns
 * undefined if the election has no questions of these kinds.
 */
export function rankingsHtml(texts: Texts, record: ElectionRecord): Html | undefined {
  if (takesPaperRankings(record)) return panel(texts.paperTotals.published)
  return record.draft.questions.some(isNumbers) ? panel(texts.paper.rankings) : undefined
}

/** Whether the clerk can still strike off voters. */
export function isStrikeable({ election, registrar }: DeskElection['situation']): boolean {
  return registrar !== undefined && takesStrikes(election?.record)
}

async function submit(request: PageRequest, election: DeskElection, form: Form): Promise<PageResponse> {
  const { texts, folder: desk, network, work } = request
  const { uuid, folder, situation } = election
  const paper = paperFileOf(folder)
  const waiting = waitingIn(await paper.read())
  const place = linkTo('strike', { election: uuid })
  if (waiting.length === 0 || !isStrikeable(situation)) return { goTo: place }
  if (!wasSeen(form, waiting)) return checking(request, election, { '': texts.paper.changed })
  const trust = form.text('trust')
  const people = await paperPeopleOf(election)
  const unchecked = uncheckedAmong(waiting, people)
  if (unchecked.length > 0 && trust === 'no') {
    // Remove only the lines that this desk cannot check. If the same voter also has a checked line from
    // another source, that line stays.
    await paper.change((before) => {
      const gone = new Set(uncheckedAmong(before.waiting, people))
      return { ...before, waiting: before.waiting.filter((line) => !gone.has(line)) }
    })
    return { goTo: place }
  }
  if (unchecked.length > 0 && trust !== 'yes')
    return checking(request, election, { trust: texts.paper.noAnswer })
  const passphrase = form.exact('passphrase')
  if (!(await isPassphrase(desk, 'registrar', passphrase)))
    return checking(request, election, { passphrase: texts.errors['passphrase-wrong'] })
  const options = signingOptions(request, 'registrar')
  const voters = waiting.map(({ name, credential, code }) => ({
    name,
    credential: fromHex(credential)!,
    isCode: code !== undefined,
  }))
  await work.begin(
    place,
    async (prompter) => {
      try {
        const struck = election.papers
          ? await strikeAtDesk(request, election, voters, prompter)
          : (await strikePaperVoters(uuid, voters, paper.path, options, prompter)).struck
        const leftOut = new Set(struck?.leftOut.map(({ credential }) => toHex(credential)))
        const done = waiting.filter(({ credential }) => !leftOut.has(credential))
        await paper.change((before) => struckOff(before, done))
        requireAllStruck(struck)
      } finally {
        network!.forget(uuid)
      }
    },
    passphrase,
  )
  return { goTo: place }
}
