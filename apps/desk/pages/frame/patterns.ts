/** The combinations of components that many pages about an election repeat. */

import type { Texts } from '../../../locales/compiled/desk.ts'
import type { Html, HtmlPart } from '../../../office/base/format/html.ts'
import { lineHtml } from '../../../office/documents/report/custody.ts'
import { type DeskScreen, linkTo, type RedirectResponse } from '../page.ts'
import { actions, link, linkButton, type PageContent, paragraph } from './components.ts'
import { button } from './fields.ts'

export function goToPage(...page: Parameters<typeof linkTo>): RedirectResponse {
  return { goTo: linkTo(...page) }
}

export function linkToPage(path: string, election: string, text: HtmlPart): Html {
  return link(linkTo(path, election), text)
}

/** Draws a link to an election's page on a line of its own. */
export function linkLine(path: string, election: string, text: HtmlPart): Html {
  return paragraph(linkToPage(path, election, text))
}

/** Like {@link linkLine}, but the link looks like a button. */
export function buttonLine(path: string, election: string, text: HtmlPart, kind?: 'secondary'): Html {
  return paragraph(linkButton(linkTo(path, election), text, kind))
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

/** Returns a screen that has only one paragraph, such as the reason why the page has nothing to offer. */
export function messageScreen(head: string | Omit<DeskScreen, 'body'>, text: HtmlPart): DeskScreen {
  return { ...(typeof head === 'string' ? { title: head } : head), body: paragraph(text) }
}

/** Puts content above the body of a screen. */
export function withContentAbove(screen: DeskScreen, content: PageContent): DeskScreen {
  return { ...screen, body: [content, screen.body] }
}

/** Draws a paragraph for each line, whose names `isolated` has marked. */
export function isolatedParagraphs(lines: readonly string[]): readonly Html[] {
  return paragraphs(lines.map(lineHtml))
}

/** Draws the line in which the script says whether it has saved the form around it. */
export function drawSavingStatus({ saved, unsaved }: Texts): Html {
  return paragraph('', { role: 'status', id: 'saving', 'data-saved': saved, 'data-unsaved': unsaved })
}
