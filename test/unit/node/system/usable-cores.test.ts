import { strict as assert } from 'node:assert'
import { readCpuQuota } from '../../../../node/system/process/usable-cores.ts'

const quotaOf = (cgroup: string, files: Readonly<Record<string, string>>): number =>
  readCpuQuota((path) =>
    path === '/proc/self/cgroup' ? cgroup : (files[path.replace('/sys/fs/cgroup/', '')] ?? ''),
  )

describe('the CPU quota', () => {
  it('is that of the container, which can be less than one core', () => {
    assert.equal(quotaOf('0::/\n', { 'cpu.max': '50000 100000\n' }), 0.5)
  })

  it('is the lowest of a systemd unit and its slices', () => {
    const files = {
      'system.slice/cpu.max': '150000 100000\n',
      'system.slice/psephos@city.service/cpu.max': '400000 100000\n',
    }
    assert.equal(quotaOf('0::/system.slice/psephos@city.service\n', files), 1.5)
  })

  it('is found in version 1, where a container does not see the folder that its cgroup names', () => {
    const files = { 'cpu/cpu.cfs_quota_us': '250000\n', 'cpu/cpu.cfs_period_us': '100000\n' }
    assert.equal(quotaOf('3:cpuset:/\n2:cpu,cpuacct:/docker/1f\n0::/\n', files), 2.5)
  })

  it('is infinite if none is set, and on other systems', () => {
    assert.equal(quotaOf('0::/\n', { 'cpu.max': 'max 100000\n' }), Infinity)
    const files = { 'cpu/cpu.cfs_quota_us': '-1\n', 'cpu/cpu.cfs_period_us': '100000\n' }
    assert.equal(quotaOf('1:cpu:/\n', files), Infinity)
    assert.equal(quotaOf('', {}), Infinity)
  })
})
