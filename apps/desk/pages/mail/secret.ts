/**
 * Asks for the secret of the mail server: a password, Microsoft's client secret, or Google's key file. The
 * desk keeps the secret only in memory.
 */

import { isDeepStrictEqual } from 'node:util'
import type { Html } from '../../../office/base/format/html.ts'
import type { MailServer } from '../../../office/mail/server.ts'
import type { DeskFolder } from '../../store/folder.ts'
import type { SubmittedForm } from '../forms.ts'
import { codeOf } from '../frame/errors.ts'
import { field } from '../frame/fields.ts'
import type { DeskPageRequest, FieldErrors } from '../page.ts'

/** The ways to sign in. Each is also the name of the field for its secret. */
export const SIGN_INS = ['password', 'microsoft', 'google'] as const
export type SignIn = (typeof SIGN_INS)[number]

export function signInOf({ oauth }: MailServer): SignIn {
  return oauth?.kind ?? 'password'
}

/** The secret of each running desk, with the settings for which the clerk gave it. */
const secrets = new WeakMap<DeskFolder, { readonly secret: string; readonly server: MailServer }>()

/** Returns the settings that decide where a secret goes, and in which form. */
function routeOf({ host, port, encryption, user, oauth }: MailServer): readonly unknown[] {
  return [host, port, encryption, user, oauth]
}

/** Returns the remembered secret, unless these settings would send it elsewhere or in another form. */
function knownSecret(folder: DeskFolder, server: MailServer): string | undefined {
  const known = secrets.get(folder)
  return known && isDeepStrictEqual(routeOf(known.server), routeOf(server)) ? known.secret : undefined
}

/** Draws the field for a secret. If the desk knows the secret, the field can stay empty. */
export function secretField(
  { texts, folder }: DeskPageRequest,
  server: MailServer,
  name: SignIn,
  errors: FieldErrors,
): Html {
  const t = texts.mail
  const isKnown = name === signInOf(server) && knownSecret(folder, server) !== undefined
  const label = name === 'password' ? t.password : t.secrets[name]
  const hint = isKnown ? t.secretKnown : t.secretHint
  return field({ name, label, hint, type: name === 'google' ? 'file' : 'password' }, errors)
}

/** Draws the field for the server's secret, if the server needs one and the desk does not know it. */
export function secretPrompt(
  request: DeskPageRequest,
  server: MailServer,
  errors: FieldErrors,
): Html | undefined {
  const isNeeded = server.user !== '' && knownSecret(request.folder, server) === undefined
  return isNeeded ? secretField(request, server, signInOf(server), errors) : undefined
}

/** Returns the secret from the form, or else from memory. Undefined if a needed secret is missing. */
export async function secretFrom(
  { folder }: DeskPageRequest,
  server: MailServer,
  form: SubmittedForm,
): Promise<string | undefined> {
  const signIn = signInOf(server)
  const typed = {
    password: form.exact('password'),
    microsoft: form.text('microsoft'),
    google: new TextDecoder().decode((await form.file('google'))?.bytes),
  }
  return typed[signIn] || (knownSecret(folder, server) ?? (server.user === '' ? '' : undefined))
}

/** Returns the form error for a missing secret. */
export function missingSecret({ texts }: DeskPageRequest, server: MailServer): FieldErrors {
  const signIn = signInOf(server)
  return { [signIn]: signIn === 'google' ? texts.noFile : texts.mailServer.faults[signIn] }
}

export function rememberSecret(folder: DeskFolder, server: MailServer, secret: string): void {
  if (secret !== '') secrets.set(folder, { secret, server })
}

const WRONG_SECRET = ['mail-login-refused', 'mail-password-off', 'mail-key-invalid', 'mail-token-denied']

/** Runs `act`. If the secret is refused, forgets it, so that the clerk is asked again. */
export async function withSecret<T>(folder: DeskFolder, act: () => Promise<T>): Promise<T> {
  return act().catch((error: unknown) => {
    if (WRONG_SECRET.includes(codeOf(error) ?? '')) secrets.delete(folder)
    throw error
  })
}
