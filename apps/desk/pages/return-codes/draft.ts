/** The section on return codes in a draft's form, and the mistakes that rule them out. */
import { equalBytes, toHex } from '../../../../core/base/index.ts'
import type { Texts } from '../../../locales/compiled/desk.ts'
import { partyCalled, readTrustees } from '../../../office/drafts/draft-trustees.ts'
import { isYes } from '../../../office/drafts/provisions.ts'
import { faultOfQuestions, trusteesFault } from '../../../office/drafts/return-codes.ts'
import { isVacancy } from '../../../office/founding/vacancy.ts'
import type { Html } from '../../../office/html.ts'
import { textOf } from '../../../office/message.ts'
import { surroundingsOf } from '../../model/surroundings.ts'
import {
  accessOf,
  type DigitFields,
  type DraftContent,
  finishedQuestions,
  textIn,
} from '../../store/draft.ts'
import { heldOffices } from '../../store/keys.ts'
import type { Form } from '../forms.ts'
import { block, heading, list, paragraph, stack } from '../frame/components.ts'
import { checkbox, errorAt, type Select, selectField } from '../frame/fields.ts'
import type { FieldErrors, PageRequest } from '../page.ts'
import { paperStarts } from '../series/draft.ts'

const TRUSTEE_FIELDS = ['trustees', 'trusteeThreshold', 'mandatoryTrustees']

export interface DigitsView {
  readonly draft: DraftContent
  readonly errors: FieldErrors
  /** The registrars who could print the letters. */
  readonly printers: Pick<Select, 'chosen' | 'options'>
}

export function digitFields(texts: Texts, { draft, errors, printers }: DigitsView): Html {
  const t = texts.digits.draft
  const tick = (name: 'returnCodes' | 'votingOnPaper', label: string): Html =>
    block({ id: name }, [errorAt(name, errors), checkbox(name, label, isYes(draft[name]))])
  return stack([
    heading(t.title),
    paragraph(t.story),
    paragraph(t.limits),
    list(t.remains),
    block({ class: 'option' }, [
      tick('returnCodes', t.tick),
      block({ class: 'if-ticked' }, [
        tick('votingOnPaper', t.onPaper),
        selectField({ name: 'printer', label: t.printer, ...printers }),
      ]),
    ]),
  ])
}

/** Lists the draft's registrars. Unless the draft names another printer, this desk's registrar is chosen. */
export async function printersOf(request: PageRequest, draft: DraftContent): Promise<DigitsView['printers']> {
  const all = (await surroundingsOf(request)).genesis.registrars.filter((one) => !isVacancy(one))
  const registrars = draft.registrars?.flatMap((name) => partyCalled(name, all) ?? []) ?? all
  const own = (await heldOffices(request.folder)).find(({ office }) => office === 'registrar')
  const chosen =
    partyCalled(textIn(draft.printer), registrars) ??
    (draft.registrars && registrars[0]) ??
    registrars.find(({ publicKey }) => own && equalBytes(publicKey, own.publicKey))
  return {
    chosen: chosen ? toHex(chosen.publicKey) : '',
    options: registrars.map(({ name, publicKey }) => ({ value: toHex(publicKey), text: name })),
  }
}

/** Reads the section. A draft with return codes has one ballot only, without a field for that. */
export function digitsFrom(form: Form): DigitFields {
  if (form.text('returnCodes') !== 'yes')
    return { returnCodes: undefined, votingOnPaper: undefined, printer: undefined }
  return {
    returnCodes: true,
    votingOnPaper: form.text('votingOnPaper') === 'yes' || undefined,
    printer: form.text('printer') || undefined,
  }
}

export function mistakesInDigits(draft: DraftContent, { tag, digits, provisions }: Texts): FieldErrors {
  if (!isYes(draft.returnCodes)) return {}
  const errors: Record<string, string> = {}
  if (accessOf(draft) !== 'letters') errors.access = textOf((t) => t.returnCodes.onlyLetters, tag)
  if (draft.spares === undefined && !isYes(draft.votingOnPaper))
    errors.votingOnPaper = digits.draft.noRemedy({
      spares: provisions.options.spares,
      paper: digits.draft.onPaper,
    })
  const starts = paperStarts(draft)
  for (const [i, start] of starts.entries()) {
    const { questions } = finishedQuestions({ questions: draft.questions.slice(start, starts[i + 1]) })
    const fault = questions.length > 0 && faultOfQuestions(questions)
    if (fault) errors[`question-${start + fault.question + 1}`] = textOf(fault.words, tag)
  }
  return errors
}

/** Checks the network's trustees, unless the draft's file names its own. These are checked at publishing. */
export async function mistakeInTrustees(request: PageRequest, draft: DraftContent): Promise<FieldErrors> {
  if (!isYes(draft.returnCodes) || TRUSTEE_FIELDS.some((field) => field in draft)) return {}
  const { genesis } = await surroundingsOf(request)
  const trustees = readTrustees({}, genesis)
  const fault = trustees.ok && trusteesFault(trustees.value, genesis.trustees)
  return fault ? { returnCodes: textOf(fault, request.texts.tag) } : {}
}
