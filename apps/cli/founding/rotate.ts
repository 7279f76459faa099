/**
 * Implements `psephos keys rotate` (`node/keys/files/key-sets.ts`). It finds its next step in the home and on the chain,
 * so it goes on after a kill, or after a motion has ended without effect:
 *
 *     1. add a key set   2. hand it to the node   3. back up the home   4. propose the change
 *
 * No motion exists before the node and a checked backup have the keys. The node then accepts its seat with the new
 * key, and the change lapses if it does not.
 */

import { dirname, join, relative } from 'node:path'
import { isSameChange, scheduleMeasure } from '../../../client/governance/intent.ts'
import { toHex } from '../../../core/base/bytes.ts'
import { isoTime } from '../../../core/base/iso-time.ts'
import { compact } from '../../../core/base/lists.ts'
import { shell } from '../../../core/base/shell.ts'
import { noticeBlocks } from '../../../core/ledger/governance/measure-rules.ts'
import { applies } from '../../../core/ledger/protocol-version.ts'
import { canTakeEffectEarly, type Measure, type OfficeChange } from '../../../core/ledger/state/measure.ts'
import type { GenesisValidator, Party } from '../../../core/ledger/types.ts'
import { cardPath, homeKeyFiles } from '../../../node/home/home.ts'
import { loadBackupFolder, loadHomeNote } from '../../../node/home/notes.ts'
import { generateNodeKeys } from '../../../node/keys/files/key-files.ts'
import { addKeySet } from '../../../node/keys/files/key-sets.ts'
import { decodeKeystore } from '../../../node/keys/files/keystore.ts'
import type { KeySet } from '../../../node/keys/key-set.ts'
import { MAX_KEY_SETS } from '../../../node/keys/limits.ts'
import { readKeyFile } from '../../../node/keys/private-file.ts'
import { createFirstMonthKey } from '../../../node/keys/trustee-months.ts'
import { backupHome } from '../../../node/offline/backup.ts'
import { isInLastBackup } from '../../../node/offline/compare-backup.ts'
import { formatDatedBackupName } from '../../../node/offline/rotation.ts'
import { systemRandom } from '../../../node/system/random.ts'
import { OfficeError, orFail, usageError } from '../../office/base/error.ts'
import { oneLine } from '../../office/base/format/text.ts'
import { signValidatorCard } from '../../office/founding/founder-home.ts'
import { fingerprintOfCards } from '../../office/founding/reply.ts'
import { requireCurrentNetwork } from '../../office/network/require-version.ts'
import type { CommandContext } from '../context.ts'
import {
  blocksText,
  changesIn,
  type GovernanceState,
  isConvicted,
  outcomeText,
  overtakenLines,
} from '../governance/decisions.ts'
import { fingerprintOfChanges } from '../governance/new-keys.ts'
import { pursue } from '../governance/pursue.ts'
import { isListedAt } from '../peer-names.ts'
import { sayDeclined } from '../prompter.ts'
import { sayAdvice } from '../say-advice.ts'
import { readCard } from './genesis.ts'
import {
  FRESH_KEYS_MS,
  fetchKeyNeeds,
  handOver,
  isSameKey,
  type JudgedKeySet,
  judgeKeySet,
  type KeySetsOptions,
  type OpenedKeySets,
  requireNoCeremony,
  unknownValidator,
  withKeySets,
} from './key-sets.ts'

interface RotateOptions extends KeySetsOptions {
  readonly backup?: string
  readonly at?: number
  readonly again?: boolean
  readonly trustee?: boolean
}

/** How long after its keys were made a repeated command means the same rotation. A motion stays open for a day. */
const SAME_ROTATION_MS = 2 * 86_400_000

/** The offices that get new keys. */
interface Offices {
  readonly seat: GenesisValidator
  readonly trustee: Party | undefined
  /** Whether the trustee's old key finishes its key ceremonies. One that is stolen or lost does not. */
  readonly isRotation: boolean
}

