/**
 * Runs Postfix in a temporary directory, on the loopback address. It has no SMTP client and looks up no
 * names, so nothing leaves the machine. Postfix needs root, so other users need `sudo` without a password.
 */
import { execFile, spawnSync } from 'node:child_process'
import { existsSync } from 'node:fs'
import { chmod, mkdir, readFile, writeFile } from 'node:fs/promises'
import { join } from 'node:path'
import { setTimeout as wait } from 'node:timers/promises'
import { promisify } from 'node:util'
import { findFreePorts } from '../../../apps/cli/ports.ts'
import { MAX_WAIT_MS } from '../basics/max-wait.ts'
import { inTemporaryDirectory } from '../basics/temporary-directory.ts'
import type { MachineRequirement } from './needs.ts'

const MASTER = '/usr/lib/postfix/sbin/master'
const USER = process.getuid?.()

export function postfixNeed(): MachineRequirement {
  return {
    name: "Debian's Postfix, and root or sudo",
    isMet: existsSync(MASTER) && (USER === 0 || spawnSync('sudo', ['-n', 'true']).status === 0),
  }
}

function asRoot(...command: readonly string[]): Promise<unknown> {
  const [file = '', ...words] = USER === 0 ? command : ['sudo', '-n', ...command]
  return promisify(execFile)(file, words)
}

export interface Postfix {
  readonly port: number
  /** Waits until the text of a mailbox matches `expected`, and returns it. */
  mailbox(address: string, expected: RegExp): Promise<string>
}

const SERVICES = `cleanup unix n - n - 0 cleanup
qmgr unix n - n 300 1 qmgr
rewrite unix - - n - - trivial-rewrite
bounce unix - - n - 0 bounce
defer unix - - n - 0 bounce
error unix - - n - - error
virtual unix - n n - - virtual
postlog unix-dgram n - n - 1 postlogd
`

function settingsOf(directory: string, addresses: readonly string[]): string {
  return `compatibility_level = 3.6
queue_directory = ${directory}/queue
data_directory = ${directory}/data
maillog_file_prefixes = ${directory}
maillog_file = ${directory}/log
myhostname = mail.athens.example
mydestination =
mynetworks = 127.0.0.0/8
inet_interfaces = 127.0.0.1
inet_protocols = ipv4
alias_maps =
local_recipient_maps =
smtpd_peername_lookup = no
smtpd_helo_restrictions = reject_non_fqdn_helo_hostname
smtpd_reject_unlisted_recipient = no
in_flow_delay = 0
default_transport = error:5.1.2 no such domain
virtual_mailbox_domains = athens.example
virtual_mailbox_base = ${directory}/mail
virtual_mailbox_maps = inline:{ ${addresses.map((address) => `${address}=${address}`).join(', ')} }
virtual_uid_maps = static:${USER || 65_534}
virtual_gid_maps = static:65534
`
}

/** Calls `use` with a server that has these mailboxes at athens.example, and returns all other e-mails. */
export function withPostfix(
  addresses: readonly string[],
  use: (postfix: Postfix) => Promise<void>,
): Promise<void> {
  return inTemporaryDirectory(async (directory) => {
    const at = (name: string): string => join(directory, name)
    const postfix = (command: string): Promise<unknown> =>
      asRoot('/usr/sbin/postfix', '-c', at('etc'), command)
    const read = (name: string): Promise<string> => readFile(at(name), 'utf8').catch(() => '')
    const [port = 0] = await findFreePorts(1)
    for (const name of ['etc', 'queue', 'mail']) await mkdir(at(name))
    await chmod(directory, 0o755)
    await chmod(at('mail'), 0o777)
    await writeFile(at('log'), '')
    await writeFile(at('etc/main.cf'), settingsOf(directory, addresses))
    await writeFile(at('etc/master.cf'), `127.0.0.1:${port} inet n - n - - smtpd\n${SERVICES}`)
    try {
      await postfix('check')
      let hasEnded = false
      // Postfix stays in the foreground, and ends by itself if the test is killed.
      const ended = asRoot(MASTER, '-c', at('etc'), '-d', '-e', `${MAX_WAIT_MS / 1000}`)
        .catch(() => undefined)
        .then(() => {
          hasEnded = true
        })
      const until = async (name: string, expected: RegExp): Promise<string> => {
        for (; !hasEnded; await wait(50)) if (expected.test(await read(name))) return read(name)
        throw new Error(`Postfix has ended before ${name} matched ${expected}`)
      }
      await until('log', /daemon started/)
      await use({ port, mailbox: (address, expected) => until(`mail/${address}`, expected) }).finally(() =>
        Promise.all([hasEnded || postfix('abort'), ended]),
      )
    } catch (cause) {
      throw new Error(`${cause}\nThe log of Postfix:\n${await read('log')}`, { cause })
    } finally {
      await asRoot('rm', '-rf', at('queue'), at('data'))
    }
  })
}
