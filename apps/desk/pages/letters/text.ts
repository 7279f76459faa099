/** The page on which the clerk edits the text of the letters, with a sample that has an invented code. */

import { objectFrom } from '../../../../core/base/collections.ts'
import type { Texts } from '../../../locales/compiled/desk.ts'
import { html } from '../../../office/base/format/html.ts'
import { LETTER_TEXT_LENGTH_MAX } from '../../../office/base/limits.ts'
import type { LetterField } from '../../../office/documents/letters/fields.ts'
import { readLanguage } from '../../../office/documents/letters/language.ts'
import { type ReadyLetters, requireDefaultTemplate } from '../../../office/documents/letters/letters.ts'
import { drawLetter, LETTERS_END, lettersHead } from '../../../office/documents/letters/page.ts'
import { dropLinesOf, hasField, readTemplate } from '../../../office/documents/letters/template.ts'
import { OWN_COLUMNS } from '../../../office/importing/voters/addresses/address-warnings.ts'
import { TRIAL_CODE } from '../../../office/mail/compose.ts'
import type { DeskElection } from '../../model/load-election.ts'
import { versionOf } from '../../store/json-file.ts'
import { electionPage } from '../elections/election-page.ts'
import { isOutdated, type SubmittedForm } from '../forms.ts'
import {
  actions,
  details,
  facts,
  heading,
  linkButton,
  NEW_TAB,
  panelOf,
  paragraph,
  remark,
} from '../frame/components.ts'
import { printable } from '../frame/downloads.ts'
import { button, electionForm, field, hidden } from '../frame/fields.ts'
import { goToPage } from '../frame/patterns.ts'
import {
  type DeskPage,
  type DeskPageRequest,
  type DeskScreen,
  type DownloadResponse,
  type FieldErrors,
  linkTo,
  type PageResponse,
} from '../page.ts'
import { translateAll } from '../phrases.ts'
import { letterKind, lettersIfAny, textKey } from './ready.ts'

const PATH = 'letter-text'

export const letterTextPage: DeskPage = electionPage({ path: PATH, show: answerText, submit: answerText })

async function answerText(
  request: DeskPageRequest,
  election: DeskElection,
  form?: SubmittedForm,
): Promise<PageResponse> {
  const { texts } = request
  const { uuid, progress, folder } = election
  const ready = await lettersIfAny(request, election)
  if (ready === undefined || progress.letters === undefined) return goToPage('letters', uuid)

  const { isOneBallot, back } = ready.content
  const language = readLanguage(progress.letters.language, {
    oneBallot: isOneBallot,
    returnCodes: back !== undefined,
  })
  const usual = requireDefaultTemplate(language, letterKind(progress.letters)).trim()
  const key = textKey(progress.letters)
  const stored = progress.letterTexts?.[key] ?? usual

  if (form === undefined) {
    const notice = {
      rank: 'act',
      when: request.query.copied !== undefined,
      content: paragraph(texts.letters.text.copied),
    } as const
    return { ...drawEditor(texts, uuid, ready, { stored, text: stored }), notices: [notice] }
  }
  // The usual text is only shown, so that the clerk's own text stays until they save.
  if (form.does === 'reset') return drawEditor(texts, uuid, ready, { stored, text: usual })

  const text = form.text('text')
  const mistake = isOutdated(form, stored, text) ? texts.changedElsewhere : findMistake(texts, text, ready)
  if (mistake !== undefined) return drawEditor(texts, uuid, ready, { stored, text }, { text: mistake })

  await folder.progress.change((before) => {
    const { [key]: _, ...others } = before.letterTexts ?? {}
    return { ...before, letterTexts: text === usual ? others : { ...others, [key]: text } }
  })
  if (form.does === 'continue') return goToPage('letters', uuid)
  return { goTo: `${linkTo(PATH, uuid)}#sample` }
}

/** Returns the columns that a text can print. Those with the secret code are not among them. */
function columnsOf({ voters }: ReadyLetters): readonly string[] {
  return Object.keys(voters[0]?.columns ?? {}).filter((one) => one === 'weight' || !OWN_COLUMNS.includes(one))
}

function findMistake({ letters: t }: Texts, text: string, ready: ReadyLetters): string | undefined {
  if (text.length > LETTER_TEXT_LENGTH_MAX) return t.tooLong({ most: LETTER_TEXT_LENGTH_MAX })
  const template = readTemplate(text, columnsOf(ready), [])
  const line = template.ok ? undefined : template.error.values?.line
  if (line !== undefined) return t.text.unknown({ line: text.split('\n')[Number(line) - 1]! })

  // A line with {contact} is left out if the office has no contact details.
  const blocks = template.ok ? dropLinesOf(template.value, 'contact') : []
  if (!hasField(blocks, 'credential')) return t.text.missing({ field: '{credential}' })
  const place = placeField(ready)
  return hasField(blocks, place) || hasField(blocks, 'where')
    ? undefined
    : t.text.missing({ field: `{${place}}` })
}

function placeField({ content }: ReadyLetters): LetterField {
  return content.pages === undefined ? 'where' : 'page'
}

/** Returns the first voter's letter with an invented code. */
export function drawSample(
  { letters: t }: Texts,
  { content, voters, votersPapers }: ReadyLetters,
): DownloadResponse {
  const notice = { ...content.notice!, heading: t.text.sample, text: t.falseCode }
  const voter = { ...voters[0]!, credential: TRIAL_CODE }
  const [papers = []] = votersPapers.values()
  return printable(
    [lettersHead({ ...content, notice }, 1), drawLetter({ ...content, papers }, voter), LETTERS_END].join(''),
    'self',
  )
}

function drawEditor(
  texts: Texts,
  uuid: string,
  ready: ReadyLetters,
  { stored, text }: { readonly stored: string; readonly text: string },
  errors: FieldErrors = {},
): DeskScreen {
  const t = texts.letters.text
  const sample = linkTo('letters-file', uuid, { sample: 1 })
  const back = linkTo('letters', uuid)
  const fields = Object.entries({
    ...objectFrom(columnsOf(ready), () => t.column),
    ...t.fields,
    voter: texts.voting.name,
    election: texts.draft.name,
    uuid: texts.elections.id,
    description: texts.draft.description,
    opens: texts.draft.opens,
    closes: texts.draft.closes,
    [placeField(ready)]: texts.letters.page,
    contact: texts.letters.contact,
  })

  return {
    title: t.title,
    back: [back, texts.elections.tasks.letters],
    errors,
    body: [
      electionForm(
        PATH,
        uuid,
        [
          hidden('before', versionOf(stored)),
          field({ name: 'text', label: t.label, hint: t.hint, value: text, lines: 20 }, errors),
          details(
            t.allFields,
            facts(fields.map(([name, meaning]) => [html`<code dir="ltr">{${name}}</code>`, meaning])),
          ),
          actions(button(t.save, 'save'), button(texts.resetText, 'reset', 'plain')),
        ],
        { id: PATH },
      ),
      text === stored && [
        heading(t.sample, { id: 'sample' }),
        panelOf(translateAll(texts, ready.doubts)),
        html`<iframe class="letter" title="${t.sample}" src="${sample}"></iframe>`,
        remark(ready.content.back ? texts.digits.letters.test : t.test),
        actions(
          button(texts.continue, 'continue', undefined, { form: PATH }),
          linkButton(sample, texts.trial.print, 'secondary', NEW_TAB),
        ),
      ],
    ],
  }
}
