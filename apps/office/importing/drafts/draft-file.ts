/**
 * Parses the draft file that `psephos election draft FILE` takes. The file is hand-written YAML or JSON, so
 * it uses names instead of public keys, and everyday formats for times. Every optional field has a default.
 * An unknown field causes an error that names it.
 */

import * as z from 'zod'
import { isVacancy } from '../../../../client/governance/vacancy.ts'
import { toHex } from '../../../../core/base/bytes.ts'
import { hasFields } from '../../../../core/base/collections.ts'
import { without } from '../../../../core/base/lists.ts'
import { present } from '../../../../core/base/present.ts'
import type { CodedError, Result } from '../../../../core/base/result.ts'
import type { Appearance } from '../../../../core/election/rules/appearance.ts'
import type { ElectionSeries, Provisions } from '../../../../core/election/rules/provisions.ts'
import { MAX_DESCRIPTION_BYTES } from '../../../../core/ledger/limits.ts'
import type { AccompaniedDraft } from '../../../../core/ledger/record/companion.ts'
import type { ElectionDraft, Genesis, Party } from '../../../../core/ledger/types.ts'
import { say, textOf } from '../../base/diagnostics/message.ts'
import { refusal } from '../../base/diagnostics/refusal.ts'
import { catchRejection, orReject, reject } from '../../base/diagnostics/rejection.ts'
import { canShowTimesIn } from '../../base/format/local-time.ts'
import { mayBeElectorate } from '../../base/group-rules.ts'
import { readTime } from '../tables/times.ts'
import { commonMultiple } from '../voters/weights.ts'
import type { DraftFiles } from './appearance/load.ts'
import { splitAppearance } from './appearance/written.ts'
import {
  collectProblems,
  type DraftField,
  type DraftRejection,
  draftFault,
  rejectDraft,
  requireDraftFile,
} from './draft-field.ts'
import { findParty, readTrustees } from './draft-trustees.ts'
import { makerNameOf, timeIn, type WrittenProvisions, writtenProvisions } from './provisions.ts'
import { checkText } from './questions.ts'
import { returnCodesError } from './return-codes.ts'
import { checkRuled, type RuledQuestions, type WrittenRules } from './rules.ts'
import { ELECTION } from './schema.ts'
import { attachCompanion, checkTelephone, publishedTexts } from './translations.ts'

const FILE = ELECTION.extend({
  exchange: z.undefined({ error: 'this file cannot have exchanges' }).optional(),
})

/** The context that is needed to read a draft file. */
export interface DraftFileContext {
  readonly genesis: Genesis
  /** Chooses among the keys of a trustee's institution. Default: the key in `genesis` or on the card. */
  readonly renewTrustee?: ((trustee: Party) => Party) | undefined
  /**
   * The current time in milliseconds since 1970. Relative times such as "+10m" count from it, and the
   * election must open after it.
   */
  readonly now: number
  /** Generates a uuid if the file does not specify one. */
  readonly newUuid: () => string
  /** The scale of the list of voters, which is the default of `weightScale`. */
  readonly listedScale?: bigint | undefined
  /** Whether the booklet is cut between its pictures. Elections from before protocol version 7 have fixed pieces. */
  readonly separatesPictures?: boolean | undefined
  /** The appearance whose statements, pictures and documents stand in for those of the file. */
  readonly keptAppearance?: Appearance | undefined
  /** The series to which the election belongs. */
  readonly series?: ElectionSeries
  /** Provisions that are added to those of the file. */
  readonly provisions?: Provisions
  /** The keys of removed registrars whose vacant seats a corrected copy keeps. */
  readonly vacantSeats?: readonly Uint8Array[]
  /** The logo, pictures and documents that the file names. */
  readonly files?: DraftFiles
}

