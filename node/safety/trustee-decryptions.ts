/**
 * Records what a home's trustee has decrypted and what its operator has allowed. The records are small files
 * in the home's `trustee/` folder. The daemon and `psephos trustee run` use the same files.
 *
 * - `decrypted.json` says which tally was decrypted for which election. It is written and synced before a
 *   partial decryption is sent, and backups include it. A trustee that loses this file could be made to
 *   decrypt a second tally, and the difference between two tallies can reveal a single ballot. The file also
 *   lists the tickets that were opened for voters who vote on paper, because the difference between two
 *   batches of tickets can reveal a single voter.
 * - `decrypted/` holds the same kind of record once `decrypted.json` is full. Each election has its own file,
 *   so that no election can use up the space of another. `decrypted.json` is then marked as version 2.
 *   Earlier releases refuse that version, because they would not look in this folder.
 * - `ceremonies/` holds the hash of each election's draft, and the key ceremony steps that the trustee has
 *   answered. A record is written and synced before the answer is sent, and backups include it. The elections
 *   are spread over 256 files, because each answer rewrites a whole file.
 * - `waiting.json` lists the decryptions that wait for the operator's permission. `psephos trustee allow`
 *   reads them from this file, because another process holds the database's lock.
 * - `allowed.json` lists the decryptions that the operator has allowed.
 *
 * A home that was restored from a backup does not know what was decrypted after the backup was made. So
 * `decrypted.json` records the time of the restore. If an election closed before that time, the trustee
 * decrypts it only with the operator's permission. A validator sets the same *mark* if it cannot rule out
 * that its disk is an old one, and the file says why.
 */

import { join } from 'node:path'
import * as z from 'zod'
import { assert } from '../../core/base/assert.ts'
import { equalBytes, fromJson } from '../../core/base/bytes.ts'
import { isoTime } from '../../core/base/iso-time.ts'
import { Mutex } from '../../core/base/mutex.ts'
import { sha256Hex } from '../../core/base/sha256.ts'
import { systemFiles } from '../../storage/files.ts'
import { createMemoryFiles } from '../../storage/memory-files.ts'
import type { DurableFiles } from '../../storage/types.ts'
import { MAX_DECRYPTIONS_BYTES, MAX_SHARED_RECORD_BYTES } from '../home/limits.ts'
import { NodeError } from '../system/error.ts'
import { encodeJsonFile } from '../system/files/json-files.ts'

/** Identifies a decryption by its network, election, trustee and kind. */
export interface DecryptionOf {
  /** The network's id, hexadecimal. */
  readonly network: string
  readonly election: string
  /** The trustee's public key in hexadecimal. */
  readonly trustee: string
  /**
   * What is decrypted or answered. Later protocol versions may add kinds.
   * - `tally`: an election's tally. A trustee decrypts only one tally per election.
   * - `tickets`: a batch of tickets that belong to voters who voted on paper.
   * - `ceremony`: a key ceremony step that needs the operator's permission.
   */
  readonly kind: 'tally' | 'tickets' | 'ceremony'
}

/**
 * A recorded decryption. `hash` identifies the decrypted data, in hexadecimal. What it covers depends on the
 * kind:
 * - `tally`: it is the tally's hash as given in the election's archive. If the ballots are shuffled, it is
 *   instead the SHA-256 of the sums and the shuffled ciphertexts.
 * - `ceremony`: it is the hash of the step's data (`./view-hashes.ts`).
 * - `tickets`: it is the SHA-256 of the batch's shuffled ciphertexts. But in a `WaitingDecryption` it is the
 *   SHA-256 of the exchange's uuid, the keys of any `successors` and the time of any mark, because the
 *   operator allows all batches of an exchange at once.
 */
export interface RecordedDecryption extends DecryptionOf {
  readonly hash: string
  readonly voters: number
  /** When the decryption was recorded, in ISO 8601. */
  readonly at: string
}

/**
 * The decryption of a batch of voters' tickets (docs/reference/glossary.md). A trustee may decrypt many
 * batches for an election, but no ticket may appear in more than one batch.
 */
export interface TicketDecryption extends RecordedDecryption {
  readonly kind: 'tickets'
  /** The tickets in hexadecimal. */
  readonly tickets: readonly string[]
}

