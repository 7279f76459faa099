/**
 * The page for the settings of the office's mail server. A test e-mail to the clerk must succeed before any
 * e-mail goes to voters.
 */

import type { Texts } from '../../../locales/compiled/desk.ts'
import type { Html } from '../../../office/base/format/html.ts'
import { extractAddress } from '../../../office/importing/voters/addresses/mail-addresses.ts'
import { isTenant } from '../../../office/mail/grants.ts'
import { MAILS_PER_MINUTE_MAX } from '../../../office/mail/limits.ts'
import { sendOne } from '../../../office/mail/send.ts'
import { exposesToken, type MailServer } from '../../../office/mail/server.ts'
import { versionOf } from '../../store/json-file.ts'
import { oneOf } from '../../store/lists.ts'
import { serverFile } from '../../store/mail.ts'
import { isOutdated, type SubmittedForm } from '../forms.ts'
import { actions, block, details, linkButton, paragraph, stack } from '../frame/components.ts'
import { choices, electionFileForm, type FormField, field, hidden, VERBATIM } from '../frame/fields.ts'
import { submitRow, toOptions } from '../frame/patterns.ts'
import { workingScreen, workReport } from '../frame/working.ts'
import {
  type DeskPage,
  type DeskPageRequest,
  type DeskScreen,
  type FieldErrors,
  hasErrors,
  linkTo,
  type PageResponse,
} from '../page.ts'
import { namedField } from '../parts.ts'
import { errorsIn } from '../refusals.ts'
import {
  missingSecret,
  rememberSecret,
  SIGN_INS,
  secretField,
  secretFrom,
  signInOf,
  withSecret,
} from './secret.ts'

/**
 * The page for the mail server's settings, which apply to all elections. The query parameter `election` is
 * only used for the back link.
 */
export const mailServerPage: DeskPage = {
  path: 'mail-server',
  show: async (request) => {
    const { election = '', to = '' } = request.query
    const settings = await serverFile(request.folder).read()
    return (
      workingScreen(request, pageUrlOf(election, to)) ??
      drawSettings(request, election, to, { settings, stored: settings })
    )
  },
  submit,
}

const pageUrlOf = (election: string, to: string): string => linkTo('mail-server', election, { to })

/** The settings to show in the form, and the stored settings. */
interface Shown {
  readonly settings: MailServer & { readonly isTested?: boolean }
  readonly stored: MailServer
}

function drawSettings(
  request: DeskPageRequest,
  election: string,
  to: string,
  shown: Shown,
  errors: FieldErrors = {},
): DeskScreen {
  const { texts, work } = request
  const t = texts.mailServer
  const back = linkTo('mail', election)
  const pageUrl = pageUrlOf(election, to)
  const hasArrived = to !== '' && work.at(pageUrl)?.state === 'done' && shown.settings.isTested === true
  const editing = serverForm(request, election, shown, to, errors)

  return {
    title: t.title,
    back: [back, texts.elections.tasks.mail],
    errors,
    body: hasArrived
      ? [
          paragraph(t.tested({ to }), { dir: 'auto' }),
          actions(linkButton(back, t.arrived)),
          details(t.change, editing),
        ]
      : [workReport(request, pageUrl), editing],
  }
}

/** Draws the form that saves the settings and sends a test e-mail to the address `to`. */
export function serverForm(
  request: DeskPageRequest,
  election: string,
  { settings, stored }: Shown,
  to = '',
  errors: FieldErrors = {},
): Html {
  const { texts } = request
  const t = texts.mailServer
  const drawField = (
    name: Exclude<keyof MailServer, 'encryption' | 'oauth'>,
    kind?: Pick<FormField, 'type' | 'more'>,
  ): Html => namedField(t, name, `${settings[name]}`, errors, kind)
  const number = { type: 'number', more: { class: 'short', min: 1 } } as const
  const options = [
    { value: 'starttls', text: 'STARTTLS' },
    { value: 'tls', text: 'TLS' },
    { value: 'none', text: t.unencrypted, hint: t.unencryptedHint },
  ]

  return stack([
    paragraph(t.story),
    electionFileForm('mail-server', election, [
      hidden('before', versionOf(valuesOf(stored))),
      drawField('host', { more: VERBATIM }),
      drawField('port', number),
      choices({ name: 'encryption', legend: t.encryption, value: settings.encryption, options }, errors),
      drawField('from', { more: ADDRESS }),
      drawField('name'),
      drawField('replyTo', { more: ADDRESS }),
      drawField('pace', number),
      drawField('user', { more: { ...VERBATIM, autocomplete: 'username' } }),
      signInFields(request, settings, errors),
      namedField(t, 'to', to || settings.replyTo || settings.from, errors, { more: ADDRESS }),
      submitRow(t.test, 'test'),
    ]),
  ])
}