export async function runKeysRotate(options: RotateOptions, context: CommandContext): Promise<void> {
  await withKeySets(options, context, async (opened) => {
    const { home, state } = opened
    const seated = opened.sets.find(({ standing }) => standing.is === 'seated')
    const sets = opened.sets.map((set) => judgeByOwnMotions(set, state, opened, seated))
    const pending = sets.slice(1).findLast(({ standing }) => 'measure' in standing)
    if (pending !== undefined) {
      await requireHandOver(opened, sets)
      return reportPending(opened, pending, state)
    }

    const newest = sets.at(-1)!
    const signer = seated?.keys.validator &&
      !isConvicted(state, seated.validator!) && {
        publicKey: seated.validator!,
        privateKey: seated.keys.validator,
      }
    const isJustDone = newest.number === seated?.number && Date.now() - newest.madeAt < SAME_ROTATION_MS
    if (signer && isJustDone && !options.again) {
      sayAdvice(
        context,
        `The keys that were made at ${isoTime(newest.madeAt)} are in use. To replace these too, add --again.`,
        shell`This shows when the old ones can be destroyed: psephos keys retire --home ${home.directory}`,
      )
      return context.end({ step: 'done', changed: false })
    }

    const offices = findOffices(opened, seated, options.trustee || !signer)
    const isFresh = newest.standing.is === 'unused' && Date.now() - newest.madeAt < FRESH_KEYS_MS
    const next = isFresh ? newest : createKeySet(opened)
    requireCurrentNetwork(state.read)
    // The same node goes on, so no operator needs the exact height. The change then applies as early as it can.
    const { at } = options
    const intent = {
      kind: 'offices',
      changes: listChanges(offices, next),
      ...(at === undefined && { isLatest: true as const }),
    } as const
    const measure = orFail(
      scheduleMeasure(
        intent,
        at,
        { ...state.read, overtakes: at !== undefined },
        state.genesis.next,
        'run this again then',
      ),
    )
    const last = (await loadHomeNote(options.home, 'backup'))?.good?.place
    const folder = options.backup ?? (await loadBackupFolder(options.home)) ?? (last && dirname(last))
    if (folder === undefined)
      throw usageError('the new keys need a backup: give --backup FOLDER, on another disk than the home')
    const preview = await previewRotation(opened, offices, measure, folder)
    if (at === undefined) requireNoRival(offices, state)
    if (!(await context.agrees(preview.join('\n'), 'Change the keys?'))) {
      sayDeclined(context, 'Nothing was changed.', 'To do it')
      return context.end({ step: 'preview', changed: false })
    }

    if (!isFresh) await saveKeySet(opened, next.keys, offices.seat)
    await requireHandOver(opened, isFresh ? sets : [...sets, next])
    await backUpKeySet(opened, next.number, folder)

    if (!signer) return askOthersToPropose(cardPath(home.directory, next.number), context)
    const wish = { measure, timing: at === undefined ? 'latest' : 'exact' } as const
    const { state: after } = await pursue(opened.connection, signer, state, wish, options)
    reportPending(opened, judgeByOwnMotions(next, after, opened, seated), after, true)
  })
}

/**
 * Judges a set only by motions that this command would make. A thief of the old key can propose the new one together
 * with other changes, and the operator must not read out the fingerprint of those.
 */
function judgeByOwnMotions(
  set: JudgedKeySet,
  now: GovernanceState,
  opened: OpenedKeySets<RotateOptions>,
  seated: JudgedKeySet | undefined,
): JudgedKeySet {
  if (set.validator === undefined || set.trustee === undefined) return judgeKeySet(set, now, [])
  const wishes = [false, true]
    .map((isByName) => findOffices(opened, seated, isByName))
    .flatMap((offices) => [offices, { ...offices, isRotation: false }])
    .map((offices) => listChanges(offices, set))
  // An urgent change does not wait for a routine one.
  const own = now.read.governance.motions.filter(
    ({ measure }) =>
      (opened.options.at === undefined || !canTakeEffectEarly(measure)) &&
      wishes.some((changes) => isSameChange(measure, { kind: 'offices', changes })),
  )
  return judgeKeySet(set, now, own)
}

