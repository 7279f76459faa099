/** The parts that the pages of several folders draw alike. */

import type { Texts } from '../../locales/compiled/desk.ts'
import { say } from '../../office/base/diagnostics/message.ts'
import type { Html, HtmlPart } from '../../office/base/format/html.ts'
import { details, link, linkButton, list, type PageContent, paragraph } from './frame/components.ts'
import { type FormField, field, readyText } from './frame/fields.ts'
import { translate } from './frame/message.ts'
import { type FieldErrors, linkTo } from './page.ts'

/** Draws a link on a line of its own. */
export function linkParagraph(...parts: Parameters<typeof link>): Html {
  return paragraph(link(...parts))
}

/** Like {@link linkParagraph}, but the link looks like a button. */
export function buttonParagraph(...parts: Parameters<typeof linkButton>): Html {
  return paragraph(linkButton(...parts))
}

/** Draws a list, unless it is empty. */
export function listIfAny(items: readonly PageContent[], kind?: Parameters<typeof list>[1]): Html | false {
  return items.length > 0 && list(items, kind)
}

/** Draws a list below its introduction, or nothing if the list is empty. */
export function listBelow(
  introduction: PageContent,
  items: readonly PageContent[],
  kind?: Parameters<typeof list>[1],
): PageContent {
  return items.length > 0 && [introduction, list(items, kind)]
}

/** Draws the warning that an act cannot be undone. */
export function drawFinality({ tag }: Texts): Html {
  return paragraph(translate(say.signing.final, tag), { class: 'effect' })
}

/** Draws the field `name`. The text of that name is its label, and `NAMEHint` is its hint, if any. */
export function namedField<Name extends string>(
  words: Readonly<Record<NoInfer<Name>, string> & Partial<Record<`${NoInfer<Name>}Hint`, string>>>,
  name: Name,
  value: string,
  errors: FieldErrors,
  kind?: Pick<FormField, 'type' | 'lines' | 'more'>,
): Html {
  const { [name]: label, [`${name}Hint`]: hint } = words as Readonly<Record<string, string>>
  return field({ name, label: label!, hint: hint!, value, ...kind }, errors)
}

/** Folds away a prepared text that the clerk can send to others. */
export function foldedText(texts: Texts, id: string, label: string, text: string): Html {
  return details(label, readyText(texts, id, label, text))
}

/** Draws a secondary button that leads to the address that {@link linkTo} gives. */
export function sideButton(path: string, query: Parameters<typeof linkTo>[1], text: HtmlPart): Html {
  return linkButton(linkTo(path, query), text, 'secondary')
}
