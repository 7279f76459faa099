/**
 * The page for a forgotten passphrase or a removed key. It puts the old key aside, so that the clerk can get a new
 * one, and takes the old key or its files back if the passphrase turns up.
 */

import { toHex } from '../../../../core/base/bytes.ts'
import { inTurn } from '../../../office/base/files/change-file.ts'
import { html } from '../../../office/base/format/html.ts'
import type { SigningKey } from '../../../office/network/session.ts'
import type { DeskFolder } from '../../store/folder.ts'
import {
  type DeskOffice,
  hasPublicKey,
  heldKey,
  heldOffices,
  isRemoved,
  keyPath,
  nameInNetwork,
  OFFICES,
  type StoredKey,
  unlockKey,
} from '../../store/keys.ts'
import { bringFilesBack, hasFilesAside } from '../../store/old-files.ts'
import { listOldKeys, putKeyAside, useKeyAgain } from '../../store/old-keys.ts'
import type { SubmittedForm } from '../forms.ts'
import { details, heading, list, type PageContent, paragraph, withLink } from '../frame/components.ts'
import { checkbox, field, fieldGroup, hidden, OTHER_PASSPHRASE, postForm } from '../frame/fields.ts'
import { goToPage, submitRow } from '../frame/patterns.ts'
import { unlocked, unlockField } from '../frame/unlock.ts'
import {
  type DeskPage,
  type DeskPageRequest,
  type DeskScreen,
  type FieldErrors,
  linkTo,
  type PageResponse,
  type ScreenNotice,
} from '../page.ts'
import { buttonParagraph } from '../parts.ts'
import { orRefuse, redrawing, refuseForm } from '../refusals.ts'

const PATH = 'replace-key'

export const replaceKeyPage: DeskPage = {
  path: PATH,
  show: async (request) => (request.network?.isPractice ? { goTo: 'keys' } : drawReplacement(request)),
  submit: redrawing(async (request, form) => {
    if (request.network?.isPractice) return { goTo: 'keys' }
    if (request.work.isRunning) refuseForm({ '': request.texts.replaceKey.busy })
    return inTurn(request.folder.path, () => (form.does === 'reopen' ? reopen : putAside)(request, form))
  }, drawReplacement),
}

/** Leads here from any page that has refused a passphrase, and from all pages while a key is removed. */
export async function findKeyNotices(
  { texts, folder, network }: DeskPageRequest,
  path: string,
  errors: FieldErrors = {},
): Promise<readonly ScreenNotice[]> {
  const t = texts.replaceKey
  const notice = (sentence: string, query = {}): readonly ScreenNotice[] => [
    { rank: 'act', deadline: 0, content: paragraph(withLink(sentence, linkTo(PATH, query), t.title)) },
  ]
  if (!network || path === PATH) return []
  if (errors.passphrase === texts.errors['passphrase-wrong']) return notice(t.forgotten)
  if (path === 'keys') return []

  for (const { office, publicKey } of await heldOffices(folder).catch(() => [])) {
    // A desk whose keys are among the last known members never waits for the network here.
    if (nameInNetwork({ next: network.members }, office, publicKey)) continue
    const offices = (await network.offices()).value
    if (offices && isRemoved(offices, office, publicKey)) return notice(t.removed[office], { office })
  }
  return []
}

async function drawReplacement(request: DeskPageRequest, errors: FieldErrors = {}): Promise<DeskScreen> {
  const { texts, folder, query } = request
  const t = texts.replaceKey
  const frame = { title: t.title, back: ['keys', texts.keys.title] as const, errors }
  if (query.done !== undefined)
    return { ...frame, body: [paragraph(t.reopened), buttonParagraph('elections', texts.continue)] }

  const held = await heldOffices(folder)
  const isRegistrar = held.some(({ office }) => office === 'registrar')
  const ticks = held.map(({ office, publicKey }) => [
    hidden(`${office}-key`, toHex(publicKey)),
    checkbox(office, texts.keys.offices[office], query.office === office),
  ])
  const replacing = [
    paragraph(t.story),
    heading(t.lostTitle),
    list([t.lostRights, isRegistrar && t.lostCodes, isRegistrar ? t.lostRegisters : t.lostLists]),
    heading(t.stepsTitle),
    list([t.stepKey, t.stepCard, t.stepSuccessor, isRegistrar && t.stepRegister], 'numbers'),
    postForm(PATH, [fieldGroup(html`${t.which}`, ticks), submitRow(t.putAside, 'aside')]),
  ]

  const old = await findOldKeys(request)
  const isOpen = query.found !== undefined || held.length === 0 || !!(errors.old ?? errors.passphrase)
  return {
    ...frame,
    body: [
      old.length > 0 && details(t.found, await drawReopening(request, errors), isOpen),
      held.length > 0 ? replacing : buttonParagraph('keys', texts.keys.title, 'secondary'),
    ],
  }
}

