/** A clerk who knows no page: it fills in a form by the names of its fields, and presses the main button. */
import type { DeskBrowser, DeskReply } from './desk.ts'
import { visibleHtml } from './page-rules.ts'

/** A link or a button that a page shows. */
export interface Offer {
  readonly label: string
  /** The address of a link, or that of a button's form with `#` and the button's action. */
  readonly target: string
  readonly isMain: boolean
  readonly form?: string
}

/** Returns what the clerk types into an empty field, or ticks; undefined to leave it. */
export type Answers = (field: string, tag: string, path: string) => Promise<string | Uint8Array | undefined>

const unescaped = (text: string): string =>
  text.replace(/&(?:#(\d+)|(\w+));/g, (_, code, name: string) =>
    code ? String.fromCodePoint(Number(code)) : { amp: '&', lt: '<', gt: '>', quot: '"' }[name]!,
  )

const attribute = (tag: string, name: string): string =>
  unescaped(new RegExp(`\\s${name}="([^"]*)"`).exec(tag)?.[1] ?? '')

export const wordsIn = (html: string): string => unescaped(html.replace(/(?:<[^>]*>|\s)+/g, ' ').trim())

/** Lists the links and buttons in a part of a page, whose whole text is `page`. */
export function offersIn(part: string, page = part): readonly Offer[] {
  return [...part.matchAll(/<(a|button) ([^>]*)>(.*?)<\/\1>/gs)].flatMap(
    ({ 0: all, 1: kind, 3: text, index }) => {
      const [tag, label] = [all.slice(0, all.indexOf('>')), wordsIn(text!)]
      const style = attribute(tag, 'class')
      if (kind === 'a') return { label, target: attribute(tag, 'href'), isMain: style === 'button' }
      if (attribute(tag, 'type') !== 'submit') return []

      // A form also sends its folded fields.
      const tags = [
        ...part.slice(part.lastIndexOf('<form ', index), index).match(/<(?:form|input) [^>]*>/g)!,
        all,
      ]
      const form = page.match(/<form .*?<\/form>/gs)!.find((one) => tags.every((tag) => one.includes(tag)))!
      return {
        label,
        target: `${attribute(form, 'action')}#${attribute(tag, 'value')}`,
        isMain: style === '',
        form,
      }
    },
  )
}

/** The list of due tasks, on the page of an election or as "Next" on another page. */
export const DUE = /<ul[^>]* id="due".*?<\/ul>/s

/** Lists what a page itself offers without a click on a fold. */
export function ownOffers({ text }: DeskReply): readonly Offer[] {
  return offersIn(visibleHtml(text).replace(DUE, ''), text)
}

/** Follows a link, or sends a form with the values that it shows and the clerk's answers. `typed` replaces both. */
export async function press(
  browser: DeskBrowser,
  { target, form }: Offer,
  answer: Answers,
  typed: Readonly<Record<string, string>> = {},
): Promise<DeskReply> {
  const [path = '', ...rest] = target.split('#')
  if (form === undefined) return browser.open(path)

  const fields: Record<string, string | Uint8Array> = rest.at(-1) ? { does: rest.at(-1)! } : {}
  const visible = visibleHtml(`<main>${form}</main>`)
  for (const [tag] of form.matchAll(/<input [^>]*>|<(select|textarea) .*?<\/\1>/gs)) {
    const name = attribute(tag, 'name')
    const isBox = /type="(?:radio|checkbox)"/.test(tag)
    let value: string | Uint8Array | undefined = attribute(tag, 'value')
    if (tag.startsWith('<select')) value = attribute(/<option[^>]* selected/.exec(tag)?.[0] ?? tag, 'value')
    if (tag.startsWith('<textarea')) value = unescaped(/>(.*)</s.exec(tag)![1]!)
    if (isBox && !/ checked\b/.test(tag)) value = undefined
    if (!value && !(name in fields) && !tag.includes('"hidden"') && visible.includes(`name="${name}"`))
      value = (await answer(name, tag, path)) ?? value
    value = typed[name] ?? value
    if (value !== undefined && name !== '') fields[name] = value
  }
  return browser.post(path, fields)
}
