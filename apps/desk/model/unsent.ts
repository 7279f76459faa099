/**
 * Keeps what the clerk types into any form until that form has done its work. `pages/frame/keep-input.ts` is the
 * browser's part.
 *
 * A value counts as personal data unless its page is in `PUBLIC_PAGES`. It is then encrypted for the key that also guards
 * the imported lists. The public key suffices for that, so the clerk needs no passphrase while typing.
 */
import { randomUUID } from 'node:crypto'
import { toHex, utf8 } from '../../../core/base/bytes.ts'
import { publicKeyOf } from '../../../core/crypto/signatures.ts'
import { systemRandom } from '../../../node/system/random.ts'
import { claimsOf, encryptHandover, type HandoverStep, openHandover } from '../../office/acts/handover.ts'
import { officeOf } from '../../office/base/files/encryption.ts'
import type { SigningKey } from '../../office/network/session.ts'
import { ANSWERS_MAX } from '../limits.ts'
import { findListKind, heldKey } from '../store/keys.ts'
import { changeUnsent, loadUnsent } from '../store/unsent.ts'
import type { Desk } from './desk.ts'
import { PUBLIC_PAGES } from './public-pages.ts'

/** The value that the desk has drawn in a control, and the value that the clerk has given it. */
export type ControlEdit = readonly [drawn: string, typed: string]

/** A form, with the edits of some controls by their names. Null takes an edit back. */
export interface FormEdits {
  /** The id that `postForm` has given the form. */
  readonly form: string
  readonly path: string
  readonly election: string
  readonly edits: Readonly<Record<string, ControlEdit | null>>
}

type Keeper = Pick<Desk, 'folder' | 'keyring'>

/** The number of the newest request of each of the last browser windows, because requests can overtake each other. */
const turns = new Map<string, number>()

/** Notes a window's request. Returns false if a later one has already arrived. */
export function takeTurn(window: string, turn: number): boolean {
  if (turn <= (turns.get(window) ?? 0)) return false
  turns.set(window, turn)
  if (turns.size > ANSWERS_MAX) turns.delete(turns.keys().next().value!)
  return true
}

export function keepEdits(
  { folder, keyring }: Keeper,
  { form, path, election, edits }: FormEdits,
): Promise<void> {
  return changeUnsent(
    folder.path,
    (control) => control.form === form && Object.hasOwn(edits, control.name),
    async () => {
      const key = await heldKey(folder, officeOf(findListKind(folder)))
      return Object.entries(edits).flatMap(([name, edit]) => {
        if (edit === null) return []
        const control = { form, name, election, edit: JSON.stringify(edit) }
        if (PUBLIC_PAGES.test(path) && name !== 'pasted') return control

        const encrypted = key ? encrypt(control.edit, key) : randomUUID()
        keyring.edits.set(`${form} ${name}`, { encrypted, plain: control.edit })
        return { ...control, edit: encrypted, key: key ? toHex(key) : '' }
      })
    },
  )
}

/** Returns the edits of these forms, and whether others wait for the passphrase. */
export async function loadEdits(
  { folder, keyring }: Keeper,
  forms: readonly string[],
): Promise<{ readonly edits: Record<string, Record<string, ControlEdit>>; readonly isLocked: boolean }> {
  const edits: Record<string, Record<string, ControlEdit>> = {}
  let isLocked = false

  for (const { form, name, edit, key } of await loadUnsent(folder.path)) {
    if (!forms.includes(form)) continue
    const known = keyring.edits.get(`${form} ${name}`)
    let plain = key === undefined ? edit : known?.encrypted === edit ? known.plain : undefined
    const office = officeOf(findListKind(folder))
    const held = plain === undefined && (await heldKey(folder, office))
    if (held && toHex(held) === key) {
      const opened = await keyring.key(office)
      if (opened) plain = decrypt(edit, opened)
      else isLocked = true
    }
    if (plain !== undefined) edits[form] = { ...edits[form], [name]: JSON.parse(plain) }
  }
  return { edits, isLocked }
}

/** Forgets the edits of forms that are sent. Edits that wait for the passphrase stay, because the forms lacked them. */
export async function forgetEdits(keeper: Keeper, forms: readonly string[]): Promise<void> {
  const { edits, isLocked } = await loadEdits(keeper, forms)
  await changeUnsent(
    keeper.folder.path,
    ({ form, name }) => forms.includes(form) && (!isLocked || edits[form]?.[name] !== undefined),
  )
}

function stepFor(...registrars: readonly Uint8Array[]): HandoverStep {
  return { networkId: new Uint8Array(32), election: '', step: 'unsent', registrars }
}

/** Encrypts a text as a handover whose sender is a one-time key. */
function encrypt(text: string, recipient: Uint8Array): string {
  const privateKey = systemRandom(32)
  const sender = { privateKey, publicKey: publicKeyOf(privateKey) }
  return Buffer.from(encryptHandover({ text: utf8(text) }, stepFor(recipient), sender)).toString('base64')
}

function decrypt(encrypted: string, key: SigningKey): string {
  const file = Buffer.from(encrypted, 'base64')
  return Buffer.from(openHandover(file, stepFor(claimsOf(file).sender), key).text!).toString()
}
