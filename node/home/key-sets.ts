/**
 * Adds and destroys the key sets of a home, and hands them to its running node.
 *
 * A home begins with one *key set*: a validator's key, a trustee's seed and their card. Each rotation adds a set
 * in a numbered folder of `keys/`. No file says which set is in use, so no restore can get that wrong. The chain
 * selects the validator's key for each height, and a draft selects the trustee's.
 *
 * The network key belongs to no set and stays, because genesis files and clients name its peer id.
 *
 * Remaining risks (docs/security/risks.md):
 * - A thief of the network key can pose as the node, without its votes. If the thief later gets the disk, the
 *   deleted hand-over may reveal the new keys.
 */
import { readFile, rm } from 'node:fs/promises'
import { setTimeout as wait } from 'node:timers/promises'
import * as z from 'zod'
import { equalBytes, fromJson, reasonOf, toHex, utf8 } from '../../core/base/index.ts'
import { deriveBytes, PRIVATE_KEY_BYTES } from '../../core/crypto/index.ts'
import {
  type Amended,
  hasBeenValidator,
  type Measure,
  type OpenMotion,
  validatorsAt,
} from '../../core/ledger/index.ts'
import {
  createDirectoryAtomically,
  createFileAtomically,
  moveDurably,
  replaceFileAtomically,
} from '../system/files/durable-writes.ts'
import type { Logger } from '../system/log/logger.ts'
import { encodeCard, type ValidatorCard } from './card.ts'
import { cardPath, type Home, homeKeyFiles, keySetPath, listKeySetNumbers, pathExists } from './home.ts'
import { deleteTemporaryKeyFiles, handOverPath } from './key-lock.ts'
import { assembleKeySet, decodeKeyFile, encodeKeyFile, type KeySet, listSecrets } from './keys/keys.ts'
import type { KeyProtection } from './keys/keystore.ts'
import { HAND_OVER_POLL_MS, MIN_SCRYPT_N } from './keys/limits.ts'

/** What the chain says about a validator's key. */
export type KeyStanding =
  | { readonly is: 'seated' | 'former' | 'unused' }
  | { readonly is: 'decided'; readonly measure: Measure }
  | { readonly is: 'proposed'; readonly measure: Measure; readonly id: Uint8Array }

/** Judges a validator's public key after the block at `height`. */
export function judgeKey(
  key: Uint8Array,
  network: Amended,
  height: number,
  motions: readonly OpenMotion[] = [],
): KeyStanding {
  if (validatorsAt(network, height + 1).some((seated) => equalBytes(seated, key))) return { is: 'seated' }

  const addsKey = ({ measure }: { readonly measure: Measure }): boolean =>
    measure.kind === 'offices' &&
    measure.from > height + 1 &&
    measure.changes.some(({ joining }) => joining !== undefined && equalBytes(joining.publicKey, key))
  const [decided, motion] = [network.inside.amendments.find(addsKey), motions.find(addsKey)]
  if (decided !== undefined) return { is: 'decided', measure: decided.measure }
  if (motion !== undefined) return { is: 'proposed', measure: motion.measure, id: motion.id }
  return { is: hasBeenValidator(network, key) ? 'former' : 'unused' }
}

/** Adds a key set durably, completely or not at all. Returns its number. The caller holds the keys' lock. */
export async function addKeySet(
  directory: string,
  keys: KeySet,
  card: ValidatorCard,
  protection: KeyProtection | undefined,
): Promise<number> {
  const number = Math.max(...(await listKeySetNumbers(directory))) + 1
  const [folder, files] = [keySetPath(directory, number), homeKeyFiles(directory, number)]

  await createDirectoryAtomically(folder, 'file-exists', async (draft) => {
    const save = (path: string, content: Uint8Array, mode: number): Promise<void> =>
      createFileAtomically(draft + path.slice(folder.length), content, mode)
    for (const [role, secret] of listSecrets(keys))
      await save(files[role].path, await encodeKeyFile(secret, files[role].purpose, protection), 0o600)
    await save(cardPath(directory, number), encodeCard(card), 0o644)
  })
  return number
}

/**
 * Destroys key sets, and keeps at least one. If the first set goes, the lowest other set takes its place file by
 * file, and loses its own folder last. So a kill leaves some keys twice, and loses none. The caller holds the
 * keys' lock.
 */
export async function destroyKeySets(directory: string, numbers: readonly number[]): Promise<void> {
  const kept = (await listKeySetNumbers(directory)).filter((number) => !numbers.includes(number))
  const heir = kept[0] ?? 0
  const listFiles = (number: number): readonly string[] => {
    const { validator, trusteeSeed } = homeKeyFiles(directory, number)
    return [validator.path, trusteeSeed.path, cardPath(directory, number)]
  }

  if (heir > 0)
    for (const [i, path] of listFiles(heir).entries())
      await replaceFileAtomically(listFiles(0)[i]!, await readFile(path), i < 2 ? 0o600 : 0o644)
  for (const number of [...numbers, heir].filter((number) => number > 0)) {
    const folder = keySetPath(directory, number)
    await moveDurably(folder, `${folder}.new`)
  }
  await deleteTemporaryKeyFiles(directory)
}

const HAND_OVER = z.array(z.object({ validator: z.string().optional(), trusteeSeed: z.string().optional() }))

/** The node keeps no passphrase, which may also have changed since its start. But it has the network key. */
function deriveHandOverProtection({ keys }: Home): KeyProtection {
  const passphrase = toHex(deriveBytes(keys.network, 'psephos/home/hand-over/1', PRIVATE_KEY_BYTES))
  return { passphrase, scryptN: MIN_SCRYPT_N }
}

/** Offers key sets to a home's running node. Returns whether the node has taken them within `maxMs`. */
export async function handOverKeySets(
  home: Home,
  offered: readonly KeySet[],
  maxMs: number,
): Promise<boolean> {
  const [path, files] = [handOverPath(home.directory), homeKeyFiles(home.directory)]
  const sets: z.infer<typeof HAND_OVER> = []
  for (const keys of offered) {
    const sealed: (typeof sets)[number] = {}
    for (const [role, secret] of listSecrets(keys))
      sealed[role] = Buffer.from(
        await encodeKeyFile(secret, files[role].purpose, deriveHandOverProtection(home)),
      ).toString()
    sets.push(sealed)
  }

  await replaceFileAtomically(path, utf8(JSON.stringify(sets)), 0o600)
  const until = performance.now() + maxMs
  while (await pathExists(path)) {
    if (performance.now() > until) return rm(path, { force: true }).then(() => false)
    await wait(HAND_OVER_POLL_MS / 10)
  }
  return true
}

/** Gives `take` the key sets of each hand-over, and then deletes its file. Returns a function that stops this. */
export function watchHandOvers(
  home: Home,
  take: (sets: readonly KeySet[]) => Promise<void>,
  logger: Logger,
): () => Promise<void> {
  const [path, files] = [handOverPath(home.directory), homeKeyFiles(home.directory)]
  const ask = async (): Promise<string> => deriveHandOverProtection(home).passphrase
  const open = async (role: keyof typeof files, text?: string): Promise<Uint8Array | undefined> =>
    text === undefined ? undefined : decodeKeyFile(path, utf8(text), files[role].purpose, ask)

  const look = async (): Promise<void> => {
    if (!(await pathExists(path))) return
    const sets: KeySet[] = []
    for (const { validator, trusteeSeed } of HAND_OVER.min(1).parse(fromJson(await readFile(path))))
      sets.push(assembleKeySet(await open('validator', validator), await open('trusteeSeed', trusteeSeed)))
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