/**
 * Why a home may have forgotten decryptions. `restored`: by a restore or a repair. `rolled-back`: its disk is
 * older than a signature of its key. `without-copy`: the only validator has gone on without the answer of a
 * live copy. `copy-behind`: its copies lacked blocks that they were expected to have.
 */
export type MarkCause = 'restored' | 'rolled-back' | 'without-copy' | 'copy-behind'

export interface TrusteeMark {
  /** Milliseconds since 1970. Each new mark of a home has a later time. */
  readonly at: number
  readonly cause: MarkCause | undefined
  /** Whether no running trustee has checked that time yet. */
  readonly isUndated: boolean
}

export interface WaitingDecryption extends Omit<RecordedDecryption, 'at'> {
  readonly name: string
  /**
   * When the election closed, in ISO 8601. For tickets, it is when the exchange closed. Empty for a ceremony,
   * and for an early request.
   */
  readonly closedAt: string
  /**
   * Why the decryption waits for the operator. `few-voters`: the tally has fewer voters than
   * the minimum. `restored`: this home was marked after the election could close.
   * `earlier-release`: an older release of psephos began the key ceremony. `successors`: see that field.
   * `no-copy`: a live copy of the only validator lacks the blocks. `missing-validator`: see `missing`.
   * `weights`: see `isRevealing`.
   */
  readonly reason:
    | 'few-voters'
    | 'weights'
    | 'restored'
    | 'earlier-release'
    | 'successors'
    | 'no-copy'
    | 'missing-validator'
  /** Set if the count is a disclosure that is not accepted. A permission lifts that rule too, whatever `reason` is. */
  readonly isRevealing?: true | undefined
  /**
   * The validators for which the trustee waits after an unclean stop, and when it gives up, in ms since 1970.
   */
  readonly missing?: readonly string[] | undefined
  readonly until?: number | undefined
  /** For the reason `restored`: why this home was marked. */
  readonly cause?: MarkCause | undefined
  /**
   * Whether the trustee asks before the tally is fixed. `hash` then identifies this home's mark, and the
   * permission lifts only that mark.
   */
  readonly isEarly?: true
  /** For tickets: the registrars whom the draft does not name, but who may have signed for the tickets. */
  readonly successors?: readonly { readonly name: string; readonly publicKey: string }[] | undefined
}

type ElectionOf = Omit<DecryptionOf, 'kind'>

/** The record of a trustee's answers in the key ceremony of an election. Hashes are in hexadecimal. */
export interface CeremonyRecord extends ElectionOf {
  /** A hash that covers the election's draft and the administrator's key. */
  readonly draft: string
  /**
   * Number of the latest ceremony attempt in which the trustee answered a step, or 0 if it has answered none.
   */
  readonly attempt: number
  /** Maps each step that the trustee answered in that attempt to the hash of the data that it replied to. */
  readonly steps: Readonly<Record<string, string>>
  readonly isEnded?: boolean | undefined
}

export const DECRYPTED_PATH = 'trustee/decrypted.json'
export const WAITING_PATH = 'trustee/waiting.json'
export const ALLOWED_PATH = 'trustee/allowed.json'
const DECRYPTED_FOLDER = 'trustee/decrypted'
const CEREMONY_PATHS: readonly string[] = Array.from(
  { length: 256 },
  (_, file) => `trustee/ceremonies/${file}.json`,
)

function ceremonyRecordPath(file: number): string {
  const path = CEREMONY_PATHS[file]
  assert(path !== undefined, 'a file of ceremonies has a number from 0 to 255')
  return path
}

/**
 * Whether a file of a home records what the trustee has decrypted or answered. Such a file is never deleted.
 */
export function isPermanentTrusteeFile(name: string): boolean {
  return /^trustee\/(?:decrypted|decrypted\/\w+|ceremonies\/\d+)\.json$/.test(name)
}

export function openDecryptionRecords(
  directory: string,
  files: DurableFiles = systemFiles,
): DecryptionRecords {
  return new DecryptionRecords(directory, files)
}

export function createMemoryDecryptionRecords(): DecryptionRecords {
  return openDecryptionRecords('memory', createMemoryFiles())
}

