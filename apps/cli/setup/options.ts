/** The options of `psephos setup`, and the answers that it keeps in the home for its next run. */
import * as z from 'zod'
import { jsonFileText } from '../../../core/base/text.ts'
import { unicodeJson } from '../../../core/base/unicode.ts'
import { pathExists } from '../../../node/home/home.ts'
import { setupChoicesPath } from '../../../node/home/service.ts'
import { OfficeError } from '../../office/base/error.ts'
import { readInput, replaceFile } from '../../office/base/files/read-write.ts'
import type { PromptOptions } from '../context.ts'
import { SETUP_BYTES_MAX } from '../limits.ts'

export type SetupMode = 'found' | 'join' | 'alone' | 'copy'
export type ServiceKind = 'systemd' | 'background' | 'kubernetes' | 'none'
export type PassphraseStore = 'tpm' | 'plain' | 'command'
export type TlsMode = 'acme' | 'own' | 'proxy' | 'sentry' | 'none'

export interface SetupOptions extends PromptOptions {
  readonly home?: string
  readonly name?: string
  readonly domain?: string
  readonly port?: number
  readonly httpListen?: string
  readonly service?: ServiceKind
  readonly httpTokenFile?: string
  readonly passphraseStore?: Exclude<PassphraseStore, 'command'>
  readonly passphraseCommand?: string
  readonly dryRun?: boolean
  readonly backup?: string
  readonly liveCopy?: string
  readonly network?: string
  readonly notice?: number
  readonly card?: readonly string[]
  readonly invitation?: string
  readonly id?: string
  readonly tls?: TlsMode
  readonly agreeTerms?: boolean
  readonly email?: string
  readonly acmeDirectory?: string
  readonly acmeTrust?: string
  readonly certificate?: string
  readonly certificateKey?: string
  readonly pagesListen?: string
  readonly telephone?: string
}

const CHOICES = z.strictObject({
  service: z.enum(['systemd', 'background', 'kubernetes', 'none']),
  way: z.enum(['found', 'join', 'alone', 'copy']).optional(),
  network: z.string().optional(),
  notice: z.int().optional(),
  /** The folder of the daily backup, or `none`. Absent until the operator has chosen. */
  backup: z.string().optional(),
  /** For a node without pages: the web address of its sentry, or of the copy's own host. */
  address: z.url().optional(),
  /** Keeps a restored home from storing in plain text what a command gave before. */
  hasPassphraseCommand: z.literal(true).optional(),
})

/** The answers that are not settings of the node. */
export type SetupChoices = Readonly<z.infer<typeof CHOICES>>

/** Returns undefined for a home that setup has not seen, such as a restored one. */
export async function loadChoices(home: string): Promise<SetupChoices | undefined> {
  const path = setupChoicesPath(home)
  if (!(await pathExists(path))) return undefined
  const parsed = CHOICES.safeParse(unicodeJson(await readInput(path, SETUP_BYTES_MAX)))
  if (parsed.success) return parsed.data
  throw new OfficeError('settings-invalid', `${path} is damaged; delete it, and psephos setup asks again`)
}

/** Returns the web address of the sentry that serves this validator's pages, if it has one. */
export async function loadSentryAddress(home: string): Promise<string | undefined> {
  const choices = await loadChoices(home)
  return choices?.way === 'copy' ? undefined : choices?.address
}

export function saveChoices(home: string, choices: SetupChoices): Promise<void> {
  return replaceFile(setupChoicesPath(home), jsonFileText(choices))
}
