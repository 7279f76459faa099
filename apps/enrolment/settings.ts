/**
 * Reads the settings of an enrolment server from the file `enrolment.yaml`. docs/log-in.md explains the
 * settings to registrars.
 */
import { dirname, resolve } from 'node:path'
import type { Document } from 'yaml'
import * as z from 'zod'
import { isUuid } from '../../core/election/index.ts'
import { webAddress } from '../../network/index.ts'
import { parseYaml } from '../../node/home/yaml-file.ts'
import { LOG_FORMATS } from '../../node/log.ts'
import { pagesFaults, parseHttpListen } from '../../node/web/index.ts'
import { OfficeError } from '../office/error.ts'
import { readText } from '../office/files.ts'
import { isThisMachine } from '../office/mail/server.ts'
import { readTime } from '../office/reading/times.ts'
import { SETTINGS_BYTES_MAX } from './limits.ts'
import { AUTHENTICATIONS } from './log-in/authentication.ts'
import {
  defaultsOf,
  KINDS,
  OMISSIONS,
  ONLY_SESSIONS,
  type RequestSettings,
  SESSIONS_RISK,
} from './log-in/kinds.ts'
import { MAIL } from './serving/mail-settings.ts'

const TEXT = z.string().trim().min(1).max(300)
const ADDRESS = TEXT.refine(
  (text) => webAddress(text) !== undefined && !/[?#@]/.test(text),
  'expected a web address like https://enrol.town.example/',
)
const ISSUER = ADDRESS.refine(
  (text) => /^https:/i.test(text) || (URL.canParse(text) && isThisMachine(new URL(text).hostname)),
  'must begin with https, so that nobody can pretend to be the provider',
)

const SETTINGS = z.strictObject({
  /** The id (UUID) of the election. */
  election: TEXT.refine(
    isUuid,
    "expected the id (UUID) of an election, as 'psephos election draft' prints it",
  ),
  genesis: TEXT,
  peers: z.array(TEXT).max(64).exactOptional(),
  opens: TEXT,
  closes: TEXT,
  timeZone: TEXT.exactOptional(),
  /** Where to listen, as HOST:PORT. */
  listen: TEXT.refine(
    (text) => parseHttpListen(text) !== undefined,
    'expected HOST:PORT, like 127.0.0.1:9800',
  ),
  /** Where to serve the metrics, as HOST:PORT. Only programs on this machine can read them. */
  metrics: TEXT.refine(
    (text) => parseHttpListen(text)?.isLoopback === true,
    'expected a port of this machine, like 127.0.0.1:9810',
  ).exactOptional(),
  /** The address that voters use. */
  address: ADDRESS,
  certificate: TEXT.exactOptional(),
  certificateKey: TEXT.exactOptional(),
  /** The file with the key of the enrolment server. */
  key: TEXT,
  /** The directory with the entries. */
  data: TEXT,
  /** The contact details of the office that helps voters. */
  contact: TEXT.exactOptional(),
  /** The voters' pages to which the browser may be sent back after a log-in. */
  pages: z.array(ADDRESS).max(64).default([]),
  provider: z.strictObject({
    kind: z.enum(KINDS).exactOptional(),
    issuer: ISSUER,
    name: TEXT,
    clientId: TEXT,
    secretFile: TEXT.exactOptional(),
    authentication: z.enum(AUTHENTICATIONS).exactOptional(),
    keyId: TEXT.exactOptional(),
    omit: z.array(z.enum(OMISSIONS)).max(OMISSIONS.length).exactOptional(),
    prompt: TEXT.exactOptional(),
    scopes: z.array(TEXT).max(32).exactOptional(),
    acr: z.array(TEXT).max(16).exactOptional(),
    signedUserinfo: z.boolean().exactOptional(),
    /** Whether tokens count without a new log-in. No `kind` sets this, because it weakens the proof. */
    acceptsSessions: z.boolean().exactOptional(),
    /**
     * Whether the identity provider assigns e-mail addresses itself. If so, an e-mail address is accepted even
     * without the `email_verified` claim.
     */
    assignsAddresses: z.boolean().exactOptional(),
    /** Whether users cannot change their own names, at a provider that lets them by default. */
    assignsNames: z.boolean().exactOptional(),
  }),
  /** The enrolment servers of the other registrars. */
  desks: z
    .array(z.strictObject({ address: ADDRESS, clientId: TEXT }))
    .max(64)
    .default([]),
  voters: z.strictObject({
    file: TEXT,
    mapping: TEXT.exactOptional().describe(
      'The file that says what the columns mean, as `--save-mapping` writes it.',
    ),
    nameColumn: TEXT.exactOptional(),
    weightColumn: TEXT.exactOptional(),
    sheet: TEXT.exactOptional(),
    hiddenRows: z.enum(['keep', 'skip']).exactOptional(),
    encoding: TEXT.exactOptional(),
  }),
  person: z
    .record(TEXT, TEXT)
    .refine(
      (rule) => Object.keys(rule).length > 0,
      'name at least one claim and its column, like email: email',
    ),
  /** How people learn that somebody has enrolled in their name: by the registrar's letter, or by e-mail. */
  confirmation: z.union([z.literal('post'), MAIL]),
  logFormat: z.enum(LOG_FORMATS).default('auto'),
})

type Written = Readonly<z.infer<typeof SETTINGS>>

/** The settings of an enrolment server. Paths are absolute, and times are in milliseconds since 1970. */
export interface EnrolmentSettings extends Omit<Written, 'opens' | 'closes' | 'timeZone' | 'provider'> {
  readonly opensAt: number
  readonly closesAt: number
  readonly provider: Omit<Written['provider'], keyof RequestSettings> & RequestSettings
}

/** Reads a settings file. An error names the line or the setting that is wrong. */
export async function readSettings(path: string): Promise<EnrolmentSettings> {
  return parseSettings(await readText(path, SETTINGS_BYTES_MAX), path)
}

/** Parses the text of a settings file. Relative paths are resolved against the file's directory. */
export function parseSettings(text: string, path: string): EnrolmentSettings {
  const wrong = (reason: string, line?: number): OfficeError => {
    const atLine = line === undefined ? '' : `:${line}`
    return new OfficeError('settings-invalid', `${path}${atLine}: ${reason}`)
  }
  if (text.length > SETTINGS_BYTES_MAX)
    throw wrong(`the file has ${text.length} characters, at most ${SETTINGS_BYTES_MAX}`)
  const { document, fault } = parseYaml(text)
  if (fault !== undefined) throw wrong(fault.reason, fault.line)
  const written = yamlValue(document, () => wrong('it has an alias (*name): repeat the value'))
  const parsed = SETTINGS.safeParse(written)
  if (!parsed.success) throw wrong(parsed.error.issues.map((issue) => faultText(issue, written)).join('; '))
  const { opens, closes, timeZone, ...settings } = parsed.data
  const timeOf = (name: string, value: string): number => {
    // Refuse a relative time such as "+10m", because it would mean a different time after each restart.
    if (value.startsWith('+')) throw wrong(`${name}: expected a date and a time, not "${value}"`)
    const time = readTime(value, Date.now(), timeZone)
    if (time.ok) return time.value
    throw wrong(`${name}: ${time.error.detail}`)
  }
  const [opensAt, closesAt] = [timeOf('opens', opens), timeOf('closes', closes)]
  if (closesAt <= opensAt) throw wrong('closes: must be later than opens')
  const provider = { ...defaultsOf(settings.provider.kind), ...settings.provider }
  const { kind, secretFile, authentication, omit, acceptsSessions } = provider
  if (kind !== undefined && kind in ONLY_SESSIONS && acceptsSessions !== true)
    throw wrong(
      `provider.kind: ${ONLY_SESSIONS[kind]}, so ${SESSIONS_RISK}. ` +
        'If all registrars accept that, set provider.acceptsSessions: true; otherwise use letters',
    )
  if (secretFile === undefined && (authentication !== undefined || omit?.includes('pkce')))
    throw wrong('provider.secretFile: is missing, but this kind, authentication or omit needs it')
  const { listen, address, certificate, certificateKey: key } = settings
  for (const [place, reason] of pagesFaults({ listen, address, certificate, key })) {
    const setting = place[0] === 'key' ? 'certificateKey' : place.join('.')
    throw wrong(`${setting}: ${reason}`)
  }
  return placed({ ...settings, provider, opensAt, closesAt }, dirname(resolve(path)))
}

function yamlValue(document: Document, refused: () => OfficeError): unknown {
  try {
    return document.toJS({ maxAliasCount: 0 })
  } catch {
    throw refused()
  }
}

function faultText(issue: z.core.$ZodIssue, written: unknown): string {
  const place = issue.path.join('.')
  if (issue.code === 'unrecognized_keys')
    return issue.keys.map((key) => `${[...issue.path, key].join('.')}: there is no such setting`).join('; ')
  if (issue.code === 'invalid_union' && place === 'confirmation') {
    const faults = issue.errors
      .at(-1)!
      .map((one) => faultText({ ...one, path: [place, ...one.path] }, written))
    return [`${place}: expected post, or the settings of a mail server`, ...faults].join('; ')
  }
  const value = issue.path.reduce(
    (at: unknown, step) => (at as Readonly<Record<PropertyKey, unknown>> | undefined)?.[step],
    written,
  )
  const isMissing = issue.code === 'invalid_type' && value === undefined
  const reason = isMissing ? 'is missing' : issue.message.replace(/^Invalid \w+: /, '')
  return `${place}: ${reason}`
}

function placed(settings: EnrolmentSettings, directory: string): EnrolmentSettings {
  const at = (file: string): string => resolve(directory, file)
  const { certificate, certificateKey, provider, voters, confirmation } = settings
  return {
    ...settings,
    genesis: at(settings.genesis),
    key: at(settings.key),
    data: at(settings.data),
    ...(certificate !== undefined && { certificate: at(certificate) }),
    ...(certificateKey !== undefined && { certificateKey: at(certificateKey) }),
    provider: { ...provider, ...(provider.secretFile && { secretFile: at(provider.secretFile) }) },
    voters: {
      ...voters,
      file: at(voters.file),
      ...(voters.mapping !== undefined && { mapping: at(voters.mapping) }),
    },
    confirmation:
      confirmation === 'post' || confirmation.passwordFile === undefined
        ? confirmation
        : { ...confirmation, passwordFile: at(confirmation.passwordFile) },
  }
}
