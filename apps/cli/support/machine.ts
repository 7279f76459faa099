/** Reads facts about this machine and a node's process. It reads no environment, arguments or memory into them. */
import { readdir, readFile, statfs } from 'node:fs/promises'
import os from 'node:os'
import { mapAsync } from '../../../core/base/lists.ts'
import { ignoreError } from '../../../core/base/unknown.ts'
import { dataPaths } from '../../../node/home/home.ts'
import { fetchNtpState } from '../../../node/system/time/machine-time.ts'

/** Returns the letter of a node's process in `ps`, or undefined if Linux shows no node with this id. */
export async function readProcessState(pid: number): Promise<string | undefined> {
  const words = await readProc(`${pid}/cmdline`)
  return words?.includes('\0psephos\0start\0') ? (await readThread(pid, pid)).state : undefined
}

export async function readMachineFacts(home: string, pid: number | undefined): Promise<object> {
  const disk = await statfs(dataPaths(home).data).catch(ignoreError)
  const pressure: Record<string, string | undefined> = {}
  for (const name of ['cpu', 'io', 'memory'])
    pressure[name] = (await readProc(`pressure/${name}`))?.split('\n')[0]
  const list = (folder: string): Promise<string[]> => readdir(`/proc/${pid}/${folder}`).catch(() => [])
  return {
    system: `${os.type()} ${os.release()} ${os.arch()}`,
    nodeJs: process.version,
    processor: os.cpus()[0]?.model,
    cores: os.availableParallelism(),
    loadAverage: os.loadavg(),
    pressure,
    memoryBytes: os.totalmem(),
    freeMemoryBytes: os.freemem(),
    diskBytes: disk && disk.blocks * disk.bsize,
    freeDiskBytes: disk && disk.bavail * disk.bsize,
    uptimeSeconds: Math.round(os.uptime()),
    ntp: await fetchNtpState(),
    process: pid && {
      residentKilobytes: Number(/^VmRSS:\s*(\d+)/m.exec((await readProc(`${pid}/status`)) ?? '')?.[1]),
      openFiles: (await list('fd')).length || undefined,
      threads: await mapAsync(await list('task'), (id) => readThread(pid, Number(id))),
    },
  }
}

/** Reads `stat` as proc(5) describes it. The state D means that a thread waits for a disk. */
async function readThread(pid: number, id: number) {
  const [, name, rest = ''] = /\((.*)\) (.*)/s.exec((await readProc(`${pid}/task/${id}/stat`)) ?? '') ?? []
  const fields = rest.split(' ')
  return {
    name,
    state: fields[0] || undefined,
    waitsIn: await readProc(`${pid}/task/${id}/wchan`),
    cpuSeconds: (Number(fields[11]) + Number(fields[12])) / 100,
  }
}

function readProc(path: string): Promise<string | undefined> {
  return readFile(`/proc/${path}`, 'utf8').catch(ignoreError)
}
