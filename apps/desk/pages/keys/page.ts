/** The pages that list the clerk's administrator and registrar keys, and that create or import a key. */

import { mapAsync } from '../../../../core/base/lists.ts'
import { publicKeyOf } from '../../../../core/crypto/signatures.ts'
import { isValidPartyName } from '../../../../node/home/card.ts'
import { MAX_CARD_BYTES, MAX_NAME_LENGTH } from '../../../../node/home/limits.ts'
import { decodeKeyFile } from '../../../../node/keys/files/key-files.ts'
import { findPassphraseError, normalisePassphrase } from '../../../../node/keys/files/keystore.ts'
import type { Texts } from '../../../locales/compiled/desk.ts'
import { readInput } from '../../../office/base/files/read-write.ts'
import { cardFileOf } from '../../../office/founding/officer-keys.ts'
import type { SigningKey } from '../../../office/network/session.ts'
import {
  type DeskOffice,
  type HeldOffice,
  heldKey,
  heldOffices,
  isRemoved,
  keyPath,
  nameInNetwork,
  OFFICES,
  openKey,
  storeKey,
} from '../../store/keys.ts'
import type { SubmittedForm, UploadedFile } from '../forms.ts'
import { heading, type PageContent, paragraph, remark, section, withLink } from '../frame/components.ts'
import { savedFile } from '../frame/downloads.ts'
import { codeOf } from '../frame/errors.ts'
import { field, fileField, fileForm, hidden, OTHER_PASSPHRASE, postForm } from '../frame/fields.ts'
import type { LocalTexts } from '../frame/format.ts'
import { submitRow } from '../frame/patterns.ts'
import {
  type DeskPage,
  type DeskPageRequest,
  type DeskScreen,
  type FieldErrors,
  linkTo,
  type PageResponse,
} from '../page.ts'
import { buttonParagraph, linkParagraph, namedField, sideButton } from '../parts.ts'
import { checkForm, redrawing, refuseForm, requireFile } from '../refusals.ts'
import { findOldKeys } from './replace.ts'

export const keysPage: DeskPage = { path: 'keys', show: showKeys }
export const keyPage: DeskPage = {
  path: 'key',
  show: async (request) => drawKeyForms(request, officeOf(request.query.office)),
  submit: redrawing(submit, (request, errors, form) =>
    drawKeyForms(request, officeOf(form.text('office')), errors, form),
  ),
}
export const cardPage: DeskPage = {
  path: 'card',
  show: async ({ folder, query }) => {
    const office = officeOf(query.office)
    return savedFile(
      `${office}.card.json`,
      await readInput(cardFileOf(keyPath(folder, office)), MAX_CARD_BYTES),
      'json',
    )
  },
}

/** Parses the `office` parameter of a URL or a form. The default is `administrator`. */
export function officeOf(text: string | undefined): DeskOffice {
  return text === 'registrar' ? 'registrar' : 'administrator'
}

async function showKeys(request: DeskPageRequest): Promise<DeskScreen> {
  const { texts, folder } = request
  const held = await heldOffices(folder)
  const { offices, duties, none, getFor, title, story } = texts.keys
  const parts = await mapAsync(OFFICES, async (office) => {
    const key = held.find((holder) => holder.office === office)
    return section({}, [
      heading(offices[office]),
      remark(duties[office]),
      key
        ? await drawKeyStatus(request, key)
        : [paragraph(none), paragraph(sideButton('key', { office }, getFor[office]))],
    ])
  })

  const t = texts.replaceKey
  const links = [
    held.length > 0 && paragraph(withLink(t.forgotten, 'replace-key', t.title)),
    (await findOldKeys(request)).length > 0 && linkParagraph(linkTo('replace-key', { found: 1 }), t.found),
  ]

  return {
    title,
    body: [paragraph(story), parts, !request.network?.isPractice && links],
  }
}

async function drawKeyStatus(
  { texts, network }: DeskPageRequest,
  { office, name, publicKey }: HeldOffice,
): Promise<PageContent> {
  const t = texts.keys
  const { value: offices } = await network!.offices()
  if (!offices) return paragraph(t.unknownOffice({ name }))

  const known = nameInNetwork(offices, office, publicKey)
  if (known) return paragraph(t.inOffice({ name: known }))
  if (isRemoved(offices, office, publicKey))
    return [
      paragraph(texts.successor.removed),
      buttonParagraph(linkTo('replace-key', { office }), texts.replaceKey.title),
    ]

  return [
    buttonParagraph('reply', texts.invitation.reply),
    paragraph(t.notInOffice({ name })),
    paragraph(sideButton('card', { office }, t.card)),
    remark(t.cardStory),
  ]
}

