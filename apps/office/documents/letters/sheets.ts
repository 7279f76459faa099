/**
 * Carries the texts of an election with return codes from the network to the letters, and computes each
 * voter's check numbers. These depend on the name and the questions, so with a false file they never appear.
 */

import { isDeepStrictEqual } from 'node:util'
import * as z from 'zod'
import type { Client } from '../../../../client/connection/client.ts'
import type { CertifiedElection } from '../../../../client/types.ts'
import { fromHex, toHex } from '../../../../core/base/bytes.ts'
import { setOf } from '../../../../core/base/collections.ts'
import { present } from '../../../../core/base/present.ts'
import { computeDigits } from '../../../../core/election/return-codes/digits.ts'
import { returnLinesError } from '../../../../core/election/return-codes/lines.ts'
import { credentialSecret, publicCredential } from '../../../../core/election/voters/credentials.ts'
import { placeOnRoll } from '../../../../core/election/voters/roll.ts'
import { companionOf } from '../../../../core/ledger/record/companion.ts'
import { provisionsOf } from '../../../../core/ledger/record/course.ts'
import { hasEndedWithoutResult } from '../../../../core/ledger/record/status.ts'
import type { ElectionRecord } from '../../../../core/ledger/types.ts'
import { Refusal } from '../../base/diagnostics/refusal.ts'
import { OfficeError } from '../../base/error.ts'
import { DESCRIBED } from '../../importing/drafts/translations.ts'
import { recordsIn } from '../../network/queries/records.ts'
import type { SigningKey } from '../../network/session.ts'
import {
  belongsTo,
  isSharedBy,
  loadReturnSecrets,
  type ReturnSecret,
  secretOf,
} from '../../register/codes/return-secret.ts'
import { type RollFile, readRoll } from '../../register/codes/roll.ts'
import type { BackPaper, LetterBack, LetterCheckNumbers } from './back.ts'

/** The field `sheets` of `election show --json`. */
export interface ReturnCodeSheets {
  /** The network's id, in hexadecimal. */
  readonly network: string
  readonly papers: readonly (BackPaper & { readonly election: string; readonly corrects?: string })[]
}

const QUESTION = z.object({
  answers: z.array(z.string()),
  blank: z.boolean().default(false),
  min: z.int(),
  max: z.int(),
  question: z.string(),
})

export const SHEETS: z.ZodType<ReturnCodeSheets> = z.object({
  network: z.string().regex(/^[\da-f]{64}$/),
  papers: z.array(
    z.object({
      election: z.string(),
      name: z.string(),
      questions: z
        .array(QUESTION)
        .refine((questions) => returnLinesError(questions) === undefined, 'they have no return codes'),
      translations: DESCRIBED.shape.translations,
      corrects: z.string().exactOptional(),
    }),
  ),
})

/** Returns the JSON field `sheets` for an election, or for all papers of a series. It needs return codes. */
export function sheetsField(networkId: Uint8Array, records: readonly ElectionRecord[]): { sheets?: object } {
  const papers = records
    .filter((record) => provisionsOf(record).returnCodes && !hasEndedWithoutResult(record))
    .map((record) => {
      const { uuid: election, name, questions } = record.draft
      const { translations, corrects } = companionOf(record)
      return present({ election, name, questions, translations, corrects })
    })
  return papers.length === 0 ? {} : { sheets: { network: toHex(networkId), papers } }
}

/**
 * Fails unless the network has certified these texts, they cover all elections of the codes in `directory`,
 * and these elections use these codes. Returns the elections.
 */
export async function verifySheets(
  { client, networkId }: { readonly client: Client; readonly networkId: Uint8Array },
  sheets: ReturnCodeSheets,
  directory: string,
): Promise<readonly CertifiedElection[]> {
  const secrets = await loadReturnSecrets(directory)
  const reads: CertifiedElection[] = []
  for (const uuid of setOf([...sheets.papers, ...secrets], ({ election }) => election))
    reads.push(await client.election(uuid))

  const records = recordsIn(reads)
  if (!isDeepStrictEqual(SHEETS.safeParse(sheetsField(networkId, records).sheets).data, sheets))
    throw unfit('the network has other questions or answers than the draft, or the election has ended')

  const live = reads.filter(({ record }) => !hasEndedWithoutResult(record))
  for (const { record } of live) {
    const secret = secrets.find(({ election }) => election === record.draft.uuid)
    if (secret !== undefined) await requireInUse(secret, record)
  }
  return live
}

/** Fails if an election has accepted the roll or the key of other codes. */
async function requireInUse(secret: ReturnSecret, { roll, returnKey }: ElectionRecord): Promise<void> {
  const hasOtherKey = returnKey !== undefined && !isSharedBy(secret, returnKey)
  if (hasOtherKey || (roll !== undefined && !(await belongsTo(secret, roll.hash))))
    throw new OfficeError(
      'roll-differs',
      `election ${secret.election} has accepted the roll or the return key of other codes. ` +
        'Print the letters from the directory whose roll was published',
    )
}

/** The back of the letters, and the check numbers of a private credential. */
export interface ReadyBack {
  readonly back: LetterBack
  /** Needs the printer's key if the secret is encrypted. */
  readonly digitsFor: (code: string, key?: SigningKey) => LetterCheckNumbers
}

/** Joins the texts with the secrets in a directory of codes. Returns undefined without return codes. */
export async function loadBack(
  directory: string,
  sheets: ReturnCodeSheets | undefined,
  hasReturnCodes: boolean,
): Promise<ReadyBack | undefined> {
  const secrets = await loadReturnSecrets(directory)
  if (secrets.length === 0 && !hasReturnCodes) return undefined
  if (secrets.length === 0)
    throw new Refusal(
      'return-secret-missing',
      `the election has return codes, but ${directory} lacks their secret`,
      'make-codes-again',
    )

  const networkId = fromHex(sheets?.network ?? '', 32)
  const papers: (ReturnCodeSheets['papers'][number] & {
    readonly own: ReturnSecret
    readonly roll: RollFile
  })[] = []
  for (const paper of sheets?.papers ?? []) {
    const own = secrets.find(({ election }) => election === paper.election)
    if (own !== undefined) papers.push({ ...paper, own, roll: await readRoll(own.roll) })
    // Only a corrected copy of a ballot paper has codes and letters of its own.
    else if (paper.corrects === undefined)
      throw new OfficeError(
        'return-secret-missing',
        `${directory} lacks the secret of election ${paper.election}, so the letters would lack its check ` +
          'numbers. Check that the directory and the draft belong together, or restore it from a backup',
      )
  }

  if (networkId === undefined || papers.length === 0)
    throw unfit('these codes have return codes, but the draft lacks the texts of their election')
  return {
    back: {
      papers: papers.map(({ name, questions, translations }) => ({ name, questions, translations })),
      isCopy: papers.some(({ corrects }) => corrects !== undefined),
    },
    digitsFor: (code, key) =>
      papers.map(({ election: uuid, name, questions, own, roll }) => {
        const credential = publicCredential(credentialSecret(uuid, code))
        if (placeOnRoll(roll, credential) === undefined) return undefined
        return computeDigits(secretOf(own, key), { networkId, uuid, name, questions, credential })
      }),
  }
}

function unfit(what: string): OfficeError {
  return new Refusal('election-invalid', what, 'save-election-json')
}
