/**
 * Keeps the clerk's keys open for a short time, in memory only. The codes lock with the registrar's key.
 * The registers and lists of names stay open until the clerk locks, because a polling desk needs them all day.
 */

import { collect, without } from '../../../core/base/lists.ts'
import { ignoreError } from '../../../core/base/unknown.ts'
import { publicKeyOf } from '../../../core/crypto/signatures.ts'
import { deriveFileKey, officeOf, type SecretKind } from '../../office/base/files/encryption.ts'
import { clearReadCaches } from '../../office/base/files/read-cache.ts'
import type { SigningKey } from '../../office/network/session.ts'
import { KEYS_OPEN_MS } from '../limits.ts'
import type { DeskFolder } from '../store/folder.ts'
import { type DeskOffice, OFFICES, openKey } from '../store/keys.ts'
import { encryptLists } from '../store/plain-lists.ts'

export class Keyring {
  readonly #folder: DeskFolder
  readonly #openMs: number
  readonly #open = new Map<DeskOffice, { readonly privateKey: Uint8Array; readonly until: number }>()
  readonly #separate: Keyring[] = []
  readonly #held = new Set<SigningKey>()
  /** The keys of the files that stay open until the clerk locks. */
  readonly #lasting = new Map<SecretKind, Uint8Array>()
  /** The personal data that was typed into unsent forms since the last locking (`unsent.ts`). */
  readonly edits: Map<string, { readonly encrypted: string; readonly plain: string }> = new Map()

  constructor(folder: DeskFolder, openMs: number = KEYS_OPEN_MS) {
    this.#folder = folder
    this.#openMs = openMs
  }

  /** When the last open key locks, also in a separate keyring. Undefined if all keys are locked. */
  get until(): number | undefined {
    // Timers stand still while a computer sleeps, so the clock decides, too.
    for (const [office, { until }] of this.#open) if (Date.now() >= until) this.#open.delete(office)
    const times = collect([...this.#open.values(), ...this.#separate], ({ until }) => until)
    return times.length === 0 ? undefined : Math.max(...times)
  }

  /** Returns the key of an office; undefined if it is locked. The keys of a practice are never locked. */
  async key(office: DeskOffice): Promise<SigningKey | undefined> {
    const isPractice = (await this.#folder.readGenesis())?.practice
    const privateKey = isPractice ? await openKey(this.#folder, office, '') : this.#openKey(office)
    return privateKey && { privateKey, publicKey: publicKeyOf(privateKey) }
  }

  /** Like {@link key}, but tries a passphrase on a locked key. It also opens the clerk's other key if it fits. */
  async unlock(office: DeskOffice, passphrase: string): Promise<SigningKey | undefined> {
    const key = await this.key(office)
    if (key || !passphrase) return key

    // The other key may be missing or damaged, which must not stop this signature.
    const others = without(OFFICES, [office]).map((second) =>
      this.#try(second, passphrase).catch(ignoreError),
    )
    await Promise.all([this.#try(office, passphrase), ...others])
    if (this.#lasting.size > 0) await encryptLists(this.#folder)
    return this.key(office)
  }

  /** Returns the key of the encrypted files of a kind; undefined if they are locked. */
  fileKey(kind: SecretKind): Uint8Array | undefined {
    const [held] = this.#held
    const privateKey = held?.privateKey ?? this.#openKey('registrar')
    if (privateKey && officeOf(kind) === 'registrar') return deriveFileKey(privateKey, kind)
    return [this, ...this.#separate].map((keyring) => keyring.#lasting.get(kind)).find(Boolean)
  }

  /** Keeps the files open until `work` ends, even if the registrar's `key` locks meanwhile. */
  holding<T>(key: SigningKey, work: () => Promise<T>): Promise<T> {
    const held = { ...key }
    this.#held.add(held)
    return work().finally(() => {
      this.#held.delete(held)
      if (this.until === undefined) clearReadCaches()
    })
  }

  /** Returns a keyring for one purpose, such as a meeting. It is unlocked apart, but also locks with this one. */
  separate(openMs: number): Keyring {
    this.#separate.push(new Keyring(this.#folder, openMs))
    return this.#separate.at(-1)!
  }

  lock(): void {
    this.#open.clear()
    this.#lasting.clear()
    this.edits.clear()
    clearReadCaches()
    for (const keyring of this.#separate) keyring.lock()
  }

  #openKey(office: DeskOffice): Uint8Array | undefined {
    return this.until ? this.#open.get(office)?.privateKey : undefined
  }

  async #try(office: DeskOffice, passphrase: string): Promise<void> {
    const privateKey = await openKey(this.#folder, office, passphrase)
    if (privateKey === undefined) return

    const kind = office === 'registrar' ? 'register' : 'names'
    this.#lasting.set(kind, deriveFileKey(privateKey, kind))
    const until = Date.now() + this.#openMs
    this.#open.set(office, { privateKey, until })
    setTimeout(
      () => this.#open.get(office)?.until === until && this.#open.delete(office),
      this.#openMs,
    ).unref()
  }
}
