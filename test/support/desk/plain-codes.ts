/** Decrypts a desk's codes and registers for a test, and searches a desk's folder for plain ones. */
import { createDecipheriv } from 'node:crypto'
import { mkdirSync, readdirSync, readFileSync, statSync, writeFileSync } from 'node:fs'
import { basename, dirname, join } from 'node:path'
import { unzipSync } from 'fflate'
import { cardFileOf } from '../../../apps/office/founding/officer-keys.ts'
import { deriveBytes } from '../../../core/crypto/hash.ts'
import { privateKeyOf } from '../ledger/ledger-builders.ts'

function filesIn(directory: string): readonly string[] {
  const names = readdirSync(directory, { recursive: true, encoding: 'utf8' })
  return names.filter((name) => statSync(join(directory, name)).isFile())
}

/** Returns the path of a decrypted copy of an election's directory `credentials`, or of a file in it. */
export function plainCodes(desk: string, uuid: string, name = '', key: Uint8Array = testKeyOf(desk)): string {
  const [from, to] = [join(desk, 'elections', uuid, 'credentials'), join(`${desk}-plain`, uuid)]
  for (const file of filesIn(from)) {
    mkdirSync(dirname(join(to, file)), { recursive: true })
    writeFileSync(join(to, file), decrypted(readFileSync(join(from, file)), key))
  }
  return join(to, name)
}

/** Returns the decrypted content of a file in an election's folder. */
export function readPlain(desk: string, uuid: string, name: string): Buffer {
  return decrypted(readFileSync(join(desk, 'elections', uuid, name)), testKeyOf(desk))
}

/** Returns the files of a desk in which a text can be read, also inside a workbook. */
export function filesWithText(desk: string, text: string): readonly string[] {
  return filesIn(desk)
    .filter((name) => {
      const bytes = readFileSync(join(desk, name))
      const parts = bytes.toString('latin1', 0, 2) === 'PK' ? Object.values(unzipSync(bytes)) : [bytes]
      return parts.some((part) => Buffer.from(part).includes(text))
    })
    .map((name) => basename(name))
    .sort()
}

function testKeyOf(desk: string): Uint8Array {
  return privateKeyOf(
    JSON.parse(readFileSync(cardFileOf(join(desk, 'keys/registrar/registrar.key')), 'utf8')).name,
  )
}

function decrypted(file: Buffer, key: Uint8Array): Buffer {
  const label = /^psephos\/encrypted\/1 \w+/.exec(file.toString('latin1', 0, 40))?.[0]
  if (label === undefined) return file
  const body = file.subarray(label.length + 1)
  const cipher = createDecipheriv('aes-256-gcm', deriveBytes(key, label, 32), body.subarray(0, 12))
  return Buffer.concat([cipher.setAuthTag(body.subarray(-16)).update(body.subarray(12, -16)), cipher.final()])
}

/** Returns the files of a desk in which a voting code, or the heading of a register, can be read. */
export function filesWithSecrets(desk: string): readonly string[] {
  const secret = /\b\w{5}-\w{6}-\w{5}-\w{6}\b|name"?,"?credential/
  return filesIn(desk).filter((name) => secret.test(readFileSync(join(desk, name), 'latin1')))
}
