/** Asks for the passphrase when a page needs encrypted codes or registers, and then repeats the request. */

import { randomUUID } from 'node:crypto'
import { LockedError, officeOf } from '../../../office/base/files/encryption.ts'
import type { Keyring } from '../../model/keyring.ts'
import { type DeskOffice, findListKind, heldKey, OFFICES } from '../../store/keys.ts'
import { oneOf } from '../../store/lists.ts'
import { pickFields, type SubmittedForm } from '../forms.ts'
import {
  type DeskPage,
  type DeskPageRequest,
  type DeskScreen,
  type FieldErrors,
  linkTo,
  type PageResponse,
} from '../page.ts'
import { buttonParagraph } from '../parts.ts'
import { paragraph } from './components.ts'
import { hiddenFields, postForm } from './fields.ts'
import { submitRow } from './patterns.ts'
import { unlocked, unlockField } from './unlock.ts'

type Submit = (request: DeskPageRequest) => Promise<PageResponse>

/** Each desk's last form that waits for the passphrase. It stays in memory, because it can have a file. */
const waiting = new WeakMap<Keyring, { readonly id: string; readonly submit: Submit }>()

export const unlockPage: DeskPage = {
  path: 'unlock',
  show: async (request) => {
    const { next = 'elections' } = request.query
    const office = officeOf(findListKind(request.folder))
    return (await request.keyring.key(office)) ? { goTo: next } : drawUnlockForm(request, office, { next })
  },
  submit: async (request, form) => {
    const fields = pickFields(form, ['next', 'form']) as Record<'next' | 'form', string>
    const office = oneOf(OFFICES, form.text('office')) ?? officeOf(findListKind(request.folder))
    const opened = await unlocked(request, office, form)
    if ('errors' in opened) return drawUnlockForm(request, office, fields, opened.errors)

    const last = waiting.get(request.keyring)
    if (last?.id !== fields.form) return { goTo: fields.next }
    waiting.delete(request.keyring)
    return last.submit(request)
  },
}

/** Answers a {@link LockedError} with the office whose key is needed. */
function toLockedOffice(error: unknown): DeskOffice {
  if (error instanceof LockedError) return officeOf(error.kind)
  throw error
}

/** Shows the page at the address `next`, or asks for the passphrase that it needs. */
export async function showUnlocked(
  request: DeskPageRequest,
  next: string,
  show: DeskPage['show'],
): Promise<PageResponse> {
  return show(request).catch((error: unknown) => drawUnlockForm(request, toLockedOffice(error), { next }))
}

/** Handles a form, or asks for each passphrase that it needs. Tries the form's own passphrase first. */
export async function submitUnlocked(
  request: DeskPageRequest,
  form: SubmittedForm,
  submit: Submit,
): Promise<PageResponse> {
  const answer = await submit(request).catch(toLockedOffice)
  if (typeof answer !== 'string') return answer

  const opened = await unlocked(request, answer, form)
  if ('key' in opened) return submit(request)

  const id = randomUUID()
  const election = form.text('election')
  waiting.set(request.keyring, { id, submit: (later) => submitUnlocked(later, form, submit) })
  const next = election ? linkTo('election', election) : 'elections'
  const errors = form.exact('passphrase') ? opened.errors : {}
  return drawUnlockForm(request, answer, { next, form: id }, errors)
}

async function drawUnlockForm(
  request: DeskPageRequest,
  office: DeskOffice,
  fields: Readonly<Record<string, string>>,
  errors: FieldErrors = {},
): Promise<DeskScreen> {
  const { texts, folder } = request
  const { title, story } = texts.safekeeping.unlock
  const form = postForm('unlock', [
    hiddenFields({ ...fields, office }),
    await unlockField(request, office, errors),
    submitRow(texts.continue),
  ])
  const hasKey = await heldKey(folder, office)
  return {
    title,
    errors,
    body: [paragraph(story), hasKey ? form : buttonParagraph('keys', texts.keys.title)],
  }
}
