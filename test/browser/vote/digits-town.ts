/**
 * Four daemons with open elections that have return codes, made with the offices' commands. Three must answer,
 * and the second one lies about its envelopes.
 */
import assert from 'node:assert/strict'
import { readFileSync, writeFileSync } from 'node:fs'
import { join } from 'node:path'
import { MAX_WAIT_MS } from '../../support/basics/max-wait.ts'
import { withDirectoryAndClock } from '../../support/basics/shifted-clock.ts'
import type { LyingProxy } from '../../support/browser/liar.ts'
import { aTownWithLiar, type PagesTown } from '../../support/browser/town.ts'
import { psephos, psephosJson, requireBuild, until } from '../../support/processes/processes.ts'
import { draft } from '../../support/processes/town.ts'

/** A voter's letter, as it is printed. */
export interface DigitsLetter {
  readonly code: string
  /** Opens the voters' page of the first daemon. */
  readonly link: string
  /** The check numbers with the texts beside them, in the order of the letter. */
  readonly lines: readonly (readonly [label: string, digits: string])[]
}

/** An election, or a series of ballot papers. */
export interface DigitsVote {
  readonly id: string
  /** Returns the next unused letter. */
  letter(): DigitsLetter
}

export interface DigitsTown {
  readonly town: PagesTown
  readonly liar: LyingProxy
  readonly votes: readonly DigitsVote[]
}

/** The fields of a draft file, and the number of its voters. */
export type DigitsTownPlan = readonly [file: object, voters: number]

export const ENVELOPES: RegExp = /\/envelopes\/\d+$/

const HOUR_MS = 3_600_000

/** Calls `use` while the daemons run. The offices work an hour ago, so that no trustee is ever late. */
export function withDigitsTown<T>(
  plans: readonly DigitsTownPlan[],
  use: (town: DigitsTown) => Promise<T>,
): Promise<T> {
  requireBuild()
  return withDirectoryAndClock(async (directory, skipTo) => {
    skipTo(Date.now() - HOUR_MS)
    const town = await aTownWithLiar(join(directory, 'town'), ENVELOPES)
    try {
      const prepared = []
      for (const plan of plans) prepared.push(await prepare(town, plan))
      skipTo(Date.now() + HOUR_MS)
      for (const uuid of prepared.flatMap(({ uuids }) => uuids))
        await town.client.waitFor(uuid, ({ phase }) => phase === 'open', MAX_WAIT_MS)
      return await use({ town, liar: town.liar, votes: prepared })
    } finally {
      await town.close()
    }
  })
}

async function run(...args: readonly string[]): Promise<void> {
  const { exitCode, stderr } = await psephos(args)
  assert.equal(exitCode, 0, stderr)
}

/** Drafts a vote, publishes its rolls and keys, and prints its letters. */
async function prepare(
  town: PagesTown,
  [file, voters]: DigitsTownPlan,
): Promise<DigitsVote & { readonly uuids: readonly string[] }> {
  const times = { opensAt: '+50m', closesAt: '+1d' }
  const id = await draft(town, { ...file, ...times, returnCodes: true, paper: true, release: false })
  const path = (name: string): string => join(town.directory, `${id}-${name}`)
  const [list, shown, codes, printed] = [
    path('voters.csv'),
    path('show.json'),
    path('codes'),
    path('letters.html'),
  ]
  const home = ['--home', town.homes[0]!]
  const [printer, second] = town.registrarKeys
  const about = await psephosJson<{ papers?: { election: string }[] }>(['election', 'show', id, ...home])
  const uuids = about.papers?.map(({ election }) => election) ?? [id]
  writeFileSync(shown, JSON.stringify(about))
  writeFileSync(list, Array.from({ length: voters }, (_, i) => `voter ${i + 1}\n`).join(''))
  const making = ['--voters', list, '--election', id, '--draft', shown, '--out', codes]
  await run('credentials', 'generate', ...making)
  const roll = join(codes, about.papers === undefined ? 'roll.json' : 'registers.zip')
  await run('roll', 'publish', id, roll, '--voters', list, '--key', printer, ...home)
  await run('roll', 'sign', id, roll, '--voters', list, '--key', second, ...home)
  for (const uuid of uuids)
    await until('the ceremony', async () => {
      const { ceremony } = await town.client.election(uuid)
      return ceremony?.step === 'done' || undefined
    })
  await run('roll', 'return-key', codes, '--key', printer, ...home)
  const page = ['--page', town.pages[0]!, '--contact', '210 5550100']
  await run('credentials', 'letters', codes, '--draft', shown, ...page, '--out', printed)
  const letters = lettersIn(readFileSync(printed, 'utf8'), `${town.pages[0]}#${id}/`)
  assert.equal(letters.length, voters)
  return { id, uuids, letter: () => letters.pop() ?? assert.fail('all letters are used') }
}

function lettersIn(html: string, address: string): DigitsLetter[] {
  const plain = (markup: string): string => markup.replace(/<[^>]*>/g, '')
  return html
    .split('<section>')
    .slice(1)
    .map((section) => {
      const [code = ''] = /\w{5}-\w{6}-\w{5}-\w{6}/.exec(plain(section)) ?? []
      const rows = [...section.matchAll(/<div class="line"><b>(\d{4})<\/b>(.*?)<\/div>/g)]
      return { code, link: address + code, lines: rows.map(([, digits, label]) => [plain(label!), digits!]) }
    })
}
