/**
 * The page that turns an empty desk into a lost one, from the clerk's keys and one file. Anybody can encrypt a
 * file to the clerk. So its network counts only if the clerk's own key has signed it, or the clerk types its id.
 */

import { equalBytes } from '../../../../core/base/index.ts'
import { publicKeyOf } from '../../../../core/crypto/index.ts'
import {
  decodeOrDecryptKeyFile,
  findPassphraseError,
  normalisePassphrase,
} from '../../../../node/home/index.ts'
import { claimsOf, openHandover } from '../../../office/acts/index.ts'
import { isFailure } from '../../../office/base/index.ts'
import { fetchDictatedTrust } from '../../../office/founding/index.ts'
import { knownPeers, type SigningKey } from '../../../office/network/index.ts'
import { resolveElection } from '../../model/members.ts'
import { NetworkCache } from '../../model/network-cache.ts'
import { type CarriedNetwork, networkIn } from '../../model/safekeeping/network-parts.ts'
import { restoreVote } from '../../model/safekeeping/restore.ts'
import { ElectionFolder } from '../../store/election.ts'
import {
  type DeskOffice,
  heldKey,
  nameInNetwork,
  noteKeyBackup,
  OFFICES,
  storeKey,
} from '../../store/keys.ts'
import type { SubmittedForm } from '../forms.ts'
import { paragraph } from '../frame/components.ts'
import { codeOf, errorText } from '../frame/errors.ts'
import { DICTATED, field, fileField, fileForm } from '../frame/fields.ts'
import { submitRow } from '../frame/patterns.ts'
import type { DeskPage, DeskPageRequest, DeskScreen, FieldErrors, RedirectResponse } from '../page.ts'
import { awaitRestore } from './restore.ts'

export const recoverPage: DeskPage = {
  path: 'recover',
  needsNoNetwork: true,
  show: async (request) => (request.network ? { goTo: 'elections' } : drawForm(request)),
  submit: async (request, form) => {
    if (request.network) return { goTo: 'elections' }
    try {
      const answer = await recover(request, form)
      return 'goTo' in answer ? answer : drawForm(request, answer.errors, form)
    } catch (error) {
      if (!isFailure(error)) throw error
      return drawForm(request, { '': errorText(request.texts, error) }, form)
    }
  },
}

type Refused = { readonly errors: FieldErrors }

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
        field(
          { name: 'id', label: texts.network.id, hint: t.idHint, value: form?.text('id') ?? '', ...DICTATED },
          errors,
        ),
        submitRow(restore.take),
      ]),
    ],
  }
}

async function recover(request: DeskPageRequest, form: SubmittedForm): Promise<RedirectResponse | Refused> {
  const { texts, folder, keyring } = request
  const file = await form.file('file')
  if (file === undefined) return { errors: { file: texts.noFile } }

  const passphrase = normalisePassphrase(form.exact('passphrase'))
  const keys = await openKeys(request, form, passphrase)
  if ('errors' in keys) return keys

  const key = keys.get('registrar')!
  const carried = await trustNetwork(request, file.bytes, key, form.text('id'))
  if ('errors' in carried) return carried

  const network = new NetworkCache(carried.trust, carried.settings)
  try {
    const offices = await (await network.client()).genesis()
    const holders = [...keys].map(([office, key]) => ({
      office,
      own: key,
      name: nameInNetwork(offices, office, key.publicKey),
    }))
    if (holders.some(({ name }) => name === undefined)) return { errors: { keys: texts.keys.strangeKey } }

    const { election } = claimsOf(file.bytes)
    const vote = await resolveElection(network, new ElectionFolder(folder, election))
    if (vote.members.length === 0) return { errors: { '': texts.errors['no-peer'] } }

    for (const { office, own: key, name = '' } of holders) {
      const held = await heldKey(folder, office)
      if (!held || !equalBytes(held, key.publicKey))
        await storeKey(folder, { office, name }, key.privateKey, { passphrase })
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
): Promise<ReadonlyMap<DeskOffice, SigningKey> | Refused> {
  if (findPassphraseError(passphrase) !== undefined)
    return { errors: { passphrase: texts.keys.shortPassphrase } }

  const files = await form.files('keys')
  const keys = new Map<DeskOffice, SigningKey>()
  for (const { name, bytes } of files.slice(0, OFFICES.length)) {
    // A key file does not say which office it is for. With another one, its passphrase seems wrong.
    const [likely, other] = name.includes(OFFICES[0]) ? OFFICES : [OFFICES[1], OFFICES[0]]
    const openAs = async (office: DeskOffice): Promise<void> => {
      const privateKey = await decodeOrDecryptKeyFile(name, bytes, office, async () => passphrase)
      keys.set(office, { privateKey, publicKey: publicKeyOf(privateKey) })
    }
    const code = await openAs(likely)
      .catch(() => openAs(other))
      .catch(codeOf)
    if (code === 'passphrase-wrong') return { errors: { passphrase: texts.keys.wrongPassphrase } }
  }

  return keys.has('registrar') && keys.size === files.length
    ? keys
    : { errors: { keys: texts.safekeeping.recover.keysHint } }
}

async function trustNetwork(
  { texts }: DeskPageRequest,
  file: Uint8Array,
  key: SigningKey,
  id: string,
): Promise<CarriedNetwork | Refused> {
  const t = texts.network
  const { sender, ...claims } = claimsOf(file)
  const carried = networkIn(openHandover(file, { ...claims, registrars: [sender] }, key))
  if (carried === undefined) return { errors: { file: texts.safekeeping.recover.noNetwork } }
  if (carried.trust.genesis.practice) return { errors: { file: texts.practice.notReal } }
  if (equalBytes(sender, key.publicKey)) return carried

  if (id === '') return { errors: { id: t.noId } }
  const { peers } = carried.settings
  const dictated = await fetchDictatedTrust(
    carried.trust,
    peers.length > 0 ? peers : knownPeers(carried.trust),
    id,
  )
  // Peers' answers are verified, but a voters' page would go into letters unchecked.
  if ('trust' in dictated) return { ...carried, ...dictated, settings: { peers, page: [], contact: '' } }
  const { mismatch } = dictated
  return { errors: { id: 'count' in mismatch ? t.idLength(mismatch) : t.otherNetwork(mismatch) } }
}
