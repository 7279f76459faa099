/** Lets a command with `--json` go on in the background. */
import type { ChildProcess } from 'node:child_process'
import { once } from 'node:events'
import { createInterface } from 'node:readline'

/** Returns the object that the child prints, or an empty one. This process can then end before the child. */
export async function detachChild(child: ChildProcess): Promise<object> {
  await once(child, 'spawn')
  const { value = '{}' } = await createInterface(child.stdout!)[Symbol.asyncIterator]().next()
  child.stdout!.destroy()
  child.unref()
  return JSON.parse(value)
}
