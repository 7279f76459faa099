/** Compares what setup's plan wants with what the machine has and runs. It changes nothing. */
import { isDeepStrictEqual } from 'node:util'
import { present } from '../../../core/base/present.ts'
import { listOutdatedSettings } from '../../../node/home/running-settings.ts'
import { formatSettingsYaml } from '../../../node/home/settings.ts'
import { withClient } from '../../office/network/connection.ts'
import { loadNetwork } from '../connect.ts'
import type { CommandContext } from '../context.ts'
import { SETUP_WAIT_MS } from '../limits.ts'
import { folderOf } from './daily-backup.ts'
import type { SetupOptions } from './options.ts'
import type { SetupPlan } from './plan.ts'
import { canPrompt } from './prompts.ts'
import { isPassphraseStored } from './store-passphrase.ts'
import { areBackupsInstalled, isActive, isServiceInstalled } from './systemd.ts'

export type SetupChange =
  'keys' | 'settings' | 'token' | 'passphrase' | 'network' | 'service' | 'start' | 'restart' | 'backup'

export interface Drift {
  /** What a run of setup changes. */
  readonly changes: readonly SetupChange[]
  readonly isRunning: boolean
  /** Whether the node runs with other settings or another unit than the plan has. Setup restarts it only under systemd. */
  readonly needsRestart: boolean
  /** Whether the operator must agree to the preview. */
  readonly needsAgreement: boolean
}

export function hasNewSettings({ before, settings }: SetupPlan): boolean {
  return before === undefined || formatSettingsYaml(before) !== formatSettingsYaml(settings)
}

export async function findDrift(
  plan: SetupPlan,
  options: SetupOptions,
  context: CommandContext,
): Promise<Drift> {
  const { home, before, choices, stored, token, hasNetwork } = plan

  const hasId = options.id !== undefined || canPrompt(context)
  const enters = !hasNetwork && (choices.way !== 'found' || (options.card !== undefined && hasId))
  const hasUnit = choices.service === 'systemd'
  const isRunning = hasNetwork && (await (hasUnit ? isActive(home) : isAnswering(home, context)))
  const isRewritten = hasNewSettings(plan)
  const isEdited = isRewritten || token !== undefined
  const willHaveNetwork = hasNetwork || enters
  // A new unit applies only from the next start.
  const needsUnit = hasUnit && willHaveNetwork && !(await isServiceInstalled(home, context.self))
  const needsRestart = isRunning && (isEdited || needsUnit || (await listOutdatedSettings(home)).length > 0)
  const hasNewChoices = !isDeepStrictEqual(present(choices), stored)
  const isStored = await isPassphraseStored(home, choices.service, options)
  const folder = folderOf(choices)

  const differs: Readonly<Record<SetupChange, boolean>> = {
    keys: before === undefined,
    settings: isRewritten || hasNewChoices,
    token: token !== undefined,
    passphrase: !isStored,
    network: enters,
    service: needsUnit,
    start: willHaveNetwork && !isRunning && ['systemd', 'background'].includes(choices.service),
    restart: hasUnit && (needsRestart || (isRunning && !isStored)),
    backup:
      choices.backup !== stored?.backup ||
      (hasUnit && folder !== undefined && !(await areBackupsInstalled(home, folder, context.self))),
  }
  return {
    changes: (Object.keys(differs) as SetupChange[]).filter((change) => differs[change]),
    isRunning,
    needsRestart,
    needsAgreement: hasNewChoices || isEdited || (hasUnit && needsRestart),
  }
}

/** Whether the node of this home, and not just any program, answers on its port. */
export async function isAnswering(home: string, context: CommandContext): Promise<boolean> {
  const { trust, ownPeers } = await loadNetwork({ home }, context)
  return withClient(trust, ownPeers, context, ({ transport }) =>
    transport.dial(ownPeers[0]!, AbortSignal.timeout(SETUP_WAIT_MS)).then(
      () => true,
      () => false,
    ),
  )
}
