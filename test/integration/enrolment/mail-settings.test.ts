/** The settings of an enrolment server for its e-mails: OAuth, and the office's own texts. */

import { strict as assert } from 'node:assert'
import { readFileSync } from 'node:fs'
import { join } from 'node:path'
import { buildMailerOptions } from '../../../apps/enrolment/serving/notice-text.ts'
import { parseSettings } from '../../../apps/enrolment/settings.ts'
import { failure, naming, withCode } from '../../support/doors/outcomes.ts'
import { ROOT } from '../../support/source/source-files.ts'

const examplesIn = (page: string): readonly string[] =>
  readFileSync(join(ROOT, 'docs', page), 'utf8').match(/(?<=```yaml\n)[^`]*/g) ?? []
const [MICROSOFT = '', GOOGLE = ''] = examplesIn('guides/mail.md')

function messagesIn(recipe: string) {
  const text = examplesIn('guides/log-in.md')[0]!.replace(/^confirmation:\n(?: .*\n)+/m, recipe)
  return buildMailerOptions(parseSettings(text, 'enrolment.yaml').confirmation, {
    electionName: '',
    registrar: '',
  })!
}

const serverOf = (recipe: string) => messagesIn(recipe).server

describe('the confirmation of an entry that replaced another', () => {
  it("begins with the office's own warning", () => {
    const { mailTo } = messagesIn(`${GOOGLE}  text: Angemeldet.\n  replacedText: Achtung, {voter}!\n`)
    assert.equal(mailTo('Ada', true).text, 'Achtung, Ada!\n\nAngemeldet.')
    assert.equal(mailTo('Ada', false).text, 'Angemeldet.')
  })
})

describe("the office's own confirmation", () => {
  it('has no field that would stay as typed', () => {
    for (const part of ['subject', 'text', 'replacedText'])
      for (const field of ['name', 'code', 'papers'])
        assert.throws(
          () => messagesIn(`${GOOGLE}  ${part}: Dear {${field}}\n`),
          withCode('settings-invalid', `confirmation.${part}`),
        )
  })

  it('keeps the joiners of a name in its subject', () => {
    const { mailTo } = messagesIn(`${GOOGLE}  subject: For {voter}\n`)
    assert.equal(mailTo('نیک\u200cنام\u200f', false).subject, 'For نیک\u200cنام')
  })
})

describe('OAuth in the settings of an enrolment server', () => {
  it('is set as the manual shows', () => {
    assert.deepEqual(serverOf(MICROSOFT).oauth, {
      kind: 'microsoft',
      tenant: 'TENANT-ID',
      clientId: 'CLIENT-ID',
    })
    assert.deepEqual(serverOf(GOOGLE).oauth, { kind: 'google' })
    assert.equal(serverOf(GOOGLE).user, 'vote@athens.example')
  })

  it('is refused with the name of the wrong setting', () => {
    for (const [from, to, expected] of [
      [/ {2}passwordFile.*\n/, '', failure('settings-invalid', 'confirmation.passwordFile')],
      [/$/, '  encryption: none\n', failure('settings-invalid', 'confirmation.encryption')],
      [', clientId: CLIENT-ID', '', failure('settings-invalid', 'confirmation.oauth.clientId')],
      ['TENANT-ID', 'a/b', failure('settings-invalid', 'confirmation.oauth.tenant')],
      ['microsoft', 'entra', failure('settings-invalid', 'confirmation.oauth.kind')],
    ] as const)
      assert.throws(() => serverOf(MICROSOFT.replace(from, to)), naming(expected))
  })
})
