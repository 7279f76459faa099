/**
 * The page that turns an empty desk into a lost one, from the clerk's keys and one file. Anybody can encrypt a
 * file to the clerk. So its network counts only if the clerk's own key has signed it, or the clerk types its id.
 */

import { equalBytes } from '../../../../core/base/bytes.ts'
import { findPassphraseError, normalisePassphrase } from '../../../../node/keys/files/keystore.ts'
import { claimsOf, openHandover } from '../../../office/acts/handover.ts'
import { isFailure } from '../../../office/base/error.ts'
import { fetchDictatedTrust } from '../../../office/founding/checkpoint.ts'
import { knownPeers } from '../../../office/network/connection.ts'
import type { SigningKey } from '../../../office/network/session.ts'
import { folderOf } from '../../model/desk.ts'
import { resolveElection } from '../../model/members.ts'
import { NetworkCache } from '../../model/network-cache.ts'
import { type CarriedNetwork, networkIn } from '../../model/safekeeping/network-parts.ts'
import { restoreVote } from '../../model/safekeeping/restore.ts'
import {
  type DeskOffice,
  heldKey,
  isSameKey,
  nameInNetwork,
  noteKeyBackup,
  OFFICES,
  storeKey,
} from '../../store/keys.ts'
import type { SubmittedForm } from '../forms.ts'
import { paragraph } from '../frame/components.ts'
import { codeOf, errorText } from '../frame/errors.ts'
import { field, fileField, fileForm } from '../frame/fields.ts'
import { submitRow } from '../frame/patterns.ts'
import { unlockKeyFile } from '../keys/page.ts'
import { describeMismatch, dictatedField } from '../network/checkpoint.ts'
import type { DeskPage, DeskPageRequest, DeskScreen, FieldErrors, RedirectResponse } from '../page.ts'
import { redrawing, refuseForm, requireFile } from '../refusals.ts'
import { awaitRestore } from './restore.ts'

export const recoverPage: DeskPage = {
  path: 'recover',
  needsNoNetwork: true,
  show: async (request) => (request.network ? { goTo: 'elections' } : drawForm(request)),
  submit: redrawing(async (request, form) => {
    if (request.network) return { goTo: 'elections' }
    return recover(request, form).catch((error: unknown) => {
      if (!isFailure(error)) throw error
      refuseForm({ '': errorText(request.texts, error) })
    })
  }, drawForm),
}

function drawForm({ texts }: DeskPageRequest, errors: FieldErrors = {}, form?: SubmittedForm): DeskScreen {
  const { recover: t, restore } = texts.safekeeping
  return {
    title: t.title,
    back: ['network', texts.back],
    errors,
    body: [
      paragraph(restore.story),
      paragraph(restore.newer),
      fileForm('recover', [
        fileField('file', restore.file, errors),
        field(
          { name: 'keys', label: t.keys, hint: t.keysHint, type: 'file', more: { multiple: true } },
          errors,
        ),
        field({ name: 'passphrase', label: texts.passphrase, type: 'password' }, errors),
        dictatedField('id', texts.network.id, t.idHint, errors, form),
        submitRow(restore.take),
      ]),
    ],
  }
}

async function recover(request: DeskPageRequest, form: SubmittedForm): Promise<RedirectResponse> {
  const { texts, folder, keyring } = request
  const file = await requireFile(request, form, 'file')

  const passphrase = normalisePassphrase(form.exact('passphrase'))
  const keys = await openKeys(request, form, passphrase)

  const key = keys.get('registrar')!
  const carried = await trustNetwork(request, file.bytes, key, form.text('id'))

  const network = new NetworkCache(carried.trust, carried.settings)
  try {
    const offices = await (await network.client()).genesis()
    const holders = [...keys].map(([office, own]) => ({
      office,
      own,
      name: nameInNetwork(offices, office, own.publicKey) ?? refuseForm({ keys: texts.keys.strangeKey }),
    }))

    const { election } = claimsOf(file.bytes)
    const vote = await resolveElection(network, folderOf(request, election))
    if (vote.members.length === 0) refuseForm({ '': texts.errors['no-peer'] })

    for (const { office, own, name } of holders) {
      if (!isSameKey(await heldKey(folder, office), own.publicKey))
        await storeKey(folder, { office, name }, passphrase, own.privateKey)
      await noteKeyBackup(folder, office)
    }

    await folder.setNetwork(carried.genesis, carried.settings, carried.trust)
    await keyring.unlock('registrar', passphrase)
    return await awaitRestore(request, election, () =>
      restoreVote({ ...request, network }, vote, file.bytes, key),
    )
  } finally {
    await network.stop()
  }
}

/** Opens the chosen key files. One of them must be a registrar's. */
async function openKeys(
  { texts }: DeskPageRequest,
  form: SubmittedForm,
  passphrase: string,
): Promise<ReadonlyMap<DeskOffice, SigningKey>> {
  if (findPassphraseError(passphrase)) refuseForm({ passphrase: texts.keys.shortPassphrase })

  const files = await form.files('keys')
  const keys = new Map<DeskOffice, SigningKey>()
  for (const file of files.slice(0, OFFICES.length)) {
    // A key file does not say which office it is for. With another one, its passphrase seems wrong.
    const [likely, other] = file.name.includes(OFFICES[0]) ? OFFICES : [OFFICES[1], OFFICES[0]]
    const openAs = async (office: DeskOffice): Promise<void> => {
      keys.set(office, await unlockKeyFile(file, office, passphrase))
    }
    const code = await openAs(likely)
      .catch(() => openAs(other))
      .catch(codeOf)
    if (code === 'passphrase-wrong') refuseForm({ passphrase: texts.keys.wrongPassphrase })
  }

  return keys.has('registrar') && keys.size === files.length
    ? keys
    : refuseForm({ keys: texts.safekeeping.recover.keysHint })
}

async function trustNetwork(
  { texts }: DeskPageRequest,
  file: Uint8Array,
  key: SigningKey,
  id: string,
): Promise<CarriedNetwork> {
  const { sender, ...claims } = claimsOf(file)
  const carried = networkIn(openHandover(file, { ...claims, registrars: [sender] }, key))
  if (!carried) refuseForm({ file: texts.safekeeping.recover.noNetwork })
  if (carried.trust.genesis.practice) refuseForm({ file: texts.practice.notReal })
  if (equalBytes(sender, key.publicKey)) return carried

  if (id === '') refuseForm({ id: texts.network.noId })
  const { peers } = carried.settings
  const dictated = await fetchDictatedTrust(
    carried.trust,
    peers.length > 0 ? peers : knownPeers(carried.trust),
    id,
  )
  // Peers' answers are verified, but a voters' page would go into letters unchecked.
  if ('trust' in dictated) return { ...carried, ...dictated, settings: { peers, page: [], contact: '' } }
  refuseForm({ id: describeMismatch(texts, dictated) })
}