// Later releases may add fields and kinds of decryption. The schemas are loose, so that this release
// preserves those additions when it rewrites a file.
const OF = z.looseObject({ network: z.string(), election: z.string(), trustee: z.string(), kind: z.string() })
const TALLY = OF.extend({ hash: z.string() })
const COUNTED = TALLY.extend({ voters: z.number() })
const DECRYPTED = z.looseObject({
  version: z.literal([1, 2]),
  restoredAt: z.iso.datetime().optional(),
  cause: z.string().optional(),
  isUndated: z.boolean().optional(),
  decryptions: z.array(COUNTED.extend({ at: z.string() })),
})
type DecryptedFile = z.infer<typeof DECRYPTED>
const ANSWERS = OF.omit({ kind: true }).extend({
  draft: z.string(),
  attempt: z.number(),
  steps: z.record(z.string(), z.string()),
  isEnded: z.boolean().optional(),
})
const CEREMONIES = z.looseObject({ version: z.literal(1), elections: z.array(ANSWERS) })
const WAITING = z.looseObject({
  version: z.literal(1),
  waiting: z.array(COUNTED.extend({ name: z.string(), closedAt: z.string(), reason: z.string() })),
})
const ALLOWED = z.looseObject({ version: z.literal(1), allowed: z.array(TALLY) })

/** Reads and writes the trustee's records. Each method reads the files again, and rejects if that fails. */
export class DecryptionRecords {
  readonly home: string
  readonly #files: DurableFiles
  /** Serialises the changes of files, which a node shares with the trustees of all its key sets. */
  readonly #changes = new Mutex()
  /** The waiting decryptions of each of these trustees. */
  readonly #waiting = new Map<string, readonly WaitingDecryption[]>()
  /** The latest known bytes of `decrypted.json`, parsed. Each decryption reads this long file four times. */
  #shared: { readonly bytes: Uint8Array; readonly content: DecryptedFile } | undefined

  constructor(home: string, files: DurableFiles) {
    this.home = home
    this.#files = files
  }

