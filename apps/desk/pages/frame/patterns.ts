/** The combinations of components that many pages about an election repeat. */

import type { Texts } from '../../../locales/compiled/desk.ts'
import { type TranslatableMessage, textOf } from '../../../office/diagnostics/message.ts'
import type { Html, HtmlPart } from '../../../office/format/html.ts'
import { linkTo, type RedirectResponse } from '../page.ts'
import { actions, link, linkButton, paragraph } from './components.ts'
import { button } from './fields.ts'

/** Returns the address of the page at `path` for an election. */
export function pageLink(path: string, election: string, query?: Record<string, string | number>): string {
  return linkTo(path, { election, ...query })
}

export function goToPage(...page: Parameters<typeof pageLink>): RedirectResponse {
  return { goTo: pageLink(...page) }
}

/** Draws a link to an election's page on a line of its own. */
export function linkLine(path: string, election: string, text: HtmlPart): Html {
  return paragraph(link(pageLink(path, election), text))
}

/** Like {@link linkLine}, but the link looks like a button. */
export function buttonLine(path: string, election: string, text: HtmlPart, kind?: 'secondary'): Html {
  return paragraph(linkButton(pageLink(path, election), text, kind))
}

/** Draws a form's only button. */
export function submitRow(...parts: Parameters<typeof button>): Html {
  return actions(button(...parts))
}

/** Draws a button for each answer, which sends its value in the field `name`. */
export function answerButtons(
  name: string,
  answers: readonly (readonly [text: string, value: string | number] | false)[],
): Html {
  return actions(
    answers.map((answer) => answer && button(answer[0], undefined, 'secondary', { name, value: answer[1] })),
  )
}

/** Pairs each value with its words, for a drop-down list or radio buttons. */
export function toOptions<V extends string>(
  values: readonly V[],
  words: Readonly<Record<NoInfer<V>, string>>,
): readonly { readonly value: V; readonly text: string }[] {
  return values.map((value) => ({ value, text: words[value] }))
}

export function paragraphs(lines: readonly HtmlPart[]): readonly Html[] {
  return lines.map((line) => paragraph(line))
}

/** Draws a message of the office in the desk's language. */
export function drawMessage({ tag }: Texts, message: TranslatableMessage): Html {
  return paragraph(textOf(message, tag))
}
