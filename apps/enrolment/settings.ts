/**
 * Reads the settings of an enrolment server from the file `enrolment.yaml`. docs/guides/log-in.md explains
 * the settings to registrars.
 */
import { dirname, resolve } from 'node:path'
import * as z from 'zod'
import { hasFields } from '../../core/base/collections.ts'
import { isUuid } from '../../core/election/setup/election.ts'
import { normaliseWebAddress } from '../../network/http/requests.ts'
import { findPagesSettingErrors } from '../../node/home/pages-settings.ts'
import { parseYaml } from '../../node/home/yaml-file.ts'
import { parseListenAddress } from '../../node/system/listen-address.ts'
import { LOG_FORMATS } from '../../node/system/log/levels.ts'
import { OfficeError } from '../office/base/error.ts'
import { readUnicode } from '../office/base/files/decode-text.ts'
import { readBytesAs } from '../office/base/files/read-write.ts'
import { oneLine } from '../office/base/format/text.ts'
import { readTime } from '../office/importing/tables/times.ts'
import { isThisMachine } from '../office/mail/grants.ts'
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
  (text) => normaliseWebAddress(text) !== undefined && !/[?#@]/.test(text),
  'expected a web address like https://enrol.town.example/',
)
const ISSUER = ADDRESS.refine(
  (text) => /^https:/i.test(text) || (URL.canParse(text) && isThisMachine(new URL(text).hostname)),
  'must begin with https, so that nobody can pretend to be the provider',
)

const optionalText = (description: string) => TEXT.exactOptional().describe(description)
const flag = (description: string) => z.boolean().exactOptional().describe(description)

