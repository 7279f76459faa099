/** Says whether the web server is confined, and if not, why and what to do. */
import { shell } from '../../../core/base/shell.ts'
import { isSystemdHome, systemdUnitNameOf } from '../../home/service.ts'
import type { Confinement, Unconfined } from '../../system/sandbox/confinement.ts'

/** Completes the sentence "The web server is". */
export function describeConfinement(confinement: Confinement): string {
  if (confinement.isConfined) return 'confined: it cannot reach the keys'
  const causes: Record<Unconfined['reason'], string> = {
    'other-system': 'that needs Linux on x64 or arm64',
    'no-landlock': 'the kernel has no Landlock',
    filtered: 'a filter of system calls forbids Landlock',
    failed: 'its sandbox failed',
    unproven: 'the check of its sandbox failed',
  }
  return `not confined, because ${causes[confinement.reason]} (${confinement.detail})`
}

/** Returns what the operator of this home must do. */
export function adviseOnConfinement(
  { reason }: Unconfined,
  home: string,
): { readonly advice: string; readonly command: string } {
  const command = shell`psephos status --home ${home}`
  if (reason === 'filtered' && isSystemdHome(home))
    return {
      advice:
        "Install this release's unit, and restart the node. " +
        'A unit of your own, or a container around this system, must allow the calls landlock_*.',
      command: shell`psephos setup --home ${home} && systemctl restart ${systemdUnitNameOf(home)}`,
    }

  const advice: Record<Unconfined['reason'], string> = {
    'other-system': 'Serve the pages from a node without keys (psephos setup copy).',
    'no-landlock': "Boot Linux 5.13 or newer, with landlock in the kernel's list of security modules (lsm=).",
    filtered:
      'Allow landlock_create_ruleset, landlock_add_rule and landlock_restrict_self in the unit or the ' +
      "container's seccomp profile, and restart the node.",
    failed: 'Use the official build of Node.js, installed with psephos for all users, and restart the node.',
    unproven:
      'Keep the home and the passphrase out of the folders of psephos and of the system, and restart the node.',
  }
  return { advice: advice[reason], command }
}