async function drawReopening(request: DeskPageRequest, errors: FieldErrors): Promise<PageContent> {
  const { texts, folder, keyring, network } = request
  const t = texts.replaceKey
  const offices = (await network?.offices())?.value
  let locked: DeskOffice | undefined
  for (const key of await listOldKeys(folder)) {
    // While the old key holds its office, it comes back itself, and its files stay as they are.
    const isLeft = !(offices && nameInNetwork(offices, key.office, key.publicKey))
    const isLocked = (await heldKey(folder, key.office)) && !(await keyring.key(key.office))
    if (isLocked && (isLeft || errors.passphrase) && (await hasFilesToOpen(folder, key))) locked = key.office
  }

  return postForm(PATH, [
    paragraph(t.foundStory),
    field({ name: 'old', label: t.oldPassphrase, ...OTHER_PASSPHRASE }, errors),
    locked &&
      (await unlockField({ ...request, texts: { ...texts, passphrase: t.newPassphrase } }, locked, errors)),
    submitRow(t.reopen, 'reopen', 'secondary'),
  ])
}

/** The desk's own key can have files aside, too: after an interruption, or if the clerk has imported it again. */
export async function findOldKeys({
  folder,
}: Pick<DeskPageRequest, 'folder'>): Promise<readonly StoredKey[]> {
  const keys = await listOldKeys(folder)
  for (const held of await heldOffices(folder))
    if (await hasFilesAside(folder, held.publicKey))
      keys.push({ ...held, path: keyPath(folder, held.office) })
  return keys
}

/** A registrar's key also opens the secrets of check numbers, which do not always lie aside. */
async function hasFilesToOpen(folder: DeskFolder, { office, publicKey }: StoredKey): Promise<boolean> {
  return office === 'registrar' || hasFilesAside(folder, publicKey)
}

async function putAside(request: DeskPageRequest, form: SubmittedForm): Promise<PageResponse> {
  const { texts, folder, keyring } = request
  if (!OFFICES.some((office) => form.isYes(office))) refuseForm({ '': texts.replaceKey.noneChosen })

  keyring.lock()
  // The form names its keys, so that a second click or an old window leaves a new key alone.
  for (const { office, publicKey } of await heldOffices(folder))
    if (form.isYes(office) && form.text(`${office}-key`) === toHex(publicKey))
      await putKeyAside(folder, office)
  return { goTo: 'keys' }
}

async function reopen(request: DeskPageRequest, form: SubmittedForm): Promise<PageResponse> {
  const { texts, folder, keyring, network } = request
  const opened: (StoredKey & SigningKey)[] = []
  for (const key of await findOldKeys(request)) {
    const privateKey = await unlockKey(key, form.exact('old'))
    if (privateKey) opened.push({ ...key, privateKey })
  }
  if (opened.length === 0) refuseForm({ old: texts.errors['passphrase-wrong'] })

  const offices = (await network?.offices())?.value ?? refuseForm({ '': texts.errors['no-peer'] })
  for (const key of opened) {
    const isInOffice = (publicKey?: Uint8Array): boolean =>
      !!publicKey && !!nameInNetwork(offices, key.office, publicKey)
    if (!isInOffice(key.publicKey) || isInOffice(await heldKey(folder, key.office))) continue
    keyring.lock()
    await useKeyAgain(folder, key)
  }

  let needsKey = false
  for (const key of opened) {
    if (!(await hasFilesToOpen(folder, key))) continue
    const currentKey = await heldKey(folder, key.office)
    needsKey ||= !currentKey
    if (!currentKey) continue

    const present =
      opened.find(hasPublicKey(currentKey)) ?? orRefuse(await unlocked(request, key.office, form)).key
    const bringBack = (): Promise<void> => bringFilesBack(folder, key, present)
    await (key.office === 'registrar' ? keyring.holding(present, bringBack) : bringBack())
  }
  if (needsKey) refuseForm({ '': texts.replaceKey.needsKey })
  return goToPage(PATH, { done: 1 })
}
