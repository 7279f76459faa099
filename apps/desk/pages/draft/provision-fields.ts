/** The step "How people vote" of a draft: paper, changes of plans and check numbers. */

import { joinSentences } from '../../../../client/format/format.ts'
import { isVacancy } from '../../../../client/governance/vacancy.ts'
import { toHex } from '../../../../core/base/bytes.ts'
import { objectFrom } from '../../../../core/base/collections.ts'
import { MAX_REOPEN_MS } from '../../../../core/election/rules/limits.ts'
import type { Texts } from '../../../locales/compiled/desk.ts'
import type { Html } from '../../../office/base/format/html.ts'
import { DEFAULT_TERMS, hasCodes } from '../../../office/importing/drafts/default-terms.ts'
import { findParty } from '../../../office/importing/drafts/draft-trustees.ts'
import { DEFAULT_MIN_VOTERS, isYes, makerNameOf } from '../../../office/importing/drafts/provisions.ts'
import { SWITCH_NAMES } from '../../../office/importing/drafts/schema.ts'
import { fetchDraftContext } from '../../model/draft-context.ts'
import { usualLimitsOf } from '../../model/draft-editing.ts'
import { type DraftContent, optionalNumber, paperSetting, textIn } from '../../store/draft.ts'
import { hasPublicKey, heldKey } from '../../store/keys.ts'
import type { SubmittedForm } from '../forms.ts'
import { block, heading, list, type PageContent, paragraph, remark } from '../frame/components.ts'
import {
  COUNT,
  checkbox,
  choices,
  errorAt,
  field,
  foldedFields,
  hidden,
  type SelectField,
  selectField,
} from '../frame/fields.ts'
import { formatOf } from '../frame/format.ts'
import { toOptions } from '../frame/patterns.ts'
import { timeFields, timeFrom } from '../frame/time-fields.ts'
import type { DeskPageRequest, FieldErrors } from '../page.ts'
import { namedField } from '../parts.ts'
import type { QuestionsView } from './question.ts'

const HOUR_MS = 3_600_000
const REOPEN_HOURS = [1, 2, 6, 12, 24, 72, MAX_REOPEN_MS / HOUR_MS]

export interface ProvisionsView extends QuestionsView {
  /** The number of voters on the imported list, if there is one. */
  readonly voters?: number | undefined
  /** The registrars who could make the codes and print the letters. */
  readonly printers: Pick<SelectField, 'chosen' | 'options'>
}

export function drawProvisions(texts: Texts, { draft, errors, printers }: ProvisionsView): PageContent {
  const t = texts.provisions
  const digits = texts.digits.draft
  const suggested = usualLimitsOf(draft)
  const tick = (name: string, label: string, isOn: boolean, more?: PageContent): Html =>
    block({ class: 'option', id: name }, [
      errorAt(name, errors),
      checkbox(name, label, isOn),
      more && block({ class: 'if-ticked' }, more),
    ])
  const option = (name: keyof typeof t.options, value: unknown, more?: PageContent): Html =>
    tick(`has-${name}`, t.options[name], Boolean(value) || value === '', more)
  const time = (name: 'latest' | 'earliest'): Html => {
    const value = textIn(draft[`${name}Closing`]) || suggested[`${name}Closing`]
    return timeFields(texts, { name, label: t[name], value }, errors)
  }

  // A correction states the terms that its original has.
  const isNew = draft.corrects === undefined
  const hasOwnSpares = draft.spares !== 0 && draft.spares !== DEFAULT_TERMS.spares
  const spares = { name: 'spares', ...t.spares, value: hasOwnSpares ? textIn(draft.spares) : '', ...COUNT }
  const asksMaker = printers.options.length > 1 || Boolean(draft.maker)
  // No answer is chosen at first, because "no" is final once the election is published.
  const onPaper = paperSetting(draft)
  const paper = {
    name: 'paper',
    legend: texts.ending.paper.question,
    value: onPaper === undefined ? '' : onPaper ? 'yes' : 'no',
    options: toOptions(['no', 'yes'], texts.ending.paper),
  }
  const hint = joinSentences([
    t.leastVotersHint,
    t.minimumHint({ count: DEFAULT_TERMS.leastBallots, early: DEFAULT_MIN_VOTERS }),
  ])

  const rare = [
    drawReopening(texts, draft),
    SWITCH_NAMES.map((name) => option(name, draft[name], name === 'oneBallot' && remark(t.oneBallotHint))),
    field(
      {
        name: 'leastBallots',
        label: texts.publish.leastBallots,
        hint,
        value: findStatedMinimum(draft),
        ...COUNT,
      },
      errors,
    ),
    namedField(texts.disposal, 'keepDays', textIn(draft.keepDays), errors, COUNT),
    selectField({ name: 'printer', label: digits.printer, ...printers }),
    asksMaker
      ? option('maker', draft.maker ?? (isNew && hasCodes(draft)), remark(t.makerHint))
      : hidden('skips-maker', 'yes'),
  ]
  const hasRare = (['reopenWithin', 'keepDays', ...SWITCH_NAMES] as const).some((name) => draft[name])
  const hasDigits = isYes(draft.returnCodes)
  const story = [paragraph(digits.story), paragraph(digits.limits), list(digits.remains)]

  return [
    block({ class: 'option' }, [
      choices(paper, errors),
      block({ class: 'if-ticked' }, drawPaperLocation(texts, draft.paperPlace ?? '', errors)),
    ]),
    heading(t.title),
    paragraph(t.story),
    option('spares', draft.spares ?? (isNew && hasCodes(draft)), field(spares, errors)),
    option('latest', draft.latestClosing ?? isNew, time('latest')),
    option('earliest', draft.earliestClosing, time('earliest')),
    foldedFields(texts.draft.more, rare, hasRare),
    foldedFields(digits.title, [story, tick('returnCodes', digits.tick, hasDigits)], hasDigits),
  ]
}

