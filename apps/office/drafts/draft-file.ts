/**
 * Parses the draft file that `psephos election draft FILE` takes. The file is hand-written YAML or JSON, so
 * it uses names instead of public keys, and everyday formats for times. Every optional field has a default.
 * An unknown field causes an error that names it.
 */

import * as z from 'zod'
import { ok, type Refusal, type Result, refuse } from '../../../core/base/index.ts'
import type { Provisions, Series } from '../../../core/election/rules/index.ts'
import {
  type AccompaniedDraft,
  type ElectionDraft,
  type Genesis,
  NEWEST_VERSION,
  type Party,
  pollIdIn,
} from '../../../core/ledger/index.ts'
import type { DraftFiles } from '../appearance/load.ts'
import { splitAppearance } from '../appearance/written.ts'
import { isVacancy } from '../founding/vacancy.ts'
import { canShowTimesIn } from '../local-time.ts'
import { textOf } from '../message.ts'
import { readTime as readAnyTime } from '../reading/times.ts'
import { partyCalled, readTrustees } from './draft-trustees.ts'
import { PROVISION_FIELDS, writtenProvisions } from './provisions.ts'
import { returnCodesFault } from './return-codes.ts'
import { readRuled } from './rules.ts'
import { accompanied, TRANSLATIONS_FIELD } from './translations.ts'

const SHORT_CARD = { name: z.string(), publicKey: z.string() }
const TRUSTEES = z
  .array(
    z.union([z.string(), z.strictObject(SHORT_CARD), z.looseObject({ office: z.literal('validator') })], {
      error:
        'a trustee is a name that the network knows (psephos governance show), or a card {"name": ' +
        '"...", "publicKey": "..."}',
    }),
  )
  .optional()

const FILE = z.strictObject({
  uuid: z.string().optional(),
  name: z.string(),
  description: z.string().default(''),
  questions: z.array(z.unknown()),
  quorum: z.unknown().optional(),
  eligible: z.unknown().optional(),
  opensAt: z.string(),
  closesAt: z.string(),
  timeZone: z.string().optional(),
  ...PROVISION_FIELDS,
  corrects: z.string().optional(),
  registrars: z.array(z.string()).optional(),
  registrarThreshold: z.int().optional(),
  printer: z.string().optional(),
  trustees: TRUSTEES,
  trusteeThreshold: z.int().optional(),
  mandatoryTrustees: TRUSTEES,
  administrator: z.string().optional(),
  credentialAuthority: z.string().optional(),
  organiser: z.unknown().optional(),
  translations: TRANSLATIONS_FIELD,
  exchange: z.undefined({ error: 'only `psephos election draft` drafts exchanges' }).optional(),
})

/** The context that is needed to read a draft file. */
export interface DraftSurroundings {
  readonly genesis: Genesis
  /** The network's protocol version. The default is the newest one. */
  readonly version?: number
  /**
   * The current time in milliseconds since 1970. Relative times such as "+10m" count from it, and the
   * election must open after it.
   */
  readonly now: number
  /** Generates a uuid if the file does not specify one. */
  readonly newUuid: () => string
  /** The series to which the election belongs. */
  readonly series?: Series
  /** Provisions that are added to those of the file. */
  readonly provisions?: Provisions
  /** The logo, pictures and documents that the file names. */
  readonly files?: DraftFiles
}

