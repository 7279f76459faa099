/** Says how a user of commands takes each remedy of the office. */

import { compact, unique } from '../../core/base/lists.ts'
import { lastArgument, optionArgs, shell } from '../../core/base/shell.ts'
import type { Remedy } from '../office/base/diagnostics/remedy.ts'
import type { OfficeError } from '../office/base/error.ts'
import type { Spelling } from '../office/base/files/decode-text.ts'

/** The values of the remedies. Each remedy has only those that its words name. */
type Values = OfficeError['values'] &
  Readonly<
    Record<
      | 'election'
      | 'path'
      | 'file'
      | 'directory'
      | 'meeting'
      | 'kind'
      | 'id'
      | 'number'
      | 'request'
      | 'role'
      | 'lacking'
      | 'voidable',
      string
    >
  >

const SIGNER = ['--key', 'REGISTRAR.key', '--home', 'DIR']

/** Words that begin with a small letter continue the message. */
const REMEDIES: Readonly<Record<Remedy, string | ((values: Values) => string)>> = {
  'accept-disclosure':
    'If the law or the verdict needs these figures, add --accept-disclosure and a public --reason',
  'join-disclosure': 'To accept that, add --accept-disclosure',
  'give-reason': 'Give a --reason',
  // The message names the change.
  'change-plans': '',
  // Settings, networks and files
  // The option goes before the message.
  'correct-setting': '',
  'omit-setting': ({ setting }) => `leave out ${flag(setting)}`,
  'name-network': 'give either --home DIR or --genesis FILE',
  'give-peer': 'give one with --peer',
  'upgrade-network': 'Upgrade the network (psephos governance propose upgrade --help), or use psephos 0.9',
  'name-successor': 'Its seats can get a successor (psephos change successor --help)',
  'show-election': ({ election }) =>
    shell`To see how it stands: psephos election show ${election} --home DIR`,
  'save-election-json': 'save the whole output of "psephos election show UUID --json", and give that file',
  'use-meeting': ({ roster }) => `use psephos meeting, or give the uuid of its roster, ${roster}`,
  'show-turnout': "psephos meeting show --json has each motion's turnout",
  'repeat-draft': 'To do so, repeat psephos election draft with the same file',
  'save-unencrypted': 'At that desk, open the task "Pass on the register", and save the unencrypted files',
  // Only the desk has words for these three.
  'restore-file': '',
  'restore-folder': '',
  'check-disk': '',
  'choose-path': 'move it, or name another file or directory',
  'verify-declaration': ({ path }) =>
    shell`To check the declaration: psephos verify ${path} --genesis genesis.json`,
  // Lists
  'choose-encoding': ({ spellings }) =>
    'For a list of voters or ballots, you can name the encoding instead: ' +
    (spellings as Spelling[])
      .map(({ encoding, cells }) => `--encoding ${encoding} reads "${cells.join('", "')}"`)
      .join('; '),
  'choose-sheet': 'name it with --sheet',
  'choose-separator': 'If it has more columns, add --separator',
  'confirm-commas': 'add --separator , if the commas separate columns, or else --name-column A',
  'choose-hidden-rows': 'Or add --hidden-rows keep or skip',
  'choose-heading': ({ line }) => `add --heading-row ${line} if it is one, or else --heading-row none`,
  'confirm-heading': ({ line }) =>
    `confirm the heading with --heading-row ${line}, or give another line or none`,
  'choose-column': ({ role }) => `choose it with --${role}-column`,
  'choose-columns': ({ readings }) => {
    const options = columnOptions(readings)
    const others = options.at(-1)?.startsWith('--name') ? ' or other columns, joined by +' : ''
    return `settle this with ${options.join(' or ')}${others}`
  },
  'choose-weights': ({ column }) => `add --weight-column ${column} or --weight-column none`,
  'choose-decimal-sign': 'add --decimal-sign . or --decimal-sign ,',
  'skip-rows': skipRows,
  'skip-or-add-names': (values) =>
    `${skipRows(values)}. Otherwise add a further column with --name-column, as in A+B+C`,
  'skip-or-drop-weights': (values) =>
    `${skipRows(values)}. If each voter has one vote, add --weight-column none`,
  'skip-rows-again': 'name the lines of this file with --skip-rows, or add --skip-rows none',
  'keep-or-skip-row': ({ line }) => `add --keep-rows ${line} if it is a voter, or else --skip-rows ${line}`,
  'tell-apart': ({ lines, column }) =>
    `if they are one person, add --skip-rows ${(lines as number[])[1]}. Otherwise ` +
    (column
      ? `name a column that tells them apart, such as --id-column ${column}`
      : 'give both lines different numbers or e-mail addresses'),
  'choose-rows': 'Choose the rows with --only',
  'check-values': 'check the values, and give --only COLUMN=VALUE once for each value that is meant',
  'select-values': (values) =>
    `the filled cells differ, so give ${eachValue(values)}, or empty the other cells. If all are meant, add --all-rows`,
  'select-rows': (values) => {
    const { column, isMixed, examples } = values
    const options = (examples as string[] | undefined)?.map((value) => shell`--only ${`${column}=${value}`}`)
    const forFilled = `${isMixed ? '' : `--only ${column} for its filled lines, or `}${eachValue(values)}`
    return `add --all-rows if all lines are meant, or else ${options ? `one or more of ${options.join(' ')}` : forFilled}`
  },
  'confirm-selection':
    'give --all-rows with --only if all selected lines are meant. Otherwise delete the other lines from the file, because only one column can select',
  // Codes and registers
  'rescale-roll': ({ scale }) => `Use --weight-scale ${scale}`,
  'fewer-spares': ({ most }) => `make new codes with --spares ${most}`,
  'make-codes-again': 'Make the codes again, with psephos credentials generate --draft FILE',
  'give-printers-key': "add the printer's key with --key FILE",
  'give-registers': ({ file }) => shell`add --register ${file}`,
  'add-register': ({ file, election }) => `after ${file}, also give the register of ${election}`,
  'give-other-register': ({ election }) => `Give the register of ${election} with --other-registers`,
  'identify-names':
    'For a former voter, add --same "NEW NAME=FORMER NAME". If all other names are other people, add --others-new',
  'draft-copy': 'draft one with psephos election copy',
  'draft-with-voters': 'correct the list, or draft the election again with --voters',
  'write-exchanged-roll': ({ election }) =>
    shell`Write the right one with psephos roll exchange ${election} --out FOLDER --home DIR`,
  'despite-exchange': 'If you are replacing the rolls of all exchanges, add --despite-exchange',
  'without-abandoned': 'otherwise go on with --without-abandoned',
  'copy-or-go-on':
    'For that, use psephos election withdraw, then psephos election copy. If none logged in, go on with --without-abandoned',
  'forget-register': ({ directory }) =>
    'The register and any spare codes stay, because they are needed to replace codes and to strike voters off. ' +
    shell`Once the result is declared, delete them: psephos credentials forget ${directory} --election UUID --home DIR`,
  'forget-undelivered': ({ directory }) =>
    'Send the undelivered codes with psephos mail codes --again, and repeat this command. ' +
    shell`If you send letters instead, delete the codes afterwards: psephos credentials forget ${directory} --undelivered`,
  'forget-codes-only': 'To delete only the codes, leave out --election',
  'without-correction': 'If it gets no such copy, add --without-correction',
  'prepare-meeting': ({ meeting, directory }) =>
    shell`Once the roll is accepted, run: psephos meeting prepare ${meeting} ${directory} --home DIR`,
  // Documents
  'write-spare-letters': ({ file }) =>
    shell`Write them first: repeat psephos credentials letters with --spares --out ${file}`,
  'translate-template':
    'translate the one that "psephos credentials template" prints, and give it with --template FILE',
  'give-telephone': 'For example: --contact "Town hall, 21 0555 0100"',
  'give-where':
    "add it, for example --where https://vote.athens.example, or --page with the address of your voters' page",
  'give-page': 'add its address, for example --page https://vote.athens.example/',
  'omit-sender': 'leave out --sender or --no-letterhead',
  'omit-field': ({ setting }) =>
    `leave out ${flag(setting)}, or put the field into a text of your own (--template)`,
  'check-draft': 'Check that --draft names the draft of the same election',
  'give-result-file': '--ballots and --question need --save FILE',
  'save-csv': 'use --save NAME.csv --ballots',
  'save-blt': 'use --save NAME.blt',
  'choose-question': ({ numbers }) => `give --question ${(numbers as number[]).join(' or ')}`,
  'write-report': 'psephos records --html writes its report',
  'await-declaration': ({ election }) =>
    shell`For that, they run: psephos election declare ${election} ${SIGNER}`,
  'verify-board': 'To check that nothing else is missing, run psephos verify',
  'save-evidence': 'Save it with psephos export: it is evidence against more than a third of the validators',
  'mail-again': 'To repeat these e-mails, add --again. To correct an address, give --voter and --address',
  // Paper
  'despite-register': 'If you know why this one differs, add --despite-register',
  'give-register': 'Give it with --register FILE',
  'give-own-list': 'Check them with your own list: --voters FILE',
  'settle-paper': 'Say whether these ballots still count: --earlier-paper count, or --earlier-paper void',
  'carry-paper':
    'Strike them off with psephos roll carry. If their ballots are void, and in no paper totals, give psephos election release --earlier-paper void',
  'compare-paper':
    'Run psephos roll carry for each earlier election, with its register as --old-register. If that is not possible or not enough, ' +
    'compare the names on all earlier lists of paper voters with the strikes, and give psephos election release --earlier-paper struck. ' +
    'If these ballots are void, and in no paper totals, give --earlier-paper void',
  'give-both-registers':
    'Add --old-register FILE and --voters FILE. After an exchange, --old-register and --register are your registers of tickets',
  'name-paper-voters':
    'Add --paper-list FILE with the names of all paper voters. If the names are unknown, these ballots cannot count: ' +
    'sign the roll with --earlier-paper void, and let all paper voters vote again',
  'give-paper-list':
    'Add --paper-list FILE with all who did, including the lines that you deleted for `roll strike`, or add --paper-list none',
  'name-station': 'add --station NAME',
  'identify-voters': ({ readings }) =>
    `Say which column identifies the voters, with ${columnOptions(readings).join(' or ')}`,
  'confirm-column': ({ column, role, canConfirm }) =>
    compact([
      role === 'id' && `If column ${column} only numbers the rows, add --id-column none`,
      canConfirm === true &&
        `Only if you have checked that column ${column} identifies the voters, add --${role}-column ${column}`,
    ]).join('. '),
  'add-rankings': 'Add "rankings" to the file: psephos election paper --help',
  'change-rankings': 'Change the file itself, or name a saved mapping under "mappings"',
  'remove-voter': "To revoke a member's code, use psephos change remove",
  unstrike: 'For a strike that is made, use psephos roll unstrike',
  'strike-by-name': 'If the copy has this voter under another name, use psephos roll strike.',
  // Requests
  'vote-anew': 'To vote anew: psephos election copy',
  'seat-as-administrator': 'use psephos change successor --as-administrator',
  'list-requests': 'psephos change list shows the requests with their whole ids',
  'give-group': ({ id }) => (id ? `Give the id of all, ${id}` : 'Give the id of their poll or series'),
  'sign-by-voter': ({ kind }) => shell`Sign it with psephos change ${kind}`,
  'sign-unstrike': 'Sign it with psephos roll unstrike',
  'sign-opening': ({ id, number }) =>
    shell`Sign it with psephos meeting open ${id} ${number} --motions FILE ${SIGNER}`,
  'sign-request': ({ id, request }) => shell`Sign it first: psephos change sign ${id} ${request} ${SIGNER}`,
  'upgrade-protocol': 'The validators can upgrade it: psephos governance propose upgrade --help',
  'declare-first': ({ id }) => shell`Declare it first: psephos election declare ${id} ${SIGNER}`,
  'give-evidence': ({ id }) =>
    shell`Run psephos election dispose ${id} with --dossier FILE, or with --keep-no-dossier`,
  'save-dossier': 'Save the dossier again at the desk, or the archives with psephos export',
  'add-archives': 'Name each archive that is stored beside it after --dossier, too',
  'retract-first': ({ id, request }) => shell`To do that: psephos change retract ${id} ${request} ${SIGNER}`,
  'fill-seats': 'See psephos change successor --help',
  'lift-by-measure': 'See psephos governance propose lift-hold --help',
  'cancel-instead': 'Use psephos change cancel',
  'release-instead': ({ id }) => shell`To do that, run psephos election release ${id} ${SIGNER}`,
  'choose-candidate': ({ id, choices }) => {
    const given = (choices as readonly { id: string; question: number; name: string }[]).map(
      (one) => shell`${one.id} --question ${one.question} "${lastArgument(one.name)}"`,
    )
    if (given.length > 0) return `Give one of these: ${unique(given).join(' or ')}`
    return shell`For the names, run psephos election show ${id} --home DIR`
  },
  'choose-holder': ({ role, choices }) => {
    const given = (choices as readonly string[][]).map(
      ([name, key]) => shell`--${role} "${name!}" (key ${key!})`,
    )
    return `Give the name or key of one of these: ${given.join(', ')}`
  },
  'choose-papers': ({ names }) => shell`For all of them, add "${optionArgs('--paper', names as string[])}"`,
  'open-sealed': ({ id }) =>
    shell`To open them: psephos election release ${id} --accept-disclosure --reason TEXT ${SIGNER}`,
  'count-opened': ({ id }) =>
    shell`Sign the totals of all paper ballots: psephos election paper ${id} FILE ${SIGNER}`,
  'accept-difference': ({ lacking, voidable }) =>
    (lacking
      ? shell`To sign new totals: psephos election paper ${lacking} FILE --accept-disclosure --reason TEXT ${SIGNER}` +
        '. '
      : '') +
    'To declare the result as it was counted, add --accept-difference and a public --reason' +
    (voidable
      ? shell`. To void it and vote again: psephos change cancel ${voidable} --reason TEXT ${SIGNER}`
      : ''),
  'give-lot': ({ ties }) => {
    const lots = (ties as readonly string[][]).map((names) => shell`"${optionArgs('--lot', names)}"`)
    return `To leave a tie open, add --leave-tie. Otherwise draw a lot, and give all its names in the order in which they win, such as ${lots.join(' or ')}`
  },
  // Drafts and rolls
  'compare-exchanges':
    'When their rolls are accepted, run psephos roll sign for this roll with the registers of all exchanges after --register.',
  'compare-groups': ({ exchanges }) =>
    shell`To compare, run psephos roll sign ${(exchanges as string[])[0]!} ROLL --voters FILE --register FILE... with the roll of that exchange and the registers of all of them.`,
  'strike-with-list': 'Give --voters to psephos roll strike, too, because the register does not have them.',
  'test-page': 'For that, use psephos roll return-key --page.',
  'add-voters': 'Add --voters FILE',
  'add-lists': 'Add --voters FILE --register FILE',
  'compare-original': 'To find out, add --voters FILE --register FILE --old-register FILE',
  'retract-roll': ({ id }) => shell`To do so: psephos change retract ${id} roll ${SIGNER}`,
  'omit-register': 'Leave out --register and --missing',
  'omit-old-register': 'Leave out --old-register',
  'publish-roll': ({ id, file }) =>
    shell`Publish it with psephos roll publish ${String(id)} ${file} ${SIGNER}`,
  'make-own-codes':
    'Make the codes yourself with psephos credentials generate --draft FILE, and give the roll in their directory',
  'send-return-key': ({ directory }) => shell`Send it first: psephos roll return-key ${directory} ${SIGNER}`,
  'send-key-early':
    'The printer must run psephos roll return-key before the opening, or the election is abandoned',
  'show-meeting': 'To see how far the meeting is, use psephos meeting show',
  'meeting-fields': 'See psephos meeting draft --help',
  'new-uuid': 'For a new election, change or delete "uuid" in the file, and make new codes for the new id',
  'other-uuid': 'Give the draft another "uuid"',
  'withdraw-first': 'first give psephos election withdraw',
  'cancel-first': 'first give psephos change cancel',
  'new-nonce': 'To draft all papers anew, add a line such as "nonce: 2" to the file',
  'compare-people':
    'If another registrar made the roll, add --voters FILE, and for a roll.json --register FILE.',
}

/** Returns the option of a setting, such as `--time-zone` for `timeZone`. */
export function flag(setting: unknown): string {
  return `--${String(setting).replace(/[A-Z]/g, '-$&').toLowerCase()}`
}

function columnOptions(readings: unknown): readonly string[] {
  return (readings as string[][]).map(([role, columns]) => `--${role}-column ${columns}`)
}

function skipRows({ lines }: OfficeError['values']): string {
  return `If ${(lines as number[]).length === 1 ? 'the line is no voter' : 'these are no voters'}, add --skip-rows ${lines}`
}

function eachValue({ column }: OfficeError['values']): string {
  return `--only ${column}=VALUE for each value that is meant`
}

export function withRemedy(
  message: string,
  remedy: string | undefined,
  values: OfficeError['values'] = {},
): string {
  if (remedy === 'correct-setting') return `${flag(values.setting)}: ${message}`
  const entry = REMEDIES[remedy as Remedy]
  const words = typeof entry === 'function' ? entry(values as Values) : entry
  if (message && /^[a-z-]/.test(words ?? '')) return `${message.replace(/\.$/, '')}; ${words}`
  return words ? `${message.replace(/(?<=[^.])$/, '.')} ${words}`.trim() : message
}
