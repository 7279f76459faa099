/** What a registrar does at a test's desk, and with commands beside it. */

import { mkdir, writeFile } from 'node:fs/promises'
import { join } from 'node:path'
import type { ElectionDraft } from '../../../core/ledger/types.ts'
import { saveKey } from '../../../node/keys/files/key-files.ts'
import { aDraft, aTrustee, extend, keyOf, privateKeyOf, recordOf, signed } from '../ledger/ledger-builders.ts'
import { type CommandRun, type RunSetting, runCommandIn } from '../processes/command-line.ts'
import { type DeskBrowser, type DeskScene, type DeskSceneOptions, PASSPHRASE } from './desk.ts'
import { previewList } from './lists.ts'

/** The options for the desk of the second registrar. */
export const SECOND: DeskSceneOptions = { registrar: 'registrar 2' }

/** Creates a draft for the two registrars and the trustee of a desk's network. It has not closed yet. */
export function aDeskDraft(changes: Partial<ElectionDraft> = {}): ElectionDraft {
  return aDraft({
    registrars: [keyOf('registrar 1'), keyOf('registrar 2')],
    mandatoryTrustees: [],
    trustees: [aTrustee('trustee 1')],
    trusteeThreshold: 1,
    closesAt: Date.now() + 3_000_000,
    ...changes,
  })
}

/** Returns the mark with which a page's form says what the clerk has seen. */
export const seenIn = (page: string): string => /name="seen" value="(\w+)"/.exec(page)?.[1] ?? ''

/** Imports a list of voters, and returns the next page. */
export async function bringList(browser: DeskBrowser, election: string, list: string): Promise<string> {
  const { text } = await previewList(browser, { election, list: Buffer.from(list) })
  const fields = { election, does: 'take', seen: seenIn(text), passphrase: PASSPHRASE }
  return (await browser.send('voters', fields)).text
}

/** Imports another registrar's file of voters on paper, and returns the page of these voters. */
export async function takeOver(
  browser: DeskBrowser,
  election: string,
  ...lines: readonly string[]
): Promise<string> {
  const file = Buffer.from(`name,about,credential,code\n${lines.join('\n')}\n`)
  const reply = await browser.send('paper', { election, does: 'take-over', file })
  return (reply.page.startsWith('strike') ? await browser.open(`paper?election=${election}`) : reply).text
}

/** Signs the strike of the voters who are ticked off, and returns the next page. */
export async function strike(
  browser: DeskBrowser,
  election: string,
  more: Readonly<Record<string, string>> = {},
): Promise<string> {
  return (await browser.send('strike', { election, passphrase: PASSPHRASE, ...more })).text
}

/**
 * Returns a function that runs `psephos roll` as the second registrar, whose key is in the folder `stick`.
 * Arguments with a line break become files.
 */
export async function commandsOf(
  { folder, peer }: DeskScene,
  setting: RunSetting = {},
): Promise<(...args: string[]) => Promise<CommandRun>> {
  await mkdir(join(folder, 'stick'))
  const key = join(folder, 'stick/plain.key')
  await saveKey(key, privateKeyOf('registrar 2'), 'registrar')
  return async (...args) => {
    for (const [i, text] of args.entries())
      if (text.includes('\n')) {
        args[i] = join(folder, `file-${i}.csv`)
        await writeFile(args[i], text)
      }
    const network = ['--genesis', join(folder, 'genesis.json'), '--peer', peer]
    return runCommandIn(setting, [
      'roll',
      ...args,
      ...network,
      ...(args[0] === 'check' ? [] : ['--key', key]),
    ])
  }
}

/** Signs the first published roll as another registrar. */
export function cosign({ chain }: DeskScene, uuid: string, name: string): void {
  const rollHash = recordOf(chain, uuid).rolls[0]!.hash
  extend(chain, [
    signed(chain.networkId, { kind: 'rollSignature', uuid, registrar: keyOf(name), rollHash }, name),
  ])
}