/** The schema of the file, with the description of each setting. */
export const ENROLMENT_SETTINGS = z.strictObject({
  election: TEXT.refine(
    isUuid,
    "expected the id (UUID) of an election, as 'psephos election draft' prints it",
  ).describe('The uuid of the election, or the id of several ballot papers.'),
  genesis: TEXT.describe('The genesis file of the network.'),
  peers: z
    .array(TEXT)
    .max(64)
    .exactOptional()
    .describe('Web addresses or multiaddrs of nodes to ask, instead of those of the genesis file.'),
  opens: TEXT.describe('When enrolment begins, such as 2027-04-01 08:00.'),
  closes: TEXT.describe('When enrolment ends.'),
  timeZone: optionalText('The zone of these times, such as Europe/Athens.'),
  listen: TEXT.refine(
    (text) => parseListenAddress(text) !== undefined,
    'expected HOST:PORT, like 127.0.0.1:9800',
  ).describe('Where the server listens, as HOST:PORT.'),
  metrics: TEXT.refine(
    (text) => parseListenAddress(text)?.isLoopback === true,
    'expected a port of this machine, like 127.0.0.1:9810',
  )
    .exactOptional()
    .describe('Where the server serves its metrics, as HOST:PORT on loopback.'),
  address: ADDRESS.describe('The address that voters use.'),
  certificate: optionalText('A file with the certificate. Without it, a proxy must provide TLS.'),
  certificateKey: optionalText('A file with the private key of the certificate.'),
  key: TEXT.describe('The file that `psephos enrolment key` wrote.'),
  data: TEXT.describe('The directory for the entries.'),
  contact: optionalText('How voters reach the office that helps them.'),
  pages: z.array(ADDRESS).max(64).default([]).describe("The voters' pages to which a log-in may return."),
  provider: z
    .strictObject({
      kind: z.enum(KINDS).exactOptional().describe('Sets the defaults that this kind of provider needs.'),
      issuer: ISSUER.describe('The address by which the provider names itself in its tokens.'),
      name: TEXT.describe('The name of the log-in that voters see.'),
      clientId: TEXT.describe("This server's client id at the provider."),
      secretFile: optionalText(
        'A file with the client secret. For `private_key_jwt`, it has a private key in PEM, RSA or P-256.',
      ),
      authentication: z
        .enum(AUTHENTICATIONS)
        .exactOptional()
        .describe('How the server proves its identity. Without it, by `client_secret_basic` if offered.'),
      keyId: optionalText("The provider's name (`kid`) for the private key."),
      omit: z
        .array(z.enum(OMISSIONS))
        .max(OMISSIONS.length)
        .exactOptional()
        .describe(
          'Parameters to leave out. Without `max_age`, the server asks for a new log-in with ' +
            '`prompt=login`. Omit `pkce` only if the provider refuses it: a thief of an unused code ' +
            "and its nonce can then read the person's claims.",
        ),
      prompt: optionalText('Another value for the parameter `prompt`.'),
      scopes: z
        .array(TEXT)
        .max(32)
        .exactOptional()
        .describe('The scopes to ask for. Without it or a `kind`: openid, profile and email.'),
      acr: z.array(TEXT).max(16).exactOptional().describe('The ways of logging in that are strong enough.'),
      signedUserinfo: flag(
        "Takes the claims from the provider's userinfo address, and keeps the answer as evidence. " +
          'It must be signed, with `iss`, `aud`, `sub` and `iat`. Set it at all servers.',
      ),
      acceptsSessions: flag(
        'Accepts tokens without a new log-in. No `kind` sets this, because it weakens the proof.',
      ),
      assignsAddresses: flag(
        'The provider assigns e-mail addresses itself, so they count without `email_verified`.',
      ),
      assignsNames: flag('Users cannot change their own names, at a provider that lets them by default.'),
    })
    .describe('The identity provider at which voters log in.'),
  desks: z
    .array(
      z.strictObject({
        address: ADDRESS.describe('The address of that server.'),
        clientId: TEXT.describe('Its client id at the provider.'),
      }),
    )
    .max(64)
    .default([])
    .describe(
      'All other servers. A log-in at one counts at each, so all servers need the same dates, ' +
        'provider, `person` and client ids.',
    ),
  voters: z
    .strictObject({
      file: TEXT.describe('The file with the list.'),
      mapping: optionalText('The file that says what the columns mean, as `--save-mapping` writes it.'),
      nameColumn: optionalText('The column with the names.'),
      weightColumn: optionalText('The column with the numbers of votes.'),
      sheet: optionalText('The sheet of a workbook.'),
      hiddenRows: z
        .enum(['keep', 'skip'])
        .exactOptional()
        .describe('What happens to the rows that a filter hides in a workbook.'),
      encoding: optionalText('The encoding of a text file, such as windows-1252.'),
    })
    .describe('The list of the people who may enrol.'),
  person: z
    .record(TEXT, TEXT)
    .refine((rule) => hasFields(rule), 'name at least one claim and its column, like email: email')
    .describe('The claims that identify a person, each with its column, such as `{ email: email }`.'),
  confirmation: z
    .union([z.literal('post'), MAIL])
    .describe('How people learn of an entry in their name: by your letter, or through a mail server.'),
  logFormat: z.enum(LOG_FORMATS).default('auto').describe('The format of the log, as for a node.'),
})

type Written = Readonly<z.infer<typeof ENROLMENT_SETTINGS>>

/** The settings of an enrolment server. Paths are absolute, and times are in milliseconds since 1970. */
export interface EnrolmentSettings extends Omit<Written, 'opens' | 'closes' | 'timeZone' | 'provider'> {
  readonly opensAt: number
  readonly closesAt: number
  readonly provider: Omit<Written['provider'], keyof RequestSettings> & RequestSettings
}

/** Reads a settings file. An error names the line or the setting that is wrong. */
export async function readSettings(path: string, warn?: (line: string) => void): Promise<EnrolmentSettings> {
  return parseSettings(await readBytesAs(path, SETTINGS_BYTES_MAX, readUnicode), path, warn)
}

