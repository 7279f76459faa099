/** Checks what the key files in trustees' homes can still open. */
import { readdir } from 'node:fs/promises'
import { join } from 'node:path'
import { toHex } from '../../../core/base/bytes.ts'
import { encodePoint, GENERATOR, modOrder } from '../../../core/crypto/group.ts'
import { multiplySecret } from '../../../core/crypto/secrets.ts'
import { trusteePlace } from '../../../core/ledger/record/trustees.ts'
import type { ElectionWithCeremony } from '../../../core/ledger/types.ts'
import { loadKey } from '../../../node/keys/files/key-files.ts'
import { deriveDecryptionKey, type TrusteeIdentity } from '../../../node/keys/trustee/transactions.ts'
import { decodeTrusteeRoots, timeToMonthNumber } from '../../../node/keys/trustee-months.ts'
import { deriveTrusteePublicKey } from '../../../node/keys/trustee-secrets.ts'
import { seededRandom } from '../basics/parties.ts'

type Chain = Pick<TrusteeIdentity, 'networkId' | 'transaction'>

/**
 * Tries each file in the folder `keys` of unencrypted homes on an election that three of four decrypt. Also
 * tries a month key as that of the election's month. Returns the places of the shares that it gets, and the
 * election's private key if they give it.
 */
export async function recoverKey(
  homes: readonly string[],
  chain: Chain,
  election: ElectionWithCeremony,
): Promise<{ readonly places: readonly number[]; readonly key: bigint | undefined }> {
  const { draft, electionKey } = election.record
  const shares = new Map<number, bigint>()
  const common = { ...chain, random: seededRandom('old keys'), pause: async () => {} }
  for (const home of homes)
    for (const name of await readdir(join(home, 'keys'))) {
      const { seed, months } = decodeTrusteeRoots(await loadKey(join(home, 'keys', name), 'trustee'))
      const place = trusteePlace(draft, deriveTrusteePublicKey(seed))
      if (place === undefined) continue
      for (const tried of [
        months,
        undefined,
        months && { ...months, month: timeToMonthNumber(draft.closesAt) },
      ]) {
        const actor = { ...common, seed, months: tried }
        const share = await deriveDecryptionKey(actor, { kind: 'decryption', index: place }, election)
        if (share.ok) shares.set(place, share.value)
      }
    }
  // Lagrange's coefficients at 0, for the members 1 to 3 and 2 to 4. A missing share counts as 0.
  const keys = [
    [3n, -3n, 1n, 0n],
    [0n, 6n, -8n, 3n],
  ].map((row) => modOrder(row.reduce((sum, factor, place) => sum + factor * (shares.get(place) ?? 0n), 0n)))
  const fits = (key: bigint): boolean =>
    key !== 0n && toHex(encodePoint(multiplySecret(GENERATOR, key))) === toHex(electionKey!)
  return { places: [...shares.keys()].sort(), key: keys.find(fits) }
}
