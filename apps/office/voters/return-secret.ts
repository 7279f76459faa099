/**
 * Stores the secret k, from which the check numbers of all letters follow (docs/return-codes.md). It lies
 * beside the roll of the codes that it was drawn with, is as private as they are, and is deleted with them.
 */
import { join } from 'node:path'
import * as z from 'zod'
import { jsonOf, ok, refuse, toHex } from '../../../core/base/index.ts'
import { ORDER, randomScalar } from '../../../core/crypto/index.ts'
import { exists } from '../../../node/home/home.ts'
import { systemRandom } from '../../../node/random.ts'
import { readAs, readText, writeNewFile } from '../files.ts'
import { RETURN_SECRET_BYTES_MAX, ROLL_BYTES_MAX } from '../limits.ts'
import { RETURN_SECRET_FILE } from './credentials-file.ts'
import { placesIn } from './forget.ts'
import { isRollOf } from './roll-forms.ts'

export interface ReturnSecret {
  readonly election: string
  readonly secret: bigint
  /** The path of the roll that belongs to it. */
  readonly roll: string
}

const FILE = z.object({
  election: z.string(),
  secret: z
    .string()
    .regex(/^[1-9]\d*$/)
    .transform(BigInt)
    .refine((secret) => secret < ORDER),
})

/** Draws the secret of an election, and writes it into the directory of its codes. */
export async function writeReturnSecret(directory: string, election: string): Promise<void> {
  const text = JSON.stringify({ election, secret: `${randomScalar(systemRandom)}` })
  await writeNewFile(join(directory, RETURN_SECRET_FILE), `${text}\n`, 0o600)
}

/** Reads the secrets in a directory of codes: none, one, or one for each ballot paper. */
export async function returnSecretsIn(directory: string): Promise<readonly ReturnSecret[]> {
  const secrets: ReturnSecret[] = []
  for (const place of await placesIn(directory)) {
    const file = join(place, RETURN_SECRET_FILE)
    if (!(await exists(file))) continue
    const read = await readAs(file, RETURN_SECRET_BYTES_MAX, (text) => {
      const { data } = FILE.safeParse(jsonOf(text))
      return data ? ok(data) : refuse('credentials-invalid', 'it is damaged; restore it from a backup')
    })
    secrets.push({ ...read, roll: join(place, 'roll.json') })
  }
  return secrets
}

/** Whether a secret was drawn with the codes of the roll that has this hash. */
export async function belongsTo({ roll }: ReturnSecret, hash: Uint8Array): Promise<boolean> {
  return isRollOf(await readText(roll, ROLL_BYTES_MAX), toHex(hash))
}
