/** Asks for the passphrase while a key is locked, and locks the keys on request. */
import { html } from '../../../office/base/format/html.ts'
import type { SigningKey } from '../../../office/network/session.ts'
import { KEYS_OPEN_MS } from '../../limits.ts'
import type { DeskOffice } from '../../store/keys.ts'
import type { SubmittedForm } from '../forms.ts'
import type { DeskPage, DeskPageRequest, FieldErrors } from '../page.ts'
import type { PageContent } from './components.ts'
import { field } from './fields.ts'

export const lockPage: DeskPage = {
  path: 'lock',
  show: async () => ({ goTo: 'elections' }),
  submit: async ({ keyring }) => {
    keyring.lock()
    return { goTo: 'elections' }
  },
}

/** Draws the field for the passphrase if the key is locked. Password managers use the hidden user name. */
export async function unlockField(
  { texts, keyring }: DeskPageRequest,
  office: DeskOffice,
  errors: FieldErrors = {},
): Promise<PageContent> {
  const hint = texts.signing.staysOpen({ minutes: KEYS_OPEN_MS / 60_000 })
  return (
    !(await keyring.key(office)) && [
      html`<input type="text" name="username" value="${office}" autocomplete="username" hidden>`,
      field({ name: 'passphrase', label: texts.passphrase, hint, type: 'password' }, errors),
    ]
  )
}

/** Returns the key for a form with an {@link unlockField}, or the form's errors. */
export async function unlocked(
  { texts, keyring }: DeskPageRequest,
  office: DeskOffice,
  form: SubmittedForm,
): Promise<{ readonly key: SigningKey } | { readonly errors: FieldErrors }> {
  const typed = form.exact('passphrase')
  const key = await keyring.unlock(office, typed)
  return key
    ? { key }
    : { errors: { passphrase: typed ? texts.errors['passphrase-wrong'] : texts.signing.locked } }
}
