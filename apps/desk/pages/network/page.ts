/**
 * The desk's first screen. It offers the practice and an invitation. A fold takes a network's web address or
 * genesis file instead. The desk then checks that the network's id matches the id that the clerk was given.
 */

import { lastCheckpointChangeOf, parsePageAddress, presentId } from '../../../../client/index.ts'
import { networkIdOf, parseGenesis } from '../../../../core/ledger/index.ts'
import { type Html, html, idText } from '../../../office/base/index.ts'
import { fetchDictatedTrust, hasOtherValidators } from '../../../office/founding/index.ts'
import { knownPeers, readSite } from '../../../office/network/index.ts'
import type { SubmittedForm } from '../forms.ts'
import {
  actions,
  details,
  facts,
  heading,
  largePanel,
  link,
  linkButton,
  paragraph,
  remark,
  type TagAttributes,
} from '../frame/components.ts'
import { codeOf, errorDetails } from '../frame/errors.ts'
import { field, fileForm, VERBATIM } from '../frame/fields.ts'
import { formatOf } from '../frame/format.ts'
import { submitRow, withContentAbove } from '../frame/patterns.ts'
import {
  type DeskPage,
  type DeskPageRequest,
  type DeskScreen,
  type FieldErrors,
  hasErrors,
  type PageResponse,
} from '../page.ts'
import { entranceForm } from '../practice/entrance.ts'
import { checkpointForm, renewCheckpoint } from './checkpoint.ts'

export const networkPage: DeskPage = { path: 'network', needsNoNetwork: true, show, submit }

async function show(request: DeskPageRequest): Promise<DeskScreen> {
  return request.network === undefined ? drawChoice(request, {}) : drawNetwork(request)
}

async function drawChoice(
  request: DeskPageRequest,
  errors: FieldErrors,
  form?: SubmittedForm,
): Promise<DeskScreen> {
  const { texts } = request
  const t = texts.network
  const typed = (name: 'address' | 'id', lines: number, attributes: TagAttributes): Html => {
    const value = form?.text(name) ?? ''
    const more = { ...VERBATIM, ...attributes }
    return field({ name, label: t[name], hint: t[`${name}Hint`], value, lines, more }, errors)
  }

  const connecting = fileForm('network', [
    typed('address', 1, { inputmode: 'url' }),
    details(
      t.orFile,
      field({ name: 'genesis', label: t.orFile, hint: t.orFileHint, type: 'file' }, errors),
      errors.genesis !== undefined,
    ),
    typed('id', 2, { class: 'id' }),
    submitRow(t.find, undefined, 'secondary'),
  ])

  return {
    title: t.title,
    errors,
    body: [
      heading(texts.practice.newHere),
      await entranceForm(request),
      heading(texts.practice.real),
      paragraph(texts.practice.realStory),
      actions(
        linkButton('invitation', texts.practice.invited, 'secondary'),
        link('recover', texts.safekeeping.recover.title),
      ),
      details(
        texts.practice.uninvited,
        [paragraph(link('operator', texts.practice.operator.title)), connecting],
        form !== undefined,
      ),
    ],
  }
}

