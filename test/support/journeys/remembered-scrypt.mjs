/**
 * Loaded into a process with `--import`. Keeps the results of scrypt in the folder `?folder=PATH`, because the
 * commands of a journey open the same key files many times. A result depends only on the arguments.
 */
import crypto from 'node:crypto'
import { existsSync, readFileSync, renameSync, writeFileSync } from 'node:fs'
import { syncBuiltinESMExports } from 'node:module'

const folder = new URL(import.meta.url).searchParams.get('folder')
const { scrypt } = crypto

crypto.scrypt = (...given) => {
  const callback = given.pop()
  const path = `${folder}/${crypto.createHash('sha256').update(JSON.stringify(given)).digest('hex')}`
  if (existsSync(path)) return void setImmediate(callback, null, readFileSync(path))
  scrypt(...given, (error, key) => {
    if (!error) {
      writeFileSync(`${path}.${process.pid}`, key)
      renameSync(`${path}.${process.pid}`, path)
    }
    callback(error, key)
  })
}
syncBuiltinESMExports()
