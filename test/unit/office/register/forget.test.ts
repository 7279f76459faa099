/** Which files are deleted when a registrar forgets the codes. */
import { strict as assert } from 'node:assert'
import { mkdirSync, writeFileSync } from 'node:fs'
import { dirname, join } from 'node:path'
import { listFilesBelow } from '../../../../apps/desk/store/files.ts'
import {
  codesIn,
  forgetCredentials,
  LETTERS_MARK,
  planForgetting,
} from '../../../../apps/office/register/codes/forget.ts'
import { inTemporaryDirectory } from '../../../support/basics/temporary-directory.ts'

const PAPER = 'TheBridgeVote27'
const CODES = [
  'credentials.csv',
  'spare-codes.csv',
  'letters.html',
  'voters/1-Ada.txt',
  `${PAPER}/credentials.xlsx`,
]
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
    it(`deletes codes and letters, ${keepsRegister ? 'keeps' : 'deletes'} the registers, and keeps other files`, () =>
      inTemporaryDirectory(async (directory) => {
        for (const name of [...CODES, ...REGISTERS, ...OTHERS]) {
          mkdirSync(dirname(join(directory, name)), { recursive: true })
          writeFileSync(join(directory, name), name === 'letters.html' ? `<html>${LETTERS_MARK}` : '<html>')
        }
        assert.deepEqual(
          [...(await codesIn(directory))].sort(),
          CODES.slice(0, -1)
            .map((name) => join(directory, name))
            .sort(),
        )

        await forgetCredentials(await planForgetting(directory, keepsRegister))

        const kept = [...OTHERS, ...(keepsRegister ? REGISTERS : [])]
        assert.deepEqual([...(await listFilesBelow(directory))].sort(), kept.sort())
        await assert.rejects(planForgetting(directory, keepsRegister), { code: 'nothing-to-forget' })
      }))
})
