/** Chooses where the log of a daemon goes, and how it looks at a terminal. */
import type { GenesisValidator } from '../../core/ledger/index.ts'
import { createLogStream, type LogFormat, type LogStream } from '../../node/system/index.ts'
import type { CommandContext } from './context.ts'
import { wrapLine } from './layout/wrap.ts'
import { peerName } from './peer-names.ts'

/** Opens the log. At a terminal, the nodes of `validators` appear by their names. */
export async function createDaemonLog(
  format: LogFormat,
  context: CommandContext,
  validators: readonly GenesisValidator[] = [],
): Promise<LogStream> {
  if (context.log) return context.log
  if (context.columns('stderr') === undefined) return createLogStream(format)
  return createLogStream(format, {
    hasColours: context.hasColours === true,
    wrap: (line) => wrapLine(line, context.columns('stderr')!),
    nameOf: (peer) => peerName(validators, peer),
  })
}