/** Parses the text of a settings file. Relative paths are resolved against the file's directory. */
export function parseSettings(text: string, path: string, warn?: (line: string) => void): EnrolmentSettings {
  const invalidSetting = (reason: string, line?: number): OfficeError => {
    const atLine = line === undefined ? '' : `:${line}`
    return new OfficeError('settings-invalid', `${path}${atLine}: ${reason}`)
  }

  if (text.length > SETTINGS_BYTES_MAX)
    throw invalidSetting(`the file has ${text.length} characters, at most ${SETTINGS_BYTES_MAX}`)
  // An empty entry of `person` has no default. Leaving it out would weaken the check of identities.
  const read = parseYaml(text, { verbatim: 'person', isFreeText: (fields) => fields.at(-1) === 'name' })
  if (read.fault !== undefined) throw invalidSetting(read.fault.reason, read.fault.line)
  for (const { line, reason } of read.slips) warn?.(oneLine(`${path}:${line}: ${reason}`))

  const written: unknown = read.document.toJS()
  const parsed = ENROLMENT_SETTINGS.safeParse(written)
  if (!parsed.success)
    throw invalidSetting(parsed.error.issues.map((issue) => describeIssue(issue, written)).join('; '))

  const { opens, closes, timeZone, ...settings } = parsed.data
  const parseTime = (name: string, value: string): number => {
    // Refuse a relative time such as "+10m", because it would mean a different time after each restart.
    if (value.startsWith('+')) throw invalidSetting(`${name}: expected a date and a time, not "${value}"`)
    const time = readTime(value, Date.now(), timeZone)
    if (time.ok) return time.value
    throw invalidSetting(`${name}: ${time.error.detail}`)
  }

  const [opensAt, closesAt] = [parseTime('opens', opens), parseTime('closes', closes)]
  if (closesAt <= opensAt) throw invalidSetting('closes: must be later than opens')

  const provider = { ...defaultsOf(settings.provider.kind), ...settings.provider }
  const { kind, secretFile, authentication, omit, acceptsSessions } = provider
  if (kind !== undefined && kind in ONLY_SESSIONS && acceptsSessions !== true)
    throw invalidSetting(
      `provider.kind: ${ONLY_SESSIONS[kind]}, so ${SESSIONS_RISK}. ` +
        'If all registrars accept that, set provider.acceptsSessions: true; otherwise use letters',
    )
  if (secretFile === undefined && (authentication !== undefined || omit?.includes('pkce')))
    throw invalidSetting('provider.secretFile: is missing, but this kind, authentication or omit needs it')

  const { listen, address, certificate, certificateKey: key } = settings
  for (const [fieldPath, reason] of findPagesSettingErrors({ listen, address, certificate, key })) {
    const setting = fieldPath[0] === 'key' ? 'certificateKey' : fieldPath.join('.')
    throw invalidSetting(`${setting}: ${reason}`)
  }

  return resolvePaths({ ...settings, provider, opensAt, closesAt }, dirname(resolve(path)))
}

function describeIssue(issue: z.core.$ZodIssue, written: unknown): string {
  const fieldPath = issue.path.join('.')
  if (issue.code === 'unrecognized_keys')
    return issue.keys.map((key) => `${[...issue.path, key].join('.')}: there is no such setting`).join('; ')
  if (issue.code === 'invalid_union' && fieldPath === 'confirmation') {
    const faults = issue.errors
      .at(-1)!
      .map((inner) => describeIssue({ ...inner, path: [fieldPath, ...inner.path] }, written))
    return [`${fieldPath}: expected post, or the settings of a mail server`, ...faults].join('; ')
  }

  const value = issue.path.reduce(
    (parent: unknown, step) => (parent as Readonly<Record<PropertyKey, unknown>> | undefined)?.[step],
    written,
  )
  const isMissing = issue.code === 'invalid_type' && value === undefined
  const reason = isMissing ? 'is missing' : issue.message.replace(/^Invalid \w+: /, '')
  return `${fieldPath}: ${reason}`
}

function resolvePaths(settings: EnrolmentSettings, directory: string): EnrolmentSettings {
  const withAbsolute = <T extends object>(section: T, ...names: readonly (keyof T)[]): T => {
    const paths = names.flatMap((name) =>
      section[name] ? [[name, resolve(directory, `${section[name]}`)]] : [],
    )
    return { ...section, ...Object.fromEntries(paths) }
  }
  const { provider, voters, confirmation } = settings
  return {
    ...withAbsolute(settings, 'genesis', 'key', 'data', 'certificate', 'certificateKey'),
    provider: withAbsolute(provider, 'secretFile'),
    voters: withAbsolute(voters, 'file', 'mapping'),
    confirmation: confirmation === 'post' ? confirmation : withAbsolute(confirmation, 'passwordFile'),
  }
}
