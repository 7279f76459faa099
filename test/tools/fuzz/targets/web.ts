/** What voters and clerks bring to web pages: links, addresses, forms, and files from web servers. */

import { readForm } from '../../../../apps/desk/pages/forms.ts'
import { encryptHandover, openHandover } from '../../../../apps/office/acts/handover.ts'
import { OfficeError } from '../../../../apps/office/base/error.ts'
import { openKeys } from '../../../../apps/pages/vote/enrolment/keys.ts'
import { readArrival } from '../../../../apps/pages/vote/enrolment/log-in.ts'
import { readDescription, readTranslations } from '../../../../client/queries/translations.ts'
import { parseSite } from '../../../../client/site.ts'
import { parseLetterLink } from '../../../../client/voting/letter-link.ts'
import { fromUtf8, utf8 } from '../../../../core/base/bytes.ts'
import { ok, refuse } from '../../../../core/base/result.ts'
import { sha256 } from '../../../../core/crypto/hash.ts'
import { createUuid } from '../../../../core/election/setup/election.ts'
import { createCredential } from '../../../../core/election/voters/credentials.ts'
import { parsePageAddress } from '../../../../network/page-addresses.ts'
import { parseServerMessage } from '../../../../node/web-host/schema.ts'
import { keyOf, privateKeyOf, seededRandom } from '../../../support/ledger/ledger-builders.ts'
import { declaredLater, ofBytes, ofJson, ofText } from '../target.ts'
import type { FuzzTarget } from '../types.ts'

const BOUNDARY = 'a-boundary'
const FORM = ['', 'Content-Disposition: form-data; name="name"', '', 'The bridge', `--${BOUNDARY}--`, '']

/** A browser that has stored nothing. */
const NO_STORAGE = { getItem: () => null } as unknown as Storage

export function webInputs(): readonly FuzzTarget[] {
  const random = seededRandom('links')
  const link = `${createUuid(random)}/${createCredential(random)}`
  return [
    ofText(
      {
        name: 'link of a letter',
        covers: 'client/voting/letter-link.ts parseLetterLink',
        form: 'text',
        samples: [`https://vote.example.org/#${link}`, `#${encodeURIComponent(link)}`],
      },
      parseLetterLink,
    ),
    ofText(
      {
        name: "address of a voters' page",
        covers: 'network/page-addresses.ts parsePageAddress',
        form: 'text',
        samples: ['https://vote.example.org/', 'http://localhost:8080/vote'],
      },
      parsePageAddress,
    ),
    ofText(
      {
        name: 'redirect server of a log-in',
        covers: 'apps/pages/vote/enrolment/log-in.ts readArrival',
        form: 'text',
        samples: ['#log-in-reference=a.ff', '#log-in-refused=busy'],
      },
      (hash) =>
        ok(
          readArrival(
            hash,
            openKeys(() => NO_STORAGE),
          ),
        ),
    ),
    ofJson(
      {
        name: 'message of the web server',
        covers: 'node/web-host/schema.ts parseServerMessage',
        samples: [
          { kind: 'ask', id: 7, protocol: 'cast', from: 'web-0a' },
          { kind: 'save', entry: 'order.json' },
          { kind: 'log', level: 'info', message: 'a port is open now', fields: { port: 443 } },
        ],
      },
      (json) => {
        const message = parseServerMessage(json)
        return message === undefined ? refuse('malformed', 'no message of the server') : ok(message)
      },
    ),
    ofJson(
      {
        name: 'settings of a site',
        covers: 'client/site.ts parseSite',
        samples: [{ network: 'ab'.repeat(32), hosts: ['a.example.org'], office: { name: 'Town hall' } }],
      },
      (json) => {
        const site = parseSite(json)
        return site === undefined ? refuse('malformed', 'not the settings of a site') : ok(site)
      },
    ),
    ofBytes(
      {
        name: 'translations of an election',
        covers: [
          'client/queries/translations.ts readTranslations',
          'client/queries/translations.ts readDescription',
        ],
        form: 'json',
        samples: [utf8('{"de":{"The bridge":"Die Brücke"}}')],
      },
      (file) => {
        const name = `${Buffer.from(sha256(file)).toString('hex')}.json`
        readDescription(fromUtf8(file) ?? '')
        return readTranslations(file, name)
      },
    ),
    {
      name: 'form of a clerk',
      covers: ['apps/desk/pages/forms.ts readForm'],
      form: 'text',
      samples: [utf8(`--${BOUNDARY}${FORM.join('\r\n')}`)],
      // The desk shows a page with the problem.
      take: (body) =>
        declaredLater(TypeError, async () => {
          await readForm(body, `multipart/form-data; boundary=${BOUNDARY}`)
          return undefined
        }),
    },
    handoverTarget(),
  ]
}

function handoverTarget(): FuzzTarget {
  const key = { publicKey: keyOf('registrar 1'), privateKey: privateKeyOf('registrar 1') }
  const step = { networkId: sha256('network'), election: 'bridge', step: 'roll', registrars: [key.publicKey] }
  return {
    name: 'handover file',
    covers: ['apps/office/acts/handover.ts openHandover'],
    form: 'text',
    samples: [encryptHandover({ 'roll.json': utf8('[]') }, step, key, seededRandom('handover'))],
    take: (file) => declaredLater(OfficeError, async () => void openHandover(file, step, key)),
  }
}
