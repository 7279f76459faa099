/**
 * Words acts in any language. An act carries a *phrase*: the key of a message in `acts.json`, with the values
 * for that message. Its `text` is that phrase in English.
 */
import type { Cause } from '../../core/ledger/reasons.ts'
import type { ElectionDraft } from '../../core/ledger/types.ts'
import type { StoredCause } from '../causes/stored-cause.ts'
import { type CauseLocale, causeText, storedCauseText } from '../causes/text.ts'
import { actText, type MeantAct } from '../changes/lines.ts'
import { type ChangeLocale, ENGLISH_CHANGES } from '../changes/texts.ts'
import { TEXTS, type Texts } from '../compiled/acts.ts'
import { TEXTS as CAUSES } from '../compiled/causes.ts'

export interface ActLocale extends ChangeLocale, CauseLocale {
  readonly acts: Texts
}

type Messages = Texts['phrases']

export interface ActPhrase {
  readonly key: keyof Messages
  readonly values: Readonly<Record<string, PhraseValue | number | boolean>>
}

/** A value that becomes text. A string is a name, and is never translated. */
export type PhraseValue =
  | string
  | ActPhrase
  | Cause
  | StoredCause
  | { readonly statedReason: string }
  | { readonly change: MeantAct; readonly questions: ElectionDraft['questions'] }
  | { readonly items: readonly PhraseValue[]; readonly joinedBy: 'and' | 'before' }

type ValuesOf<Message> = Message extends (values: infer V) => string
  ? [values: { readonly [K in keyof V]: string extends V[K] ? PhraseValue | number : V[K] }]
  : []

export interface PhraseWithText {
  /** The phrase in English, with times in UTC. */
  readonly text: string
  /** Continues a sentence that begins with the author's name. Without an author, it is a whole sentence. */
  readonly phrase: ActPhrase
}

export function phrase<K extends keyof Messages>(key: K, ...values: ValuesOf<Messages[K]>): ActPhrase {
  return { key, values: (values as readonly ActPhrase['values'][])[0] ?? {} }
}

export function withPhraseText(phrase: ActPhrase): PhraseWithText {
  const english = { ...ENGLISH_CHANGES, timeZone: 'UTC', acts: TEXTS, causes: CAUSES }
  return { text: phraseText(phrase, english), phrase }
}

/** Describes an act without its author. English screens show exactly the text that commands print. */
export function actSentence({ text, phrase }: PhraseWithText, locale: ActLocale): string {
  return locale.acts.tag === 'en' ? text : phraseText(phrase, locale)
}

function phraseText(value: PhraseValue, locale: ActLocale): string {
  const { phrases } = locale.acts
  if (typeof value === 'string') return locale.name(value)
  if ('code' in value) return causeText(value, locale)
  if ('sentence' in value) return storedCauseText(value, locale)
  if ('change' in value) return actText(value.change, value, locale)
  if ('statedReason' in value) return locale.changes.reason({ reason: locale.name(value.statedReason) })
  if ('items' in value) {
    const [head = '', ...rest] = value.items.map((item) => phraseText(item, locale))
    return rest.reduce((first, second) => phrases[value.joinedBy]({ first, second }), head)
  }

  const message = phrases[value.key]
  if (typeof message === 'string') return message
  const values = Object.entries(value.values).map(([name, part]) => [
    name,
    typeof part === 'number' || typeof part === 'boolean' ? part : phraseText(part, locale),
  ])
  return message(Object.fromEntries(values))
}

/** Names the attempt of a key ceremony, unless it is the first. */
export function inAttempt(act: ActPhrase, attempt: number): ActPhrase {
  return attempt === 1 ? act : phrase('inAttempt', { act, attempt })
}

/** Counts the entries of a roll. With spare codes, not every entry is a voter. */
export function entriesPhrase(count: number, hasSpares = false): ActPhrase {
  return hasSpares ? phrase('codes', { codes: count }) : phrase('voters', { voters: count })
}
