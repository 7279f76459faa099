/**
 * The page on which the desk computes the roll from the results of the exchanges, and the clerk signs that
 * roll.
 */

import { rm } from 'node:fs/promises'
import { join } from 'node:path'
import { exchangeIn } from '../../../../core/election/internal.ts'
import { isVoid } from '../../../../core/ledger/index.ts'
import { isShortExchange } from '../../../office/exchange/compare.ts'
import { writeExchangedRoll } from '../../../office/exchange/roll.ts'
import { type Html, html } from '../../../office/html.ts'
import { countedIn } from '../../model/enrolment/counted.ts'
import { signOnce } from '../../model/enrolment/signing.ts'
import type { DeskElection } from '../../model/situation.ts'
import { heldExchanges, livingExchanges } from '../../model/tasks/enrolment.ts'
import { tasksOf } from '../../model/tasks/index.ts'
import { isPassphrase } from '../../store/keys.ts'
import { electionPage } from '../elections/election-page.ts'
import type { Form } from '../forms.ts'
import { actions, heading, linkButton, list, panel, paragraph, stack } from '../frame/components.ts'
import { button, electionForm, passphraseField } from '../frame/fields.ts'
import { formatOf } from '../frame/format.ts'
import { sawOther, seenField } from '../frame/seen.ts'
import { workReport } from '../frame/working.ts'
import {
  type FieldErrors,
  linkTo,
  type Page,
  type PageRequest,
  type PageResponse,
  type Screen,
} from '../page.ts'
import { gapsHtml } from './gaps.ts'

export const exchangedPage: Page = electionPage({ path: 'exchanged', show: screenOf, submit })

async function screenOf(
  request: PageRequest,
  election: DeskElection,
  errors: FieldErrors = {},
): Promise<Screen> {
  const { texts } = request
  const { uuid, situation } = election
  const t = texts.enrolment
  const task = tasksOf(situation).find(({ id }) => id === 'exchanged')
  const common = { title: t.exchangedTitle, errors }
  const report = workReport(request, linkTo('exchanged', { election: uuid }))
  if (task?.state !== 'todo') {
    const text = task?.obstacle === undefined ? t.signed : texts.elections.obstacles[task.obstacle]
    return {
      ...common,
      body: [
        report,
        panel(text),
        paragraph(linkButton(linkTo('election', { election: uuid }), texts.continue)),
      ],
    }
  }
  const sign = hasEmptyExchange(election) ? button(t.signWithout, 'without') : button(t.sign)
  return {
    ...common,
    body: [
      report,
      paragraph(t.exchangedStory),
      await gapsHtml(texts, election),
      election.custody,
      heading(t.signTitle),
      sizesOf(request, election),
      await lostHtml(request, election),
      election.isShownWhole &&
        electionForm('exchanged', uuid, [
          seenField(shownIn(election)),
          passphraseField(texts, 'registrar', errors, 'signed', texts.final.list),
          actions(sign),
        ]),
    ],
  }
}

/**
 * Lists the number of tickets and ballots in each exchange. Warns if ballots are missing or an exchange was
 * open only briefly.
 */
function sizesOf({ texts }: PageRequest, { situation }: DeskElection): Html {
  const t = texts.enrolment
  const records = livingExchanges(situation).map(({ record }) => record)
  const lines = records.map((record) => {
    const { draft, roll, voted } = record
    const weight = Number(exchangeIn(draft.questions)!.weight)
    const times = t.shortExchange({
      from: formatOf(texts).time(draft.opensAt),
      to: formatOf(texts).time(draft.closesAt),
    })
    const warning = isShortExchange(record) ? panel(times) : undefined
    return html`${t.exchangeSizes({ weight, tickets: roll?.voters ?? 0, ballots: voted })}${warning}`
  })
  const lacksBallots = records.some(({ roll, voted }) => voted < (roll?.voters ?? 0))
  return stack([list(lines), lacksBallots && panel(t.notAllExchanged)])
}

/**
 * Draws a warning for each abandoned exchange. The warning says how many people had enrolled for the
 * exchange, if that number is known.
 */
async function lostHtml(
  { texts }: PageRequest,
  { folder, situation }: DeskElection,
): Promise<readonly Html[]> {
  const rolls = (await countedIn(folder))?.rolls ?? []
  const records = (situation.exchanges ?? []).map(({ record }) => record)
  const lost = heldExchanges(situation).filter(({ record }) => isVoid(record))
  return lost.map(({ record }) => {
    const { weight, group } = exchangeIn(record.draft.questions)!
    const sizes = records.flatMap(({ draft, roll }) => {
      const stated = exchangeIn(draft.questions)
      if (stated?.weight !== weight || stated.group !== group) return []
      return roll?.voters ?? rolls.find((one) => one.election === draft.uuid)?.voters ?? []
    })
    const enrolled =
      sizes.length === 0 ? '' : ` ${texts.enrolment.hadEnrolled({ enrolled: Math.max(...sizes) })}`
    return panel(html`${texts.enrolment.exchangeLost({ weight: Number(weight) })}${enrolled}`)
  })
}

/** Returns the list of voters, and the exchanges from which the roll follows. */
function shownIn({ journal, situation }: DeskElection): unknown {
  return [journal.voters, livingExchanges(situation).map(({ record }) => [record.draft.uuid, record.voted])]
}

function hasEmptyExchange({ situation }: DeskElection): boolean {
  return heldExchanges(situation).some(({ record }) => record.voted === 0 || isVoid(record))
}

async function submit(request: PageRequest, election: DeskElection, form: Form): Promise<PageResponse> {
  const { texts, folder: desk, network, work } = request
  const { uuid, folder, journal, situation } = election
  const place = linkTo('exchanged', { election: uuid })
  if (tasksOf(situation).find(({ id }) => id === 'exchanged')?.state !== 'todo') return { goTo: place }
  if (hasEmptyExchange(election) && form.text('does') !== 'without') return { goTo: place }
  if (sawOther(form, shownIn(election))) return screenOf(request, election, { '': texts.plans.outdated })
  const passphrase = form.exact('passphrase')
  if (!(await isPassphrase(desk, 'registrar', passphrase)))
    return screenOf(request, election, { passphrase: texts.errors['passphrase-wrong'] })
  await work.begin(
    place,
    async (prompter) => {
      const out = join(folder.path, 'exchanged')
      await rm(out, { recursive: true, force: true })
      const { voters } = journal
      const list = voters && { ...voters.options, voters: join(folder.path, voters.file) }
      // It is safe to skip abandoned exchanges here. Every other exchange that has voters is finished, and
      // the clerk has agreed to continue without the abandoned ones.
      const options = { ...network!.options, ...list, out, withoutAbandoned: true }
      const { file } = await writeExchangedRoll(uuid, options, prompter)
      await signOnce(request, uuid, file, prompter)
    },
    passphrase,
  )
  return { goTo: place }
}
