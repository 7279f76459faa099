/**
 * Flips a bit of a home or a backup, cuts a file short or deletes it, and follows the printed advice. The
 * judge does not use the check of a home. `PSEPHOS_SEEDS=200 npx mocha FILE` runs more seeds.
 */

import { strict as assert } from 'node:assert'
import { createHash } from 'node:crypto'
import {
  cpSync,
  existsSync,
  mkdtempSync,
  readdirSync,
  readFileSync,
  rmSync,
  statSync,
  utimesSync,
  writeFileSync,
} from 'node:fs'
import { tmpdir } from 'node:os'
import { join } from 'node:path'
import { toHex } from '../../../core/base/bytes.ts'
import { dataPaths } from '../../../node/home/home.ts'
import { loadHomeWithKeys } from '../../../node/keys/files/home-keys.ts'
import { openDecryptionRecords } from '../../../node/safety/trustee-decryptions.ts'
import { openChainStore } from '../../../storage/chain-store.ts'
import { openChainDatabase } from '../../../storage/level-database.ts'
import { FIRST_SEED, runsByDepth } from '../../support/basics/depth.ts'
import { inTemporaryDirectory } from '../../support/basics/temporary-directory.ts'
import { runCommand } from '../../support/processes/command-line.ts'
import { flipCertificateBit } from '../../support/storage/damaged-blocks.ts'
import { openDoubleSignGuards } from '../../support/storage/guards.ts'
import { aWorkingHome } from '../../support/storage/stored-home.ts'

const SEEDS = Number(process.env.PSEPHOS_SEEDS ?? runsByDepth(24))
const MAX_COMMANDS = 5
const RECORD = 'trustee/decrypted.json'

/** What a home holds, read without the code under test. */
interface Content {
  readonly identity: unknown
  readonly blocks: readonly string[]
  readonly state: readonly string[]
}

interface Original extends Content {
  readonly validators: number
  readonly home: string
  readonly backup: string
}

interface Printed {
  readonly ok: boolean
  readonly done?: boolean
  readonly advice?: string
  readonly next?: readonly string[]
  readonly loss?: { readonly after: number; readonly upTo?: number }
  readonly error?: { readonly code: string; readonly detail: string }
}

type Verdict = 'harmless' | 'repaired' | 'backup refused' | 'loss announced'

for (const validators of [1, 4])
  describe(`a damaged home or backup of ${validators} validators`, () => {
    let directory: string
    let original: Original
    before(async () => {
      directory = mkdtempSync(join(tmpdir(), 'psephos-test-'))
      const [home, backup] = [join(directory, 'home'), join(directory, 'backup')]
      await aWorkingHome(home, validators)
      assert.equal((await runCommand(['backup', '--home', home, '--out', backup])).exitCode, 0)
      original = { ...(await contentOf(home)), validators, home, backup }
    })
    after(() => rmSync(directory, { recursive: true, force: true }))

    it('T31 is harmless, repaired, or reported with what is lost, and never signs a second chain', async () => {
      const verdicts: Partial<Record<Verdict, number>> = {}
      for (let seed = FIRST_SEED - 1; seed < FIRST_SEED - 1 + SEEDS; seed++) {
        const verdict = await inTemporaryDirectory((place) => search(original, place, seed))
        verdicts[verdict] = (verdicts[verdict] ?? 0) + 1
      }
      if (process.env.PSEPHOS_SEEDS !== undefined) process.stderr.write(`${JSON.stringify(verdicts)}\n`)
    })

    it('takes an edit of the settings for no damage, but the same change by the disk', () =>
      inTemporaryDirectory(async (place) => {
        cpSync(original.home, place, { recursive: true, preserveTimestamps: true })
        const path = join(place, 'node.yaml')
        const changed = Buffer.concat([readFileSync(path), Buffer.from('\n# a note\n')])
        rot(path, changed)
        assert.match((await runCommand(['repair', '--home', place])).stderr, /node\.yaml has changed since/)
        writeFileSync(path, changed)
        assert.equal((await runCommand(['repair', '--home', place])).exitCode, 0)
      }))

    it('has a judge that convicts a changed certificate and lost guards', () =>
      inTemporaryDirectory(async (place) => {
        cpSync(original.home, place, { recursive: true })
        const database = await openChainDatabase(dataPaths(place).database)
        await flipCertificateBit(database, 2)
        await database.close()
        await assert.rejects(requireContent(original, place, undefined), /blocks/)
        rmSync(dataPaths(place).data, { recursive: true })
        await assert.rejects(requireNoSecondChain(original, place), /signs again/)
      }))
  })

