/**
 * Counts the cores that this process may use. A container or a systemd unit can have a CPU quota, which Linux
 * keeps in the files of its cgroup. `availableParallelism` ignores the quota or rounds it, depending on the
 * version of Node.js.
 */
import { readFileSync } from 'node:fs'
import { availableParallelism } from 'node:os'

const CGROUPS = '/sys/fs/cgroup'

/** Returns the number of usable cores, which is a fraction under a quota such as `docker run --cpus 0.5`. */
export function readUsableCores(): number {
  return Math.min(availableParallelism(), readCpuQuota(readTextOrEmpty))
}

/** Returns the lowest quota of this process's cgroup and its ancestors, in cores. Infinity if there is none. */
export function readCpuQuota(read: (path: string) => string): number {
  const quotas = read('/proc/self/cgroup')
    .split('\n')
    .flatMap((line) => {
      // Version 2 names no controllers. Version 1 has a line for `cpu`.
      const [, controllers, path] = /^\d+:((?:[^:]*,)?cpu(?:,[^:]*)?|):(\/.*)$/.exec(line) ?? []
      if (path === undefined) return []

      // A container may see its own cgroup as the root, so the root counts too.
      const names = path.split('/')
      return names.map((_, depth) => {
        const folder = names.slice(0, depth + 1).join('/')
        const [quota, period] =
          controllers === ''
            ? read(`${CGROUPS}${folder}/cpu.max`).split(' ')
            : ['quota', 'period'].map((name) => read(`${CGROUPS}/cpu${folder}/cpu.cfs_${name}_us`))
        return Number(quota) / Number(period)
      })
    })
  // Without a quota, the files say `max` or -1.
  return Math.min(...quotas.filter((cores) => cores > 0))
}

function readTextOrEmpty(path: string): string {
  try {
    return readFileSync(path, 'utf8')
  } catch {
    return ''
  }
}
