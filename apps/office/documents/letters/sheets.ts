/**
 * Carries the texts of an election with return codes from the network to the letters, and computes each
 * voter's check numbers. These depend on the name and the questions, so with a false file they never appear.
 */

import * as z from 'zod'
import type { Member } from '../../../../client/group/member.ts'
import { fromHex, toHex } from '../../../../core/base/bytes.ts'
import { present } from '../../../../core/base/present.ts'
import { computeDigits } from '../../../../core/election/return-codes/digits.ts'
import { returnLinesError } from '../../../../core/election/return-codes/lines.ts'
import { credentialSecret, publicCredential } from '../../../../core/election/voters/credentials.ts'
import { placeOnRoll } from '../../../../core/election/voters/roll.ts'
import { companionOf } from '../../../../core/ledger/record/companion.ts'
import { hasEndedWithoutResult } from '../../../../core/ledger/record/status.ts'
import { say } from '../../base/diagnostics/message.ts'
import { Refusal } from '../../base/diagnostics/refusal.ts'
import { DESCRIBED } from '../../importing/drafts/translations.ts'
import type { SigningKey } from '../../network/session.ts'
import { loadReturnSecrets, type ReturnSecret, secretOf } from '../../register/codes/return-secret.ts'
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
export function sheetsField(networkId: Uint8Array, members: readonly Member[]): { sheets?: object } {
  const papers = members
    .filter((member) => member.terms.returnCodes && !hasEndedWithoutResult(member))
    .map(({ record }) => {
      const { uuid: election, name, questions } = record.draft
      const { translations, corrects } = companionOf(record)
      return present({ election, name, questions, translations, corrects })
    })
  return papers.length === 0 ? {} : { sheets: { network: toHex(networkId), papers } }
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
  if (secrets.length === 0) {
    if (!hasReturnCodes) return undefined
    throw new Refusal('return-secret-missing', say.returnKey.lacksSecret({ directory }), 'make-codes-again')
  }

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
      throw new Refusal(
        'return-secret-missing',
        say.returnKey.lacksPaperSecret({ directory, election: paper.election }),
      )
  }

  if (networkId === undefined || papers.length === 0)
    throw new Refusal('election-invalid', say.letters.noSheets, 'save-election-json')
  return {
    back: {
      papers: papers.map(({ name, questions, translations }) => ({ name, questions, translations })),
      voidsLetters: papers.some(({ corrects }) => corrects !== undefined),
    },
    digitsFor: (code, key) =>
      papers.map(({ election: uuid, name, questions, own, roll }) => {
        const credential = publicCredential(credentialSecret(uuid, code))
        if (placeOnRoll(roll, credential) === undefined) return undefined
        return computeDigits(secretOf(own, key), { networkId, uuid, name, questions, credential })
      }),
  }
}