/** Draws the fields that {@link takeNew} reads. */
export function newKeyFields(
  { keys: t }: LocalTexts,
  errors: FieldErrors,
  form?: SubmittedForm,
): PageContent {
  return [
    namedField(t, 'name', form?.text('name') ?? '', errors, {
      more: { autocomplete: 'organization' },
    }),
    field(
      { name: 'passphrase', label: t.newPassphrase, hint: t.newPassphraseHint, ...OTHER_PASSPHRASE },
      errors,
    ),
    field({ name: 'again', label: t.again, ...OTHER_PASSPHRASE }, errors),
  ]
}

function drawKeyForms(
  { texts }: DeskPageRequest,
  office: DeskOffice,
  errors: FieldErrors = {},
  form?: SubmittedForm,
): DeskScreen {
  const t = texts.keys

  return {
    title: t.getFor[office],
    back: ['keys', t.title],
    errors,
    body: [
      paragraph(t.duties[office]),
      heading(t.bring),
      fileForm('key', [
        hidden('office', office),
        fileField('file', t.file, errors),
        field(
          {
            name: 'file-passphrase',
            label: t.filePassphrase,
            hint: t.filePassphraseHint,
            type: 'password',
          },
          errors,
        ),
        submitRow(t.take, 'take'),
      ]),
      heading(t.new),
      postForm('key', [
        hidden('office', office),
        newKeyFields(texts, errors, form),
        submitRow(t.create, 'create'),
      ]),
    ],
  }
}

async function submit(request: DeskPageRequest, form: SubmittedForm): Promise<PageResponse> {
  const office = officeOf(form.text('office'))
  if (await heldKey(request.folder, office)) {
    // A double click sends the form again, with the passphrase of the key that it has just stored.
    const typed = form.exact('passphrase') || form.exact('file-passphrase')
    const isRepeated = await openKey(request.folder, office, typed)
    return { goTo: isRepeated ? 'backup' : linkTo('replace-key', { office }) }
  }

  await (form.does === 'take' ? takeFile : takeNew)(request, office, form)
  return { goTo: 'backup' }
}

/** Creates a key, unless the form has mistakes. */
export async function takeNew(
  { texts, folder }: DeskPageRequest,
  office: DeskOffice,
  form: SubmittedForm,
): Promise<void> {
  const t = texts.keys
  const name = form.text('name')
  const most = MAX_NAME_LENGTH
  const passphrase = normalisePassphrase(form.exact('passphrase'))
  checkForm({
    name: !isValidPartyName(name) && (name.length > most ? texts.letters.tooLong({ most }) : t.noName),
    passphrase: findPassphraseError(passphrase) && t.shortPassphrase,
    again: form.exact('passphrase') !== form.exact('again') && t.differ,
  })
  await storeKey(folder, { office, name }, passphrase)
}

/**
 * Imports a key file. Refuses a key that the network does not know, so that the clerk notices a wrong file at
 * once.
 */
async function takeFile(request: DeskPageRequest, office: DeskOffice, form: SubmittedForm): Promise<void> {
  const { texts, folder, network } = request
  const t = texts.keys
  const file = await requireFile(request, form, 'file')
  const passphrase = normalisePassphrase(form.exact('file-passphrase'))
  if (findPassphraseError(passphrase)) refuseForm({ 'file-passphrase': t.shortPassphrase })

  const key = await unlockKeyFile(file, office, passphrase).catch(
    refuseKeyFile(texts, 'file', 'file-passphrase'),
  )

  const offices = (await network!.offices()).value ?? refuseForm({ '': texts.errors['no-peer'] })
  const name = nameInNetwork(offices, office, key.publicKey) ?? refuseForm({ file: t.strangeKey })

  await storeKey(folder, { office, name }, passphrase, key.privateKey)
}

/** Returns a handler that shows an error of {@link unlockKeyFile} at the field of the file, or of its passphrase. */
export function refuseKeyFile(
  { keys: t }: Texts,
  file: string,
  passphrase: string,
): (error: unknown) => never {
  return (error) =>
    refuseForm(
      codeOf(error) === 'passphrase-wrong' ? { [passphrase]: t.wrongPassphrase } : { [file]: t.badFile },
    )
}

/** Decrypts a chosen key file. Throws `passphrase-wrong`, or another error for a wrong file. */
export async function unlockKeyFile(
  { name, bytes }: UploadedFile,
  office: DeskOffice,
  passphrase: string,
): Promise<SigningKey> {
  const privateKey = await decodeKeyFile(name, bytes, office, async () => passphrase)
  return { privateKey, publicKey: publicKeyOf(privateKey) }
}
