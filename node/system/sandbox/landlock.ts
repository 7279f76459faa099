/**
 * Limits the calling thread to reading a few files, with Landlock (landlock(7)). Landlock also denies it the
 * memory, environment and open files of all other processes.
 *
 * The rules need only ABI 1 (Linux 5.13). `seccomp.ts` denies on all kernels what later ABIs add, except
 * that it cannot tell ports apart.
 */
import { closeSync, fstatSync, openSync, readFileSync } from 'node:fs'
import { loadFfi } from '../ffi.ts'
import type { SandboxPlan } from './confinement.ts'
import type { SystemCall } from './system-calls.ts'

const CREATE_RULESET_VERSION = 1
const RULE_PATH_BENEATH = 1
const RULE_NET_PORT = 2
const O_PATH = 0o10000000

const EXECUTE = 1n
const READ_FILE = 4n
const READ_DIR = 8n
/** The 13 rights of ABI 1: to execute, write, read, remove and create. */
const ALL_RIGHTS = (1n << 13n) - 1n
const CONNECT_TCP = 2n
const PORTS_ABI = 4
/** Abstract Unix sockets and signals. */
const SCOPES = 3n
const SCOPES_ABI = 6

/**
 * What Node.js and the C library read. `/usr/share/nodejs` has parts of Debian's Node.js. A rule follows a file, not
 * its name, so the parent must supply what the system replaces over time, such as addresses and TLS roots.
 */
const SYSTEM_PATHS = [
  '/dev/null',
  '/proc/self',
  '/sys/devices/system/cpu/online',
  '/etc/ld.so.cache',
  '/usr/share/nodejs',
  '/etc/localtime',
  '/usr/share/zoneinfo',
]

/** Needs `no_new_privs`. Leaves out the paths that are missing. */
export function restrictFiles(call: SystemCall, { readable, outgoingPorts }: SandboxPlan): void {
  const abi = call('landlock_create_ruleset', 0, 0, CREATE_RULESET_VERSION)
  // An older kernel accepts the fields that it does not know if they are zero.
  const attributes = Buffer.alloc(24)
  attributes.writeBigUInt64LE(ALL_RIGHTS, 0)
  attributes.writeBigUInt64LE(abi >= PORTS_ABI ? CONNECT_TCP : 0n, 8)
  attributes.writeBigUInt64LE(abi >= SCOPES_ABI ? SCOPES : 0n, 16)
  const ruleset = call('landlock_create_ruleset', attributes, attributes.length, 0)

  const allow = (path: string, rights: bigint): void => {
    const fd = tryOpenPath(path)
    if (fd === undefined) return
    const rule = Buffer.alloc(12)
    rule.writeBigUInt64LE(fstatSync(fd).isDirectory() ? rights | READ_DIR : rights, 0)
    rule.writeInt32LE(fd, 8)
    call('landlock_add_rule', ruleset, RULE_PATH_BENEATH, rule, 0)
    closeSync(fd)
  }
  for (const path of listRuntimeFiles()) allow(path, READ_FILE | EXECUTE)
  for (const path of [...SYSTEM_PATHS, findOpenSslConfig(), ...readable]) allow(path, READ_FILE)

  for (const port of abi >= PORTS_ABI ? outgoingPorts : []) {
    const rule = Buffer.alloc(16)
    rule.writeBigUInt64LE(CONNECT_TCP, 0)
    rule.writeBigUInt64LE(BigInt(port), 8)
    call('landlock_add_rule', ruleset, RULE_NET_PORT, rule, 0)
  }

  call('landlock_restrict_self', ruleset, 0)
  closeSync(ruleset)
}

function tryOpenPath(path: string): number | undefined {
  try {
    return openSync(path, O_PATH)
  } catch {
    return undefined
  }
}

/** Asks OpenSSL for its configuration file, whose folder depends on the build. Node.js exits if that is denied. */
function findOpenSslConfig(): string {
  const ffi = loadFfi()
  const { functions } = ffi.dlopen(null, { CONF_get1_default_config_file: { arguments: [], return: 'ptr' } })
  return ffi.toString(functions.CONF_get1_default_config_file()) ?? ''
}

/** Lists the paths of the running Node.js and its libraries. */
function listRuntimeFiles(): ReadonlySet<string> {
  const libraries = readFileSync('/proc/self/maps', 'utf8').match(/(?<= )\/.*\.so(?:\.\d+)*$/gm) ?? []
  return new Set(['/proc/self/exe', ...libraries])
}
