/**
 * A process that changes a list in a desk's JSON file, so that a test can run several, or kill one:
 * `changing-process.ts FILE NAME COUNT`. It prints `ready`, waits for a byte of input, and adds NAME to the list
 * COUNT times. If the byte is `h`, it prints `holding` between its first reading and writing, and stands still
 * until it gets another byte.
 */
import { readSync, writeSync } from 'node:fs'
import * as z from 'zod'
import { JsonFile } from '../../../apps/desk/store/json-file.ts'

const [path = '', name = '', count = ''] = process.argv.slice(2)
const file = new JsonFile(path, z.object({ names: z.array(z.string()) }), { names: [] })

/** Prints a line, and blocks the whole process until a byte arrives. */
function ask(line: string): string {
  const byte = Buffer.alloc(1)
  writeSync(1, `${line}\n`)
  readSync(0, byte)
  return byte.toString()
}

let holds = ask('ready') === 'h'
for (let left = Number(count); left > 0; left--)
  await file.change(({ names }) => {
    if (holds) ask('holding')
    holds = false
    return { names: [...names, name] }
  })
