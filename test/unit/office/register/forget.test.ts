/** Which files are deleted when a registrar forgets the codes. */
import { strict as assert } from 'node:assert'
import { randomBytes } from 'node:crypto'
import { mkdirSync, writeFileSync } from 'node:fs'
import { dirname, join } from 'node:path'
import { listFilesBelow } from '../../../../apps/desk/store/files.ts'
import { codesIn, LETTERS_MARK } from '../../../../apps/office/register/codes/forget.ts'
import { forgetCredentials, planForgetting } from '../../../../apps/office/register/codes/forgetting.ts'
import { createCredential } from '../../../../core/election/voters/credentials.ts'
import { inTemporaryDirectory } from '../../../support/basics/temporary-directory.ts'

const PAPER = 'TheBridgeVote27'
const SPARE = createCredential(randomBytes)
const SPARES = ['spare-codes.csv', 'spares.html']
const CODES = ['credentials.csv', ...SPARES, 'letters.html', 'voters/1-Ada.txt', `${PAPER}/credentials.xlsx`]
const REGISTERS = [
  'register.csv',
  'register-for-mails.csv',
  'register-added.json',
  'mapping.json',
  `${PAPER}/register.xlsx`,
]
const OTHERS = ['roll.json', 'report.html', 'voters/notes.txt', 'old/credentials.csv']

describe('forgetting the codes', () => {
  for (const keepsRegister of [false, true])
    it(`deletes codes and letters, ${keepsRegister ? 'keeps' : 'deletes'} the registers and spares, and keeps other files`, () =>
      inTemporaryDirectory(async (directory) => {
        for (const name of [...CODES, ...REGISTERS, ...OTHERS]) {
          mkdirSync(dirname(join(directory, name)), { recursive: true })
          writeFileSync(join(directory, name), name === 'letters.html' ? `<html>${LETTERS_MARK}` : '<html>')
        }
        writeFileSync(
          join(directory, 'spare-codes.csv'),
          `name,credential\n[spare 1 weight 1 key ${'0'.repeat(32)}],${SPARE}\n`,
        )
        writeFileSync(join(directory, 'spares.html'), `<html>${LETTERS_MARK}<p>${SPARE}</p>`)
        assert.deepEqual(
          [...(await codesIn(directory))].sort(),
          CODES.slice(0, -1)
            .map((name) => join(directory, name))
            .sort(),
        )

        await forgetCredentials(await planForgetting(directory, keepsRegister))

        const kept = [...OTHERS, ...(keepsRegister ? [...REGISTERS, ...SPARES] : [])]
        assert.deepEqual([...(await listFilesBelow(directory))].sort(), kept.sort())
        await assert.rejects(planForgetting(directory, keepsRegister), { code: 'nothing-to-forget' })
      }))
})