export function drawPaperLocation({ draft: t }: Texts, value: string, errors: FieldErrors): Html {
  return field({ name: 'paperPlace', label: t.paperPlace, hint: t.paperHint, value }, errors)
}

/** Returns the minimum that a clerk has chosen. A copy states the default, which is no choice. */
function findStatedMinimum({ leastBallots, leastVoters }: DraftContent): string {
  const usual = DEFAULT_TERMS.leastBallots
  return leastBallots === usual && leastVoters !== usual ? '' : textIn(leastBallots)
}

/** Reads the minimum for the count and for an early end. A draft keeps two different ones until the field changes. */
function readMinimum(form: SubmittedForm, draft: DraftContent): Partial<DraftContent> {
  const text = form.text('leastBallots')
  const typed = optionalNumber(text)
  const early = typeof typed === 'number' ? typed : undefined
  const endsEarly = form.isYes('has-earliest')

  if (text === findStatedMinimum(draft))
    return { leastVoters: endsEarly ? (draft.leastVoters ?? early) : undefined }
  return {
    countEveryBallot: undefined,
    leastBallots: typed ?? DEFAULT_TERMS.leastBallots,
    leastVoters: endsEarly ? early : undefined,
  }
}

function drawReopening(texts: Texts, { reopenWithin }: DraftContent): Html {
  const t = texts.provisions
  const chosen = textIn(reopenWithin)
  const options = [
    { value: '', text: t.noReopening },
    ...REOPEN_HOURS.map((hours) => ({ value: `${hours}h`, text: formatOf(texts).duration(hours * HOUR_MS) })),
  ]
  // The draft's file may state another duration.
  if (!options.some(({ value }) => value === chosen)) options.push({ value: chosen, text: chosen })
  return selectField({ name: 'reopenWithin', label: t.reopenWithin, chosen, options })
}

/** Lists the draft's registrars. Unless the draft names another printer, this desk's registrar is chosen. */
export async function loadPrinters(
  request: DeskPageRequest,
  draft: DraftContent,
): Promise<ProvisionsView['printers']> {
  const parties = (await fetchDraftContext(request)).genesis.registrars.filter(
    (registrar) => !isVacancy(registrar),
  )
  const registrars = draft.registrars?.flatMap((name) => findParty(name, parties) ?? []) ?? parties
  const ownKey = await heldKey(request.folder, 'registrar')

  const chosen =
    findParty(makerNameOf(draft) ?? textIn(draft.printer), registrars) ??
    (draft.registrars && registrars[0]) ??
    registrars.find(hasPublicKey(ownKey))
  return {
    chosen: chosen ? toHex(chosen.publicKey) : '',
    options: registrars.map(({ name, publicKey }) => ({ value: toHex(publicKey), text: name })),
  }
}

/** Reads the step. An option that is on by default is written down if it is off. */
export function takeProvisions(form: SubmittedForm, draft: DraftContent): Partial<DraftContent> {
  const ifTicked = <T>(name: string, value: T): T | undefined => (form.isYes(name) ? value : undefined)
  const { latestClosing, earliestClosing } = usualLimitsOf(draft)
  const paper = form.text('paper') === '' ? paperSetting(draft) : form.isYes('paper')

  // A term that follows from the codes stays unwritten if it can, so that it goes when the clerk chooses log-ins.
  const ofCodes = (name: 'spares' | 'maker', on: unknown, off: unknown): unknown => {
    if (!form.isYes(`has-${name}`)) return hasCodes(draft) ? off : undefined
    return draft.corrects === undefined && hasCodes(draft) ? undefined : on
  }

  return {
    latestClosing: ifTicked('has-latest', timeFrom(form, 'latest') || latestClosing) ?? false,
    reopenWithin: form.text('reopenWithin') || undefined,
    earliestClosing: ifTicked('has-earliest', timeFrom(form, 'earliest') || earliestClosing),
    ...readMinimum(form, draft),
    keepDays: optionalNumber(form.text('keepDays')),
    spares:
      ifTicked('has-spares', optionalNumber(form.text('spares'))) ??
      ofCodes('spares', DEFAULT_TERMS.spares, 0),
    ...objectFrom(SWITCH_NAMES, (name) => ifTicked(`has-${name}`, true)),
    maker: ofCodes('maker', true, form.isYes('skips-maker') ? undefined : false),
    returnCodes: ifTicked('returnCodes', true),
    paper,
    votingOnPaper: undefined,
    paperPlace: (paper && form.text('paperPlace')) || undefined,
    // These terms of a copied election came with its paper ballots.
    ...(paper === false &&
      paperSetting(draft) && { release: undefined, reconcile: undefined, releaseWithin: undefined }),
    printer: form.text('printer') || draft.printer,
  }
}