/** Parses the JSON value of a draft file, and checks the draft against the ledger's limits. */
export function readDraft(
  json: unknown,
  {
    genesis,
    renewTrustee = (trustee) => trustee,
    now,
    newUuid,
    series,
    provisions: added,
    files: loaded,
    vacantSeats = [],
    listedScale = 1n,
    separatesPictures,
    keptAppearance: kept,
  }: DraftFileContext,
): Result<AccompaniedDraft, DraftRejection> {
  return catchRejection(() => {
    const parsed = requireDraftFile(FILE, json, FILE.shape)
    const file = { ...parsed, weightScale: parsed.weightScale ?? Number(listedScale) }
    const { timeZone, corrects } = file
    const {
      appearance: own,
      statements,
      files,
      ...written
    } = orReject(splitAppearance(file, loaded, separatesPictures))
    const {
      questions,
      rules,
      opensAt,
      closesAt,
      provisions: stated,
    } = orReject(collectProblems((root) => checkContent({ ...file, ...written }, now, root)))

    const statedScale = BigInt(rules?.weightScale ?? 1)
    const scale = commonMultiple(listedScale, statedScale)
    if (scale > statedScale)
      rejectDraft(
        `the list of voters has finer numbers of votes; write weightScale: ${scale}`,
        say.scale.newDraft({ scale: `${scale}` }),
      )
    if (rules && mayBeElectorate(file.uuid ?? ''))
      rejectDraft('"uuid": only the electorates of a poll have this length; choose another one')

    if (genesis.registrars.every(isVacancy))
      reject(refusal('draft-invalid', say.publication.errors.noRegistrar))
    const vacant = vacantSeats.map((publicKey) => ({ name: toHex(publicKey), publicKey }))
    const registrars = findRegistrars(file, [...genesis.registrars, ...vacant])

    const trustees = orReject(readTrustees(file, genesis, renewTrustee))

    if (timeZone !== undefined && !canShowTimesIn(timeZone))
      rejectDraft('"timeZone": there is no such zone; write for example Europe/Athens')
    const { description, translations } = publishedTexts(file, json)
    const draft: ElectionDraft = {
      uuid: file.uuid ?? newUuid(),
      name: file.name,
      description,
      questions,
      ...present({
        administratorName: file.administrator,
        credentialAuthorityName: file.credentialAuthority,
      }),
      registrars,
      registrarThreshold: file.registrarThreshold ?? Math.floor(registrars.length / 2) + 1,
      ...trustees,
      opensAt,
      closesAt,
    }

    const allProvisions = { ...stated, ...added }
    const unfit = allProvisions.returnCodes && returnCodesError(draft, genesis.trustees.map(renewTrustee))
    if (unfit) rejectDraft(`"returnCodes": ${textOf(unfit)}`, unfit)
    const provisions = hasFields(allProvisions) ? allProvisions : undefined

    const appearance = kept ? present({ ...own, questions: kept.questions, booklet: kept.booklet }) : own

    const attachments = { rules, translations, timeZone, provisions, series, corrects, appearance }
    return orReject(
      attachCompanion({ ...draft, ...(files.length > 0 && { files }) }, attachments, statements),
    )
  })
}

type TextField = 'name' | 'description' | 'telephone' | 'opensAt' | 'closesAt'
type WrittenContent = WrittenRules & WrittenProvisions & Pick<z.infer<typeof FILE>, TextField>
type Content = RuledQuestions & Pick<ElectionDraft, 'opensAt' | 'closesAt'> & { provisions: Provisions }

/** Reads the parts of a draft that depend neither on the network's offices nor on other files. */
export function checkContent(file: WrittenContent, now: number, draft: DraftField): Content | undefined {
  const ruled = checkRuled(file, draft)
  if (file.name === '') draft.at('name').note('name-empty')
  checkText(file.name, draft.at('name'))
  checkText(file.description, draft.at('description'), MAX_DESCRIPTION_BYTES)
  checkTelephone(file.telephone, draft)

  const timeOf = (name: 'opensAt' | 'closesAt'): number =>
    timeIn(file[name], now, file.timeZone, draft.at(name)) ?? Number.NaN
  const [opensAt, closesAt] = [timeOf('opensAt'), timeOf('closesAt')]
  if (opensAt <= now) draft.at('opensAt').note('opens-in-past')
  if (closesAt <= opensAt) draft.at('closesAt').note('closes-before-opening')

  const provisions = writtenProvisions(
    file,
    opensAt < closesAt ? { opensAt, closesAt, now } : undefined,
    draft,
  )
  if (provisions.returnCodes && ruled?.rules?.questions.some((rule) => 'ballot' in rule))
    draft.at('returnCodes').note('return-codes-unfit')
  return ruled && { ...ruled, opensAt, closesAt, provisions }
}

/** Returns the registrars' keys. The maker or printer comes first, which is its place in the ledger. */
function findRegistrars(
  file: Pick<z.infer<typeof FILE>, 'registrars' | 'printer' | 'maker'>,
  parties: readonly Party[],
): readonly Uint8Array[] {
  const keys =
    file.registrars?.map(
      (name) =>
        findParty(name, parties)?.publicKey ??
        rejectDraft(
          `"registrars": the network has no "${name}"; it has ${parties.map((party) => party.name).join(', ')}`,
          say.publication.errors.unknownRegistrar({ name }),
        ),
    ) ?? parties.map((party) => party.publicKey)
  const maker = makerNameOf(file)
  const [field, name] = maker === undefined ? ['printer', file.printer] : ['maker', maker]
  if (name === undefined) return keys

  const first = findParty(name, parties)?.publicKey
  if (!first || !keys.includes(first))
    rejectDraft(
      `"${field}": "${name}" is not a registrar of this election; name one of them`,
      say.publication.errors.unknownRegistrar({ name }),
    )
  if (findParty(file.printer ?? name, parties)?.publicKey !== first)
    rejectDraft('"printer": the maker of the codes also prints the letters; leave out "printer"')
  return [first, ...without(keys, [first])]
}

/** Parses a time in a draft file (see `apps/office/importing/tables/times.ts`). An error names the field. */
export function readTimeField(
  field: string,
  text: string,
  now: number,
  timeZone?: string,
): Result<number, CodedError<'draft-invalid'>> {
  const time = readTime(text, now, timeZone)
  return time.ok ? time : draftFault(`"${field}": ${time.error.detail}`)
}

/** Returns the `timeZone` field of a draft file, if it has one. */
export function timeZoneOf(json: unknown): string | undefined {
  return z.looseObject({ timeZone: z.string() }).safeParse(json).data?.timeZone
}
