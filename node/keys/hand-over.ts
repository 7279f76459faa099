/**
 * Hands key sets from a command to the running node, in an encrypted file. The node keeps no passphrase, which may
 * also have changed since its start. So the file's key follows from the network key.
 *
 * Remaining risks (docs/security/risks.md):
 * - A thief of the network key can pose as the node, without its votes. If the thief later gets the disk, the
 *   deleted hand-over may reveal the new keys.
 */
import { createCipheriv, createDecipheriv } from 'node:crypto'
import { readFile, rm } from 'node:fs/promises'
import { setTimeout as wait } from 'node:timers/promises'
import { concat } from '../../core/base/bytes.ts'
import { reasonOf } from '../../core/base/text.ts'
import { deriveBytes } from '../../core/crypto/hash.ts'
import { pathExists } from '../home/home.ts'
import { handOverPath } from '../home/key-lock.ts'
import { replaceFileAtomically } from '../system/files/durable-writes.ts'
import type { Logger } from '../system/log/logger.ts'
import { systemRandom } from '../system/random.ts'
import { decodeKeySets, encodeKeySets, type KeySet, type NodeKeys } from './key-set.ts'
import { HAND_OVER_POLL_MS } from './limits.ts'

const CIPHER = 'aes-256-gcm'
const KEY_BYTES = 32
const NONCE_BYTES = 12
const TAG_BYTES = 16

interface Recipient {
  readonly directory: string
  readonly keys: Pick<NodeKeys, 'network'>
}

function deriveFileKey({ keys }: Recipient): Uint8Array {
  return deriveBytes(keys.network, 'psephos/home/hand-over/2', KEY_BYTES)
}

/** Returns the nonce, the encrypted sets and the tag. */
function encryptKeySets(home: Recipient, sets: readonly KeySet[]): Uint8Array {
  const nonce = systemRandom(NONCE_BYTES)
  const cipher = createCipheriv(CIPHER, deriveFileKey(home), nonce)
  return concat(nonce, cipher.update(encodeKeySets(sets)), cipher.final(), cipher.getAuthTag())
}

function decryptKeySets(home: Recipient, file: Uint8Array): readonly KeySet[] {
  const nonce = file.subarray(0, NONCE_BYTES)
  const decipher = createDecipheriv(CIPHER, deriveFileKey(home), nonce, { authTagLength: TAG_BYTES })
  decipher.setAuthTag(file.subarray(-TAG_BYTES))
  return decodeKeySets(concat(decipher.update(file.subarray(NONCE_BYTES, -TAG_BYTES)), decipher.final()))
}

/** Offers key sets to a home's running node. Returns whether the node has taken them within `maxMs`. */
export async function handOverKeySets(
  home: Recipient,
  offered: readonly KeySet[],
  maxMs: number,
): Promise<boolean> {
  const path = handOverPath(home.directory)
  await replaceFileAtomically(path, encryptKeySets(home, offered), 0o600)

  const until = performance.now() + maxMs
  while (await pathExists(path)) {
    if (performance.now() > until) return rm(path, { force: true }).then(() => false)
    await wait(HAND_OVER_POLL_MS / 10)
  }
  return true
}

/** Gives `take` the key sets of each hand-over, and then deletes its file. Returns a function that stops this. */
export function watchHandOvers(
  home: Recipient,
  take: (sets: readonly KeySet[]) => Promise<void>,
  logger: Logger,
): () => Promise<void> {
  const path = handOverPath(home.directory)
  const look = async (): Promise<void> => {
    if (!(await pathExists(path))) return
    const sets = decryptKeySets(home, await readFile(path))
    await take(sets)
    await rm(path, { force: true })
    logger.info('the node has taken over the keys of its home', { sets: sets.length })
  }

  let looking = Promise.resolve()
  let logged: string | undefined
  const timer = setInterval(() => {
    looking = looking.then(look).catch((error: unknown) => {
      const reason = reasonOf(error)
      if (reason !== logged) logger.error('the node cannot take over new keys: restart it', { reason })
      logged = reason
    })
  }, HAND_OVER_POLL_MS)
  return () => {
    clearInterval(timer)
    return looking
  }
}