const ADDRESS = { autocomplete: 'email', inputmode: 'email', spellcheck: 'false' }

/** Draws the ways to sign in. The style sheet shows only the fields of the chosen way. */
function signInFields(request: DeskPageRequest, settings: MailServer, errors: FieldErrors): Html {
  const t = request.texts.mailServer
  const microsoft = settings.oauth?.kind === 'microsoft' ? settings.oauth : undefined
  const ids = (['tenant', 'clientId'] as const).map((name) =>
    field({ name, label: t[name], value: microsoft?.[name] ?? '', more: VERBATIM }, errors),
  )
  const names = {
    password: t.withPassword,
    microsoft: 'Microsoft 365 (OAuth)',
    google: 'Google Workspace (OAuth)',
  }

  return block({ class: 'part' }, [
    choices({
      name: 'signIn',
      legend: t.signIn,
      value: signInOf(settings),
      options: toOptions(SIGN_INS, names),
    }),
    SIGN_INS.map((signIn) =>
      block({ 'data-for': signIn }, [
        signIn === 'microsoft' && ids,
        secretField(request, settings, signIn, errors),
      ]),
    ),
  ])
}

async function submit(request: DeskPageRequest, form: SubmittedForm): Promise<PageResponse> {
  const { texts, folder, work } = request
  const election = form.text('election')
  const to = form.text('to')
  const file = serverFile(folder)
  const server = settingsFrom(form)
  const password = await secretFrom(request, server, form)

  const errors = {
    ...findMistakes(texts, server, to),
    ...(password === undefined && missingSecret(request, server)),
  }
  const stored = await file.read()
  const isLate = isOutdated(form, valuesOf(stored), valuesOf(server))
  const wrong = isLate ? { '': texts.changedElsewhere, ...errors } : errors
  if (password === undefined || hasErrors(wrong))
    return drawSettings(request, election, to, { settings: server, stored }, wrong)

  await file.set({ ...server, isTested: false })
  rememberSecret(folder, server, password)

  const pageUrl = pageUrlOf(election, to)
  await work.begin(pageUrl, async () => {
    const { testSubject: subject, testText: text } = texts.mailServer
    await withSecret(folder, () => sendOne(server, password, to, { subject, text }))
    await file.set({ ...server, isTested: true })
  })
  return { goTo: pageUrl }
}

/** Returns the settings in a fixed order, so that they can be compared. */
function valuesOf(server: MailServer): readonly unknown[] {
  const { host, port, user, encryption, from, name, replyTo, pace, oauth } = server
  return [host, port, user, encryption, from, name, replyTo, pace, oauth ?? null]
}

function oauthFrom(form: SubmittedForm): MailServer['oauth'] {
  const kind = form.text('signIn')
  if (kind === 'microsoft') return { kind, tenant: form.text('tenant'), clientId: form.text('clientId') }
  return kind === 'google' ? { kind } : undefined
}

function settingsFrom(form: SubmittedForm): MailServer {
  const oauth = oauthFrom(form)
  return {
    host: form.text('host'),
    port: Number(form.text('port')),
    user: form.text('user') || (oauth === undefined ? '' : form.text('from')),
    oauth,
    encryption: oneOf(['tls', 'none'] as const, form.text('encryption')) ?? 'starttls',
    from: form.text('from'),
    name: form.text('name').replace(/\p{Cc}/gu, ' '),
    replyTo: form.text('replyTo'),
    pace: Number(form.text('pace')),
  }
}

function findMistakes(texts: Texts, server: MailServer, to: string): FieldErrors {
  const t = texts.mailServer.faults
  const { host, port, from, replyTo, pace, oauth } = server
  const checkNumber = (value: number, max: number): string | false =>
    !(Number.isInteger(value) && value >= 1 && value <= max) && texts.numberRange({ min: 1, max })
  const checkAddress = (text: string): string | false => extractAddress(text) !== text && texts.badAddress
  const microsoft = oauth?.kind === 'microsoft' && oauth
  return errorsIn({
    host: !/^[\p{L}\p{N}.:-]+$/u.test(host) && t.host,
    port: checkNumber(port, 65_535),
    from: checkAddress(from),
    replyTo: replyTo !== '' && checkAddress(replyTo),
    pace: checkNumber(pace, MAILS_PER_MINUTE_MAX),
    encryption: exposesToken(server) && t.encryption,
    tenant: microsoft && !isTenant(microsoft.tenant) && t.id,
    clientId: microsoft && microsoft.clientId === '' && t.id,
    to: checkAddress(to),
  })
}