/** Parses the JSON value of a draft file, and checks the draft against the ledger's limits. */
export function readDraft(
  json: unknown,
  {
    genesis,
    now,
    newUuid,
    version = NEWEST_VERSION,
    series,
    provisions: added,
    files: loaded,
  }: DraftSurroundings,
): Result<AccompaniedDraft, Refusal<'draft-invalid'>> {
  const parsed = FILE.safeParse(json)
  if (!parsed.success) return refuse('draft-invalid', issueOf(parsed.error))
  const file = parsed.data
  const split = splitAppearance(file, loaded)
  if (!split.ok) return split
  const ruled = readRuled({ ...file, questions: split.value.questions })
  if (!ruled.ok) return ruled
  const { questions, rules } = ruled.value
  if (rules !== undefined && pollIdIn(file.uuid ?? '') !== undefined)
    return refuse(
      'draft-invalid',
      '"uuid": only the electorates of a poll have this length; choose another one',
    )
  if (genesis.registrars.every(isVacancy))
    return refuse('draft-invalid', 'the network has no registrar yet; its validators must admit one first')
  const registrars = registrarsOf(file, genesis.registrars)
  if (!registrars.ok) return registrars
  const trustees = readTrustees(file, genesis)
  if (!trustees.ok) return trustees
  const opensAt = readTime('opensAt', file.opensAt, now, file.timeZone)
  if (!opensAt.ok) return opensAt
  const closesAt = readTime('closesAt', file.closesAt, now, file.timeZone)
  if (!closesAt.ok) return closesAt
  if (file.timeZone !== undefined && !canShowTimesIn(file.timeZone))
    return refuse('draft-invalid', '"timeZone": there is no such zone; write for example Europe/Athens')
  if (opensAt.value <= now) return refuse('draft-invalid', 'opensAt is in the past; choose a later time')
  if (closesAt.value <= opensAt.value) return refuse('draft-invalid', 'closesAt must be after opensAt')
  const draft: ElectionDraft = {
    uuid: file.uuid ?? newUuid(),
    name: file.name,
    description: file.description,
    questions,
    ...(file.administrator === undefined ? {} : { administratorName: file.administrator }),
    ...(file.credentialAuthority === undefined ? {} : { credentialAuthorityName: file.credentialAuthority }),
    registrars: registrars.value,
    registrarThreshold: file.registrarThreshold ?? Math.floor(registrars.value.length / 2) + 1,
    ...trustees.value,
    opensAt: opensAt.value,
    closesAt: closesAt.value,
  }
  const written = writtenProvisions(file, draft, now, added?.opensByHand === true)
  if (!written.ok) return written
  const all = { ...written.value, ...added }
  const unfit = all.returnCodes && returnCodesFault(draft, genesis.trustees)
  if (unfit) return refuse('draft-invalid', `"returnCodes": ${textOf(unfit)}`)
  const provisions = Object.keys(all).length === 0 ? undefined : all
  const { translations, timeZone, corrects } = file
  const { appearance, statements, files } = split.value
  const attachments = { rules, translations, timeZone, provisions, series, corrects, appearance }
  return accompanied({ ...draft, ...(files.length > 0 && { files }) }, attachments, version, statements)
}

/** Describes the first error and the field in which it occurs. Lists unknown fields by name. */
function issueOf(error: z.ZodError): string {
  const issue = error.issues[0]
  const place = issue?.path.join('.') ?? ''
  if (issue?.code === 'unrecognized_keys') {
    const unknown = `unknown field ${issue.keys.map((key) => `"${key}"`).join(', ')}`
    return place === ''
      ? `${unknown}; known are ${Object.keys(FILE.shape).join(', ')}`
      : `"${place}": ${unknown}`
  }
  const message = issue?.message.replace(/^Invalid input: /, '') ?? 'malformed'
  if (place === '') return `the draft: ${message}`
  return /received (?:undefined|null)$/.test(message) ? `"${place}" is missing` : `"${place}": ${message}`
}

/** Returns the registrars' keys. The printer comes first, because the ledger knows it by that place. */
function registrarsOf(
  { registrars, printer }: Pick<z.infer<typeof FILE>, 'registrars' | 'printer'>,
  parties: readonly Party[],
): ReturnType<typeof keysOf> {
  const keys = keysOf('registrars', registrars, parties)
  if (!keys.ok || printer === undefined) return keys
  const first = partyCalled(printer, parties)?.publicKey
  return first !== undefined && keys.value.includes(first)
    ? ok([first, ...keys.value.filter((key) => key !== first)])
    : refuse('draft-invalid', `"printer": "${printer}" is not a registrar of this election; name one of them`)
}

function keysOf(
  field: string,
  names: readonly string[] | undefined,
  parties: readonly Party[],
): Result<readonly Uint8Array[], Refusal<'draft-invalid'>> {
  if (names === undefined) return ok(parties.map((party) => party.publicKey))
  const keys: Uint8Array[] = []
  for (const name of names) {
    const party = partyCalled(name, parties)
    if (party === undefined)
      return refuse(
        'draft-invalid',
        `"${field}": the network has no "${name}"; ` +
          `it has ${parties.map((candidate) => candidate.name).join(', ')}`,
      )
    keys.push(party.publicKey)
  }
  return ok(keys)
}

/** Parses a time in a draft file (see `apps/office/reading/times.ts`). An error names the field. */
export function readTime(
  field: string,
  text: string,
  now: number,
  timeZone?: string,
): Result<number, Refusal<'draft-invalid'>> {
  const time = readAnyTime(text, now, timeZone)
  return time.ok ? time : refuse('draft-invalid', `"${field}": ${time.error.detail}`)
}

/** Returns the `timeZone` field of a draft file, if it has one. */
export function timeZoneOf(json: unknown): string | undefined {
  const named = z.looseObject({ timeZone: z.string() }).safeParse(json)
  return named.success ? named.data.timeZone : undefined
}
