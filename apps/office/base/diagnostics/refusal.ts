/** Errors as data: a code, a message with its values, and a remedy. */
import type { CodedError } from '../../../../core/base/index.ts'
import { OfficeError } from '../error.ts'
import { type TranslatableMessage, textOf } from './message.ts'

/** A way on. The office names no command, option or button, so each front end has a table that words these. */
export type Remedy =
  | 'accept-disclosure'
  | 'join-disclosure'
  | 'give-reason'
  | 'change-plans'
  // Settings, networks and files
  | 'correct-setting'
  | 'omit-setting'
  | 'name-network'
  | 'give-peer'
  | 'upgrade-network'
  | 'name-successor'
  | 'show-election'
  | 'save-election-json'
  | 'use-meeting'
  | 'show-turnout'
  | 'repeat-draft'
  | 'save-unencrypted'
  // Lists
  | 'choose-encoding'
  | 'choose-sheet'
  | 'choose-separator'
  | 'confirm-commas'
  | 'choose-hidden-rows'
  | 'choose-heading'
  | 'confirm-heading'
  | 'choose-column'
  | 'choose-columns'
  | 'choose-weights'
  | 'choose-decimal-sign'
  | 'skip-rows'
  | 'skip-or-add-names'
  | 'skip-or-drop-weights'
  | 'skip-rows-again'
  | 'keep-or-skip-row'
  | 'tell-apart'
  | 'choose-rows'
  | 'check-values'
  | 'select-values'
  | 'select-rows'
  | 'confirm-selection'
  // Codes and registers
  | 'rescale-roll'
  | 'fewer-spares'
  | 'make-codes-again'
  | 'give-printers-key'
  | 'give-registers'
  | 'add-register'
  | 'give-other-register'
  | 'draft-copy'
  | 'draft-with-voters'
  | 'write-exchanged-roll'
  | 'despite-exchange'
  | 'without-abandoned'
  | 'copy-or-go-on'
  | 'forget-register'
  | 'forget-codes-only'
  | 'without-correction'
  | 'prepare-meeting'
  // Documents
  | 'write-spare-letters'
  | 'translate-template'
  | 'give-telephone'
  | 'give-where'
  | 'give-page'
  | 'omit-sender'
  | 'omit-field'
  | 'check-draft'
  | 'give-result-file'
  | 'save-csv'
  | 'save-blt'
  | 'choose-question'
  | 'write-report'
  | 'await-declaration'
  | 'verify-board'
  | 'save-evidence'
  | 'mail-again'
  // Paper
  | 'despite-register'
  | 'give-register'
  | 'give-own-list'
  | 'name-station'
  | 'identify-voters'
  | 'confirm-column'
  | 'add-rankings'
  | 'change-rankings'
  | 'remove-voter'
  | 'unstrike'
  | 'strike-by-name'
  // Requests
  | 'vote-anew'
  | 'seat-as-administrator'
  | 'list-requests'
  | 'give-group'
  | 'sign-by-voter'
  | 'sign-unstrike'
  | 'sign-opening'
  | 'sign-request'
  | 'cancel-instead'
  | 'release-instead'
  | 'choose-candidate'
  | 'choose-papers'
  | 'choose-holder'
  | 'accept-difference'
  | 'give-lot'
  // Drafts and rolls
  | 'compare-people'
  | 'compare-exchanges'
  | 'compare-groups'
  | 'strike-with-list'
  | 'test-page'
  | 'add-voters'
  | 'add-lists'
  | 'compare-original'
  | 'omit-register'
  | 'omit-old-register'
  | 'publish-roll'
  | 'make-own-codes'
  | 'send-return-key'
  | 'send-key-early'
  | 'show-meeting'
  | 'meeting-fields'
  | 'new-uuid'
  | 'new-nonce'

/** The desk shows `words` in the clerk's language. A refusal that no clerk meets there can have an English string. */
export class Refusal extends OfficeError {
  readonly words: TranslatableMessage | undefined
  override readonly values: OfficeError['values']
  override readonly remedy: Remedy | undefined

  /** `values` are those that the remedy needs besides the message's. */
  constructor(
    code: OfficeError['code'],
    message: TranslatableMessage | string,
    remedy?: Remedy,
    values?: object,
  ) {
    super(code, typeof message === 'string' ? message : textOf(message))
    this.words = typeof message === 'string' ? undefined : message
    this.values = { ...this.words?.values, ...values }
    this.remedy = remedy
  }
}

export type RefusalWords = [
  message: TranslatableMessage | string,
  remedy?: Remedy | undefined,
  values?: object | undefined,
]

/** A refusal as the error of a result. `orFail` keeps its message, values and remedy. */
export type RefusalData<C extends string> = CodedError<C> &
  Partial<Pick<Refusal, 'words' | 'values' | 'remedy'>>

/** Returns what a reader returns in place of throwing a {@link Refusal}. */
export function refusal<C extends string>(
  code: C,
  ...[message, remedy, values]: RefusalWords
): { readonly ok: false; readonly error: RefusalData<C> } {
  const words = typeof message === 'string' ? undefined : message
  const detail = words ? textOf(words) : String(message)
  return { ok: false, error: { code, detail, words, values: { ...words?.values, ...values }, remedy } }
}

/** Refuses the value of a setting, such as `timeZone`. */
export function wrongSetting(setting: string, message: string): Refusal {
  return new Refusal('usage', message, 'correct-setting', { setting })
}