  async loadDecryption(subject: DecryptionOf): Promise<RecordedDecryption | undefined> {
    return (await this.#loadMatchingDecryptions(subject))[0]
  }

  /** Records a decryption durably. Rejects if another tally of the election is already recorded. */
  recordDecryption(decryption: RecordedDecryption): Promise<void> {
    return this.#changes.runExclusive(async () => {
      const known = await this.loadDecryption(decryption)
      if (known?.hash === decryption.hash) return
      if (known !== undefined)
        throw new NodeError(
          'failed',
          `election ${decryption.election}: tally ${known.hash} was decrypted, so ${decryption.hash} is refused`,
        )

      await this.#appendDecryption(decryption)
    })
  }

  /** Records a batch of tickets durably. Rejects if one of its tickets is recorded in another batch. */
  recordTicketBatchDecryption(batch: TicketDecryption): Promise<void> {
    return this.#changes.runExclusive(async () => {
      const earlierBatches = (await this.#loadMatchingDecryptions(batch)) as readonly TicketDecryption[]
      if (earlierBatches.some(({ hash }) => hash === batch.hash)) return

      const opened = new Set(earlierBatches.flatMap(({ tickets }) => tickets))
      const repeated = batch.tickets.find((ticket) => opened.has(ticket))
      if (repeated !== undefined)
        throw new NodeError(
          'failed',
          `election ${batch.election}: ticket ${repeated} was decrypted in another batch, so this one is refused`,
        )

      await this.#appendDecryption(batch)
    })
  }

  /** Reads the record of an election's key ceremony from the file `CEREMONY_PATHS[file]`. */
  async loadCeremonyRecord(file: number, subject: ElectionOf): Promise<CeremonyRecord | undefined> {
    const content = await this.#readJsonFile(ceremonyRecordPath(file), CEREMONIES)
    return content?.elections.find((entry) => isSameDecryption(entry, subject))
  }

  /** Returns the uuids of all elections whose key ceremony this trustee has recorded. */
  async loadCeremonyElectionUuids(subject: Omit<ElectionOf, 'election'>): Promise<readonly string[]> {
    const uuids: string[] = []
    for (const path of CEREMONY_PATHS)
      for (const entry of (await this.#readJsonFile(path, CEREMONIES))?.elections ?? [])
        if (entry.network === subject.network && entry.trustee === subject.trustee) uuids.push(entry.election)
    return uuids
  }

  /** Replaces the record of an election's key ceremony. Resolves when the new record is durable. */
  saveCeremonyRecord(file: number, answers: CeremonyRecord): Promise<void> {
    return this.#changes.runExclusive(async () => {
      const path = ceremonyRecordPath(file)
      const content = (await this.#readJsonFile(path, CEREMONIES)) ?? { version: 1, elections: [] }
      const others = content.elections.filter((entry) => !isSameDecryption(entry, answers))
      await this.#writeJsonFile(path, { ...content, elections: [...others, answers] })
    })
  }

  /**
   * Returns when this home was restored from a backup or found to be rolled back, in milliseconds since 1970.
   * Returns undefined if it has no such mark.
   */
  async loadRestoredAt(): Promise<number | undefined> {
    return (await this.loadRestoreMark())?.at
  }

  async loadRestoreMark(): Promise<TrusteeMark | undefined> {
    const { restoredAt, cause, isUndated = false } = await this.#loadDecryptionsFile()
    if (restoredAt === undefined) return undefined
    return { at: Date.parse(restoredAt), cause: cause as MarkCause | undefined, isUndated }
  }

  /** Raises the time of this mark, unless a newer mark has replaced it. Returns the home's mark. */
  dateRestoreMark(mark: TrusteeMark, at: number): Promise<TrusteeMark | undefined> {
    return this.#changes.runExclusive(async () => {
      const { isUndated: _, ...file } = await this.#loadDecryptionsFile()
      const restoredAt = new Date(Math.max(mark.at, at)).toISOString()
      if ((await this.loadRestoredAt()) === mark.at)
        await this.#writeJsonFile(DECRYPTED_PATH, { ...file, restoredAt })
      return this.loadRestoreMark()
    })
  }

  /** Marks the home. The time grows even if the clock is old, so that earlier early permissions lapse. */
  markRestored(now: number, cause: MarkCause = 'restored'): Promise<void> {
    return this.#changes.runExclusive(async () => {
      const restoredAt = new Date(Math.max(now, ((await this.loadRestoredAt()) ?? -1) + 1)).toISOString()
      await this.#writeJsonFile(DECRYPTED_PATH, {
        ...(await this.#loadDecryptionsFile()),
        restoredAt,
        cause,
        isUndated: true,
      })
    })
  }

  /** Replaces a damaged `decrypted.json` with the record of a restored home that knows no decryption. */
  async resetAsRestored(now: number): Promise<void> {
    await this.#writeJsonFile(DECRYPTED_PATH, {
      version: 1,
      decryptions: [],
      restoredAt: isoTime(now),
      cause: 'restored',
      isUndated: true,
    })
  }

  /** Rejects with `storage-damaged` if this file of the home is a damaged record. Ignores other files. */
  async requireUndamagedFile(name: string): Promise<void> {
    if (name === WAITING_PATH) await this.loadAwaitingPermission()
    else if (name === ALLOWED_PATH) await this.#loadPermissions()
    else if (CEREMONY_PATHS.includes(name)) await this.#readJsonFile(name, CEREMONIES)
    else if (isPermanentTrusteeFile(name)) await this.#loadDecryptionsFile(name)
  }

  async loadAwaitingPermission(): Promise<readonly WaitingDecryption[]> {
    const content = await this.#readJsonFile(WAITING_PATH, WAITING)
    return (content?.waiting ?? []) as unknown as readonly WaitingDecryption[]
  }

  /** Replaces the list of the trustee with this key, and keeps those of this process's other trustees. */
  saveAwaitingPermission(own: readonly WaitingDecryption[], trustee = ''): Promise<void> {
    return this.#changes.runExclusive(async () => {
      const waiting = [...this.#waiting.set(trustee, own).values()].flat()
      if (JSON.stringify(await this.loadAwaitingPermission()) === JSON.stringify(waiting)) return
      await this.#writeJsonFile(WAITING_PATH, { version: 1, waiting })
    })
  }

  async isAllowed(subject: DecryptionOf, hash: string): Promise<boolean> {
    return (await this.#loadPermissions()).some((entry) => isSameCount(entry, subject) && entry.hash === hash)
  }

  async allow({ network, election, trustee, kind }: DecryptionOf, hash: string): Promise<void> {
    const permission = { network, election, trustee, kind, hash }
    if (await this.isAllowed(permission, hash)) return
    await this.#writeJsonFile(ALLOWED_PATH, {
      version: 1,
      allowed: [...(await this.#loadPermissions()), permission],
    })
  }

  async #loadMatchingDecryptions(subject: DecryptionOf): Promise<readonly RecordedDecryption[]> {
    const [shared, separate] = [
      await this.#loadDecryptionsFile(),
      await this.#loadDecryptionsFile(electionDecryptionsPath(subject)),
    ]
    const entries = [...shared.decryptions, ...separate.decryptions]
    return entries.filter((entry) => isSameCount(entry, subject)) as RecordedDecryption[]
  }

  /** Adds a decryption to `decrypted.json` or, once that file is full, to the election's own file. */
  async #appendDecryption(decryption: RecordedDecryption): Promise<void> {
    const shared = await this.#loadDecryptionsFile()
    if (shared.version === 1) {
      const longer = { ...shared, decryptions: [...shared.decryptions, { ...decryption }] }
      const bytes = encodeJsonFile(longer, 2)
      this.#shared = { bytes, content: longer }
      if (bytes.length <= MAX_SHARED_RECORD_BYTES) return await this.#replaceFile(DECRYPTED_PATH, bytes)
      await this.#writeJsonFile(DECRYPTED_PATH, { ...shared, version: 2 })
    }

    const path = electionDecryptionsPath(decryption)
    const separate = await this.#loadDecryptionsFile(path)
    await this.#writeJsonFile(path, { ...separate, decryptions: [...separate.decryptions, decryption] })
  }

  async #loadDecryptionsFile(name = DECRYPTED_PATH): Promise<DecryptedFile> {
    const path = join(this.home, name)
    const bytes = await this.#files.read(path, MAX_DECRYPTIONS_BYTES)
    if (bytes === undefined) return { version: 1, decryptions: [] }

    if (this.#shared !== undefined && equalBytes(bytes, this.#shared.bytes)) return this.#shared.content
    const content = decodeTrusteeJsonFile(path, bytes, DECRYPTED)
    if (name === DECRYPTED_PATH) this.#shared = { bytes, content }
    return content
  }

  async #loadPermissions(): Promise<z.infer<typeof ALLOWED>['allowed']> {
    return (await this.#readJsonFile(ALLOWED_PATH, ALLOWED))?.allowed ?? []
  }

  async #readJsonFile<T>(name: string, schema: z.ZodType<T>): Promise<T | undefined> {
    const path = join(this.home, name)
    const bytes = await this.#files.read(path, MAX_DECRYPTIONS_BYTES)
    return bytes && decodeTrusteeJsonFile(path, bytes, schema)
  }

  #writeJsonFile(name: string, content: object): Promise<void> {
    return this.#replaceFile(name, encodeJsonFile(content, 2))
  }

  async #replaceFile(name: string, bytes: Uint8Array): Promise<void> {
    const path = join(this.home, name)
    await this.#files.prepare(path)
    await this.#files.replace(path, bytes)
  }
}

function decodeTrusteeJsonFile<T>(path: string, bytes: Uint8Array, schema: z.ZodType<T>): T {
  const parsed = schema.safeParse(fromJson(bytes))
  if (parsed.success) return parsed.data
  throw new NodeError(
    'storage-damaged',
    `${path} is damaged or of a later release: stop this trustee, and run psephos repair`,
  )
}

/**
 * Returns the path of the file that holds one election's decryptions. The file name is a hash of the uuid,
 * because uuids are case-sensitive and some file systems are not.
 */
function electionDecryptionsPath({ election }: ElectionOf): string {
  return `${DECRYPTED_FOLDER}/${sha256Hex(election)}.json`
}

type StoredOf = Readonly<Record<keyof DecryptionOf, string>>

function isSameCount(a: StoredOf, b: StoredOf): boolean {
  return isSameDecryption(a, b) && a.kind === b.kind
}

function isSameDecryption(a: ElectionOf, b: ElectionOf): boolean {
  return a.network === b.network && a.election === b.election && a.trustee === b.trustee
}