async function search(original: Original, place: string, seed: number): Promise<Verdict> {
  const draw = (what: string, below: number): number =>
    createHash('sha256').update(`${original.validators} ${seed} ${what}`).digest().readUInt32BE() % below
  const isBackup = draw('side', 4) === 0
  const target = join(place, 'damaged')
  cpSync(isBackup ? original.backup : original.home, target, { recursive: true, preserveTimestamps: true })
  const all = readdirSync(target, { recursive: true, encoding: 'utf8' }).sort()
  const files = all.filter(
    (name) => statSync(join(target, name)).isFile() && statSync(join(target, name)).size > 0,
  )
  // The tables, logs and segments hold nearly all bytes, so they get half of the damage.
  const among = draw('large', 2) === 0 ? files : files.filter((name) => /\.(?:ldb|log|seg)$/.test(name))
  const file = among[draw('file', among.length)]!
  const how = (['flip', 'flip', 'cut', 'delete'] as const)[draw('how', 4)]!
  const bytes = readFileSync(join(target, file))
  const at = draw('byte', bytes.length)
  bytes[at]! ^= how === 'flip' ? 1 << draw('bit', 8) : 0
  if (how === 'delete') rmSync(join(target, file))
  else rot(join(target, file), how === 'cut' ? bytes.subarray(0, at) : bytes)
  const said: string[] = [`seed ${seed}: ${how} ${file} at ${at} in the ${isBackup ? 'backup' : 'home'}`]
  try {
    const first = isBackup ? `restore ${target} --home NEW` : `repair --home ${target}`
    const { verdict, home } = await follow(original, first, { place, file, said })
    if (home === undefined) return verdict
    const isSame = (name: string): boolean =>
      readFileSync(join(home, name)).equals(readFileSync(join(original.home, name)))
    const isRecordSafe = isSame(RECORD) || (await openDecryptionRecords(home).loadRestoredAt()) !== undefined
    assert.ok(isRecordSafe && isSame('node.yaml'), 'a change was not seen')
    return verdict
  } catch (error) {
    throw new Error(`${said.join('\n')}\n${error}`, { cause: error })
  }
}

/** Changes a file as a failing disk does, which leaves the file's time as it is. */
function rot(path: string, bytes: Uint8Array): void {
  const { atime, mtime } = statSync(path)
  writeFileSync(path, bytes)
  utimesSync(path, atime, mtime)
}

