/**
 * Saves the receipts of `psephos vote`. A receipt holds no answers, but with it anybody can find out whether
 * the voter votes again. So only the voter's account can read the file, and the command always names it.
 */
import { shell } from '../../../core/base/shell.ts'
import { isFailure, OfficeError } from '../../office/base/error.ts'
import { writeNewFile } from '../../office/base/files/read-write.ts'
import type { CommandContext } from '../context.ts'
import { atTerminal, inPipe } from '../layout/layout.ts'

/** The field for `--json`. */
export interface SavedReceipt {
  readonly receipt?: string
}

export interface ReceiptOrder {
  /** The file of `--receipt`. */
  readonly receipt?: string | undefined
  /** Whether the voter cannot vote again. */
  readonly isOnly: boolean
  /** Whether check numbers follow. */
  readonly hasDigits: boolean
}

/** Whether a person reads the outcome. Such a voter gets a receipt without `--receipt`. */
export function savesByDefault(context: Pick<CommandContext, 'isJson' | 'isForPerson'>): boolean {
  return !context.isJson && context.isForPerson
}

/**
 * Writes a receipt. If the file of `--receipt` fails, the error says that the ballot is final anyway. It is only
 * a warning if the voter named no file, or must still get check numbers.
 */
export async function saveReceipt(
  json: string,
  { receipt: path, isOnly, hasDigits }: ReceiptOrder,
  context: CommandContext,
): Promise<SavedReceipt> {
  if (path === undefined && !savesByDefault(context)) {
    context.say('With --receipt FILE you get a proof that anyone can verify offline.')
    return {}
  }

  try {
    if (path !== undefined) await writeNewFile(path, json, 0o600)
    return saySaved(path ?? (await writeUnderFreeName(json)), context)
  } catch (error) {
    if (!isFailure(error)) throw error
    const advice = isOnly || path === undefined ? 'keep its tracker' : 'for a receipt, vote again'
    const problem = `the ballot is final, but ${error.message}; ${advice}`
    if (path !== undefined && !hasDigits) throw new OfficeError(error.code, problem)
    context.warn(problem)
    return {}
  }
}

/** Writes `receipt.json` into the current directory, or else `receipt-2.json` and so on. Returns the name. */
async function writeUnderFreeName(json: string): Promise<string> {
  for (let number = 1; ; number++) {
    const name = number === 1 ? 'receipt.json' : `receipt-${number}.json`
    try {
      await writeNewFile(name, json, 0o600)
      return name
    } catch (error) {
      if (!isFailure(error, 'file-exists')) throw error
    }
  }
}

/** Names the file that has the receipt. */
export function saySaved(receipt: string, context: CommandContext): SavedReceipt {
  context.say(
    inPipe(shell`The receipt can be checked: psephos receipt verify ${receipt} ${context.given.genesis}`),
    atTerminal(`Your receipt is saved in ${receipt}. It does not show your choices.`),
  )
  return { receipt }
}

/** Ends a vote at a terminal with the command that checks it: by its receipt, or else by its tracker. */
export function adviseCheck(
  { receipt, tracker }: SavedReceipt & { readonly tracker?: string },
  context: CommandContext,
): void {
  const ballot = receipt ?? tracker
  if (ballot === undefined) return
  const path = ballot.startsWith('-') ? `./${ballot}` : ballot
  const command = shell`  psephos receipt check ${path} ${context.given.network}`
  context.say(atTerminal('To check that your vote counts:', { verbatim: command }))
}