/**
 * A home that has lost the key of its seat still knows the seat by its peer id. With `isByName`, it also takes the
 * office of a trustee with its name. Other validators do that with any card.
 */
function findOffices(
  { home, state, sets, options }: OpenedKeySets<RotateOptions>,
  seated: JudgedKeySet | undefined,
  isByName: boolean,
): Offices {
  const { validators, trustees } = state.genesis.next
  const seat =
    validators.find(({ publicKey }) => isSameKey(publicKey, seated?.validator)) ??
    validators.find((validator) => isListedAt(validator, home.peerId))
  if (seat === undefined || sets[0]?.validator === undefined) throw unknownValidator(home.directory)
  if (!isListedAt(seat, home.peerId))
    throw new OfficeError('measure-invalid', "the network lists another node's address for this validator")

  const held = trustees.find(({ publicKey }) => sets.some(({ trustee }) => isSameKey(trustee, publicKey)))
  const trustee = held ?? (isByName ? trustees.find(({ name }) => name === seat.name) : undefined)
  const isRoutine = held !== undefined && options.at === undefined && !isConvicted(state, seat.publicKey)
  return { seat, trustee, isRotation: isRoutine && applies('rotations', state.read.governance.version) }
}

/** The first decision would end the other motion, whose keys and backup would be made in vain. */
function requireNoRival({ seat }: Offices, { read }: GovernanceState): void {
  const isRival = ({ office, leaving }: OfficeChange): boolean =>
    office === 'validator' && !isSameKey(leaving, seat.publicKey)
  if (read.governance.motions.flatMap(changesIn).some(isRival))
    throw new OfficeError(
      'motion-exists',
      'only one validator can change at a time, and another change is proposed: see psephos governance list. ' +
        'Run this again after it, or give --at if it is urgent',
    )
}

function createKeySet({ home, state, sets }: OpenedKeySets): JudgedKeySet {
  if (sets.length >= MAX_KEY_SETS)
    throw new OfficeError(
      'too-many-keys',
      shell`a home has at most ${MAX_KEY_SETS} sets of keys: first run psephos keys retire --home ${home.directory}`,
    )
  const { network: _, ...made } = generateNodeKeys(systemRandom)
  const keys = { ...made, trusteeMonths: createFirstMonthKey(systemRandom) }
  return judgeKeySet({ number: sets.at(-1)!.number + 1, keys, madeAt: Date.now() }, state)
}

async function saveKeySet({ home, ask }: OpenedKeySets, keys: KeySet, seat: GenesisValidator): Promise<void> {
  const card = signValidatorCard(keys, seat.name, seat.addresses, Date.now())

  const keystore = decodeKeystore(await readKeyFile(homeKeyFiles(home.directory).network.path))
  const protection = keystore.ok ? { passphrase: await ask(), scryptN: keystore.value.kdf.n } : undefined
  await addKeySet(home.directory, keys, card, protection)
}

function listChanges({ seat, trustee, isRotation }: Offices, next: JudgedKeySet): readonly OfficeChange[] {
  return compact<OfficeChange>([
    { office: 'validator', leaving: seat.publicKey, joining: { ...seat, publicKey: next.validator! } },
    trustee && {
      office: 'trustee',
      leaving: trustee.publicKey,
      joining: { name: trustee.name, publicKey: next.trustee!, addresses: [] },
      ...(isRotation && { isRotation }),
    },
  ])
}