/** Runs a command and then the advised ones, until the advice is to start. Judges the home that it names. */
async function follow(
  original: Original,
  first: string,
  { place, file, said }: { readonly place: string; readonly file: string; readonly said: string[] },
): Promise<{ readonly verdict: Verdict; readonly home?: string }> {
  let [line, verdict]: [string, Verdict] = [first, 'harmless']
  let keptBlocks: number | undefined
  for (let commands = 0; commands < MAX_COMMANDS; commands++) {
    const args = line.replace('BACKUP', original.backup).replace('NEW', join(place, 'new')).split(' ')
    const home = args[args.indexOf('--home') + 1]!
    if (args[0] === 'start') return requireContent(original, home, keptBlocks).then(() => ({ verdict, home }))
    const { stdout } = await runCommand([...args, ...(args[0] === 'repair' ? ['--yes'] : []), '--json'])
    said.push(line, stdout)
    const { ok, done, next = [], advice, loss, error } = JSON.parse(stdout) as Printed
    if (error?.code === 'backup-invalid' && line === first) {
      assert.ok(error.detail.includes(file) || file === 'backup.json', 'the refusal names the file')
      assert.ok(!existsSync(home), 'no half of a home is left')
      return { verdict: 'backup refused' }
    }
    if (keptBlocks === undefined) await requireNoSecondChain(original, home)
    if (loss !== undefined) {
      assert.equal(original.validators, 1, 'other validators have the blocks')
      assert.equal(loss.upTo ?? original.blocks.length, original.blocks.length, 'the last lost block')
      verdict = 'loss announced'
    } else if (done && verdict === 'harmless') verdict = 'repaired'
    // A check cannot say in which of the database's files a damaged entry lies.
    const names = file.startsWith('data/chain/') ? [file, 'the database'] : [file]
    assert.ok(
      ok || loss !== undefined || names.some((name) => error?.detail.includes(name)),
      'the refusal names the file or the loss',
    )
    assert.ok(next.length > 0 && !/--confirm-block|--fetch/.test(next.join()), 'the advice is safe')
    line = next[0]!.replace('psephos ', '')
    // No other node exists. Every other home gives up its lost blocks although a backup has them.
    const givesUp = line.endsWith('ADDRESS') || (error?.code === 'others-too-few' && loss!.after % 2 === 0)
    if (!givesUp) continue
    keptBlocks = loss!.after
    line = `repair --home ${home} ${/--confirm-block \S+/.exec(`${advice}`)}`
  }
  return assert.fail('the advice does not end')
}

/** Fails unless the home waits for others, does not start, or refuses other bytes in the last signed slot. */
async function requireNoSecondChain({ blocks }: Original, home: string): Promise<void> {
  const paths = dataPaths(home)
  const guards = existsSync(paths.restored)
    ? undefined
    : await openDoubleSignGuards(paths, 0).catch(() => undefined)
  if (guards === undefined) return
  const slot = { height: blocks.length, round: 0, step: 3 }
  const signed = await guards.lastSigned.sign(slot, Uint8Array.of(1), (bytes) => bytes)
  await guards.wal.close()
  await guards.lastSigned.close()
  assert.ok(!signed.ok, 'it signs again')
}

/**
 * Fails unless the home has the original's keys and chain. One of four validators may lack the last blocks.
 */
async function requireContent(
  original: Original,
  home: string,
  keptBlocks: number | undefined,
): Promise<void> {
  const { identity, blocks, state } = await contentOf(home)
  const height = original.validators === 1 ? (keptBlocks ?? original.blocks.length) : blocks.length
  assert.deepEqual(identity, original.identity, 'keys and network')
  assert.ok(blocks.join() === original.blocks.slice(0, height).join(), 'blocks and certificates')
  if (height === original.blocks.length) assert.ok(state.join() === original.state.join(), 'state')
  if (existsSync(dataPaths(home).restored))
    return assert.ok(original.validators > 1, 'it would wait for ever')
  const { wal, lastSigned } = await openDoubleSignGuards(dataPaths(home), height)
  const mayGoOn = original.validators > 1 || (lastSigned.lastSlot()?.height ?? 0) <= height
  await wal.close()
  await lastSigned.close()
  assert.ok(mayGoOn, 'it would never sign again')
}

/** Reads a copy of the database, because opening it moves its log into a table. */
async function contentOf(home: string): Promise<Content> {
  const { keys, networkId, peerId } = await loadHomeWithKeys(home)
  const [identity, blocks, state] = [{ keys, networkId, peerId }, [] as string[], [] as string[]]
  await inTemporaryDirectory(async (copy) => {
    if (existsSync(dataPaths(home).database)) cpSync(dataPaths(home).database, copy, { recursive: true })
    const store = await openChainStore(await openChainDatabase(copy), networkId)
    for (let height = 1; height <= store.height(); height++) {
      const { block, certificate } = (await store.loadBlock(height))!
      blocks.push(`${toHex(block)} ${toHex(certificate)}`)
    }
    for await (const [key, value] of store.stateEntries()) state.push(`${toHex(key)} ${toHex(value)}`)
    await store.close()
  })
  return { identity, blocks, state }
}