async function drawNetwork(
  request: DeskPageRequest,
  errors: FieldErrors = {},
  form?: SubmittedForm,
): Promise<DeskScreen> {
  const { texts, network, folder, now } = request
  const t = texts.network
  const { trust, addresses } = network!
  const { peers } = addresses.isUnsaved ? addresses : await folder.settings.read()
  const [reading, isOld] = await Promise.all([network!.offices(), network!.isTooOld()])
  const parties = reading.value?.next ?? trust.genesis

  const names = (members: readonly { readonly name: string }[]): string =>
    formatOf(texts).names(members.map(({ name }) => name))
  const hasChanged = lastCheckpointChangeOf(trust) !== undefined
  const isInDoubt = ['fork', 'untrusted-answer'].includes(reading.problem?.code ?? '')
  const id = (bytes: Uint8Array): Html => html`<span class="exact id">${idText(bytes)}</span>`

  return {
    title: t.title,
    errors,
    body: [
      reading.value &&
        reading.problem === undefined &&
        paragraph(t.reachable({ time: formatOf(texts).recentTime(reading.value.time, now) })),
      isOld && largePanel(paragraph(texts.errors['wrong-version'])),
      facts([
        [t.name, trust.genesis.network],
        [t.validators, names(parties.validators)],
        [t.administrators, names(parties.administrators)],
        [t.registrars, names(parties.registrars)],
        [t.peers, peers.length === 0 ? t.peersOfGenesis : html`<bdi dir="ltr">${peers.join(', ')}</bdi>`],
        [t.idName, id(trust.networkId)],
        ...(hasChanged ? [[t.presentId, id(presentId(trust))] as const] : []),
      ]),
      hasChanged && paragraph(t.presentIdSource),
      (hasChanged ||
        isInDoubt ||
        hasOtherValidators(
          trust,
          parties.validators.map((validator) => validator.publicKey),
        ) ||
        form !== undefined) &&
        checkpointForm(request, errors, form),
      !trust.genesis.practice && [
        remark(t.otherStory),
        heading(texts.practice.title),
        await entranceForm(request),
      ],
      details(
        texts.details,
        paragraph(html`${texts.folder} <bdi dir="ltr" class="exact">${folder.path}</bdi>`),
      ),
    ],
  }
}

async function submit(request: DeskPageRequest, form: SubmittedForm): Promise<PageResponse> {
  if (request.network !== undefined) {
    // An old tab may send the form that chooses a network again.
    const errors = form.text('present') === '' ? undefined : await renewCheckpoint(request, form)
    return errors === undefined ? { goTo: 'network' } : drawNetwork(request, errors, form)
  }

  const { texts, folder } = request
  const t = texts.network
  const wrong = (errors: FieldErrors): Promise<DeskScreen> => drawChoice(request, errors, form)
  const file = await form.file('genesis')
  const address = form.text('address')
  const typed = form.text('id')
  const empty = {
    ...(file === undefined && address === '' && { address: t.nothingChosen }),
    ...(typed === '' && { id: t.noId }),
  }
  if (hasErrors(empty)) return wrong(empty)

  const found = await fetchNetwork(file?.bytes, address)
  const siteErrors: Readonly<Record<string, string>> = t.siteErrors
  if ('error' in found) {
    const screen = await wrong({ address: siteErrors[codeOf(found.error) ?? ''] ?? texts.errors.unknown })
    return withContentAbove(screen, errorDetails(texts, found.error))
  }

  const fieldName = file === undefined ? 'address' : 'genesis'
  const parsed = parseGenesis(found.genesis)
  if (!parsed.ok) return wrong({ [fieldName]: t.genesisInvalid })
  if (parsed.value.practice) return wrong({ [fieldName]: texts.practice.notReal })

  const founding = { genesis: parsed.value, networkId: networkIdOf(found.genesis) }
  const dictated = await fetchDictatedTrust(
    founding,
    found.peers.length > 0 ? found.peers : knownPeers(founding),
    typed,
  )
  if ('mismatch' in dictated) {
    const { mismatch } = dictated
    return wrong({ id: 'count' in mismatch ? t.idLength(mismatch) : t.otherNetwork(mismatch) })
  }

  const { genesis, ...settings } = found
  await folder.setNetwork(genesis, settings, dictated.trust)
  return { goTo: 'keys' }
}

interface NetworkSource {
  readonly genesis: Uint8Array
  readonly peers: string[]
  readonly page: string[]
  readonly contact?: string
}

/**
 * Reads the network's details from a genesis file or a website. If both are given, the genesis comes from the
 * file, and the website supplies only addresses and contact details.
 */
async function fetchNetwork(
  file: Uint8Array | undefined,
  address: string,
): Promise<NetworkSource | { readonly error: unknown }> {
  if (address === '') return { genesis: file!, peers: [], page: [] }

  try {
    const { genesis, peers, address: page, office } = await readSite(address, new AbortController().signal)
    const contact = [office?.name, office?.telephone, office?.email].filter((detail) => detail !== undefined)
    return {
      genesis: file ?? genesis,
      peers: [...peers],
      page: parsePageAddress(page).ok ? [page] : [],
      ...(contact.length > 0 && { contact: contact.join(', ') }),
    }
  } catch (error) {
    return { error }
  }
}
