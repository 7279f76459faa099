/**
 * The desk's first screen. It offers the practice and an invitation. A fold takes a network's web address or
 * genesis file instead. The desk then checks that the network's id matches the id that the clerk was given.
 */

import { lastCheckpointChangeOf } from '../../../../client/light/checkpoint.ts'
import { presentId } from '../../../../client/light/present-id.ts'
import { compact } from '../../../../core/base/lists.ts'
import { networkIdOf, parseGenesis } from '../../../../core/ledger/genesis.ts'
import { parsePageAddress } from '../../../../network/page-addresses.ts'
import { type Html, html } from '../../../office/base/format/html.ts'
import { idText } from '../../../office/base/format/text.ts'
import { fetchDictatedTrust, hasOtherValidators } from '../../../office/founding/checkpoint.ts'
import { knownPeers } from '../../../office/network/connection.ts'
import { readSite } from '../../../office/network/site.ts'
import { valueIn } from '../../model/failures.ts'
import { listNames } from '../../store/lists.ts'
import type { SubmittedForm } from '../forms.ts'
import {
  actions,
  details,
  facts,
  heading,
  type LabelledValue,
  largePanel,
  link,
  linkButton,
  paragraph,
  remark,
} from '../frame/components.ts'
import { codeOf, errorDetails, errorText } from '../frame/errors.ts'
import { field, fileForm, VERBATIM } from '../frame/fields.ts'
import { formatOf } from '../frame/format.ts'
import { submitRow, withContentAbove } from '../frame/patterns.ts'
import type { DeskPage, DeskPageRequest, DeskScreen, FieldErrors, PageResponse } from '../page.ts'
import { linkParagraph, namedField } from '../parts.ts'
import { namesText } from '../phrases.ts'
import { entranceForm } from '../practice/entrance.ts'
import { checkForm, redrawing, refuseForm } from '../refusals.ts'
import { checkpointForm, describeMismatch, dictatedField, renewCheckpoint } from './checkpoint.ts'

export const networkPage: DeskPage = {
  path: 'network',
  needsNoNetwork: true,
  show,
  submit: redrawing(submit, show),
}

function show(request: DeskPageRequest, errors: FieldErrors = {}, form?: SubmittedForm): Promise<DeskScreen> {
  return (request.network ? drawNetwork : drawChoice)(request, errors, form)
}

async function drawChoice(
  request: DeskPageRequest,
  errors: FieldErrors,
  form?: SubmittedForm,
): Promise<DeskScreen> {
  const { texts } = request
  const t = texts.network

  const connecting = fileForm('network', [
    namedField(t, 'address', form?.text('address') ?? '', errors, {
      more: { ...VERBATIM, inputmode: 'url' },
    }),
    details(
      t.orFile,
      field({ name: 'genesis', label: t.orFile, hint: t.orFileHint, type: 'file' }, errors),
      'genesis' in errors,
    ),
    dictatedField('id', t.id, t.idHint, errors, form),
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
        [linkParagraph('operator', texts.practice.operator.title), connecting],
        form !== undefined,
      ),
    ],
  }
}

async function drawNetwork(
  request: DeskPageRequest,
  errors: FieldErrors,
  form?: SubmittedForm,
): Promise<DeskScreen> {
  const { texts, network, folder, now } = request
  const t = texts.network
  const { trust, addresses } = network!
  const { peers } = addresses.isUnsaved ? addresses : await folder.settings.read()
  const [reading, isOld] = await Promise.all([network!.offices(), network!.isTooOld()])
  const parties = reading.value?.next ?? trust.genesis

  const names = (office: 'validators' | 'administrators' | 'registrars'): LabelledValue => [
    t[office],
    namesText(texts, listNames(parties[office])),
  ]
  const hasChanged = lastCheckpointChangeOf(trust) !== undefined
  const isInDoubt = ['fork', 'untrusted-answer'].includes(reading.problem?.code ?? '')
  const id = (bytes: Uint8Array): Html => html`<span class="exact id">${idText(bytes)}</span>`

  return {
    title: t.title,
    errors,
    body: [
      reading.value &&
        !reading.problem &&
        paragraph(t.reachable({ time: formatOf(texts).recentTime(reading.value.time, now) })),
      isOld && largePanel(paragraph(texts.errors['wrong-version'])),
      facts([
        [t.name, trust.genesis.network],
        names('validators'),
        names('administrators'),
        names('registrars'),
        [t.peers, peers.length === 0 ? t.peersOfGenesis : html`<bdi dir="ltr">${peers.join(', ')}</bdi>`],
        [t.idName, id(trust.networkId)],
        hasChanged && [t.presentId, id(presentId(trust))],
      ]),
      hasChanged && paragraph(t.presentIdSource),
      (hasChanged ||
        isInDoubt ||
        hasOtherValidators(
          trust,
          parties.validators.map((validator) => validator.publicKey),
        ) ||
        form !== undefined) &&
        checkpointForm(texts, errors, form),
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
  if (request.network) {
    // An old tab may send the form that chooses a network again.
    if (form.text('present')) await renewCheckpoint(request, form)
    return { goTo: 'network' }
  }

  const { texts, folder } = request
  const t = texts.network

  const file = await form.file('genesis')
  const address = form.text('address')
  const typed = form.text('id')
  checkForm({ address: !file && !address && t.nothingChosen, id: !typed && t.noId })

  let found: NetworkSource
  try {
    found = address ? await fetchSite(address, file?.bytes) : { genesis: file!.bytes, peers: [], page: [] }
  } catch (error) {
    const siteErrors: Readonly<Record<string, string>> = t.siteErrors
    const screen = await drawChoice(
      request,
      { address: siteErrors[codeOf(error) ?? ''] ?? errorText(texts, error) },
      form,
    )
    return withContentAbove(screen, errorDetails(texts, error))
  }

  const fieldName = file ? 'genesis' : 'address'
  const parsed = valueIn(parseGenesis(found.genesis)) ?? refuseForm({ [fieldName]: t.genesisInvalid })
  if (parsed.practice) refuseForm({ [fieldName]: texts.practice.notReal })

  const { genesis, ...settings } = found
  const founding = { genesis: parsed, networkId: networkIdOf(genesis) }
  const dictated = await fetchDictatedTrust(
    founding,
    found.peers.length > 0 ? found.peers : knownPeers(founding),
    typed,
  )
  if ('mismatch' in dictated) refuseForm({ id: describeMismatch(texts, dictated) })
  await folder.setNetwork(genesis, settings, dictated.trust)
  return { goTo: 'keys' }
}

interface NetworkSource {
  readonly genesis: Uint8Array
  readonly peers: readonly string[]
  readonly page: string[]
  readonly contact?: string
}

/** Reads the network's details from a website. With a genesis `file`, the site supplies only addresses and contact. */
async function fetchSite(address: string, file?: Uint8Array): Promise<NetworkSource> {
  const { genesis, peers, address: page, office } = await readSite(address, new AbortController().signal)
  const contact = compact([office?.name, office?.telephone, office?.email]).join(', ')
  return {
    genesis: file ?? genesis,
    peers,
    page: parsePageAddress(page).ok ? [page] : [],
    ...(contact && { contact }),
  }
}