/** Describes the rotation. Refuses one that would shut the trustee out of a key ceremony, unless it is urgent. */
async function previewRotation(
  opened: OpenedKeySets<RotateOptions>,
  { seat, trustee, isRotation }: Offices,
  measure: Measure,
  folder: string,
): Promise<readonly string[]> {
  const { state, sets, options } = opened
  const needs = trustee ? await fetchKeyNeeds(opened, trustee.publicKey) : []
  const { next, height } = state.genesis
  const urgently = `give a height such as --at ${height + 3 * noticeBlocks(next)}`
  if (!isRotation && options.at === undefined) requireNoCeremony(needs, urgently)

  const blocks = 'isLatest' in measure ? noticeBlocks(next) : measure.from - height
  const time = blocksText(blocks, state)
  const when = 'isLatest' in measure ? `${time} after a quorum has approved` : `${time} from now`
  const holds = (role: 'validator' | 'trustee', party?: Party): boolean =>
    sets.some((set) => isSameKey(set[role], party?.publicKey))
  const fate = holds('trustee', trustee)
    ? 'The node keeps the old key for it'
    : 'This home lacks the key for it'
  return compact([
    !holds('validator', seat) &&
      'This home lacks its present keys. If a backup has them, restore that instead.',
    `"${oneLine(seat.name)}" gets a new key as validator${trustee ? ' and as trustee' : ''}, at the same address.`,
    !trustee && "This home lacks the trustee's key, so that one stays. If it is lost, add --trustee.",
    `The home is backed up into ${folder} first. The node changes keys by itself, about ${when}.`,
    'After a theft, first change the passphrase with psephos keys protect, and choose another --backup.',
    isRotation && `The trustee's old key finishes the elections that name it. If it was stolen, ${urgently}.`,
    ...needs.map(
      ({ text, isCeremony }) =>
        `The election ${text}. ${isCeremony && !isRotation ? 'It may lose this trustee' : fate}.`,
    ),
    ...overtakenLines(measure, state),
  ])
}

async function requireHandOver(opened: OpenedKeySets, sets: readonly JudgedKeySet[]): Promise<void> {
  if (await handOver(opened, sets)) return
  throw new OfficeError(
    'node-not-running',
    'the node has not taken the new keys. Start it, or restart it if it runs an earlier release. ' +
      'Then run this command again',
  )
}

async function backUpKeySet(
  { home: { directory }, ask, options, context }: OpenedKeySets,
  number: number,
  folder: string,
): Promise<void> {
  const { validator, trusteeSeed } = homeKeyFiles(directory, number)
  if (
    await isInLastBackup(
      directory,
      [validator, trusteeSeed].map(({ path }) => relative(directory, path)),
    )
  )
    return

  context.progress('backing up the home')
  const now = Date.now()
  const out = join(folder, formatDatedBackupName(now))
  await backupHome({
    home: directory,
    out,
    now,
    passphrase: { ask, file: options.passphraseFile },
    release: context.version,
  })
  context.say(`\n${out} has the old and the new keys. Earlier backups lack the new ones.`)
}

async function askOthersToPropose(cardFile: string, context: CommandContext): Promise<void> {
  const card = await readCard(cardFile)
  const check = fingerprintOfCards([card])
  sayAdvice(
    context,
    `This home has no key that may propose a change. Send ${cardFile} to the other validators, who run:`,
    shell`  psephos admit card.json --in-place-of ${card.name} --home DIR`,
    `They call you for this fingerprint: ${check}`,
  )
  context.end({ step: 'unproposed', changed: true, cardFile, check })
}

function reportPending(
  { options, context }: OpenedKeySets,
  { standing, validator }: JudgedKeySet,
  state: GovernanceState,
  changed = false,
): void {
  const measure = 'measure' in standing ? standing.measure : undefined
  const check = measure?.kind === 'offices' ? fingerprintOfChanges(measure.changes) : undefined
  const isProposed = standing.is === 'proposed'
  if (isProposed)
    sayAdvice(context, outcomeText(standing.measure, state), `They call you for this fingerprint: ${check}`)
  else
    sayAdvice(
      context,
      `Decided: the node changes to its new keys${measure ? ` by height ${measure.from}` : ''}.`,
      shell`Keep it running. This shows what comes next: psephos status --home ${options.home}`,
    )
  context.end({
    step: isProposed ? 'proposed' : 'decided',
    changed,
    check,
    validator: toHex(validator!),
    motion: 'id' in standing ? toHex(standing.id) : undefined,
  })
}
