/**
 * Finds the places where a line may break. Commands are recognised in the text, because advice also comes
 * from nodes and errors as plain strings. In doubt, a word belongs to the command before it.
 */

/** The start of a command that psephos advises. */
const PROGRAM =
  /(?:psephos|belenios-tool|chmod|chown|journalctl|kill|node(?= \S+\.js)|npm|npx|openssl|sha256sum|sudo|systemctl)(?= )/
    .source
/** One word for a shell, with the quotes of `core/base/shell.ts`. Only one branch matches at each place. */
const ARGUMENT = /(?:"[^"]*"|'[^']*'|\\[^ ]|\\(?![^ ])|"(?![^"]*")|'(?![^']*')|[^ "'\\])+/.source
/** Words with which a sentence goes on after a command. */
const PROSE =
  /(?:an?|again|and|as|can|cannot|does|for|has|if|in|is|it|of|on|or|that|the|to|with|(?:check|explain|give|list|make|name|print|say|show|start|write)s)(?![^ .,;:])/
    .source
/** Holds after a word that does not end a clause. */
const IN_CLAUSE = /(?<![^ ./]\.|[,;:)])/.source
/** The values between two options. They belong to the command even if they look like the end of a clause. */
const BETWEEN_OPTIONS = `(?<= --[a-z-]+)(?: (?!--|${PROGRAM})${ARGUMENT})+ --(?:key|home|genesis|peer)(?= )`
/** An option that is one word with its value. */
const JOINED_OPTION = `(?=["']?--[a-z-]+=|"\\$\\(printf )${ARGUMENT}`

const COMMAND_LINE = new RegExp(
  `^(?: +\\$| +(?:cd|export)(?= )| +--[a-z-]+(?= .*["'])| +${PROGRAM})(?: ${ARGUMENT})+`,
)
const WORD = new RegExp(
  [
    `\\(?(["\`])${PROGRAM}.*?\\1[^ ]*`,
    `\\(?${PROGRAM}(?:${BETWEEN_OPTIONS}|${IN_CLAUSE} (?:(?<= --[a-z-]+ )|(?!${PROSE}|\\())${ARGUMENT})*`,
    /\(+umask (?:"[^"]*"|[^")])*\)[^ ]*/.source,
    // An option to add to a command, and a quoted path.
    `\\(?--[a-z-]+(?:(?:${IN_CLAUSE} (?!${PROSE}|["'])[^ ]+)*${IN_CLAUSE} (?=["'])${ARGUMENT})+`,
    /"[^"/]*\/[^ "\d][^"]*"[^ ]*/.source,
    `\\(?${JOINED_OPTION}(?: ${JOINED_OPTION})*`,
    // A bar of a result with its mark.
    '[█·|]{10,} +[^ ]+',
    // A dash at the start of a line would pass for an item of a list.
    '[^ ]+(?: ->?(?= ))*',
  ]
    .map((word) => `(?<! ) *${word}`)
    .join('|'),
  'g',
)

/** Chinese and Japanese have no blanks, and break between their characters. */
const BEFORE_IDEOGRAPH = /(?<=[^ ])(?=[\p{sc=Han}\p{sc=Hiragana}\p{sc=Katakana}])/u
/** Matches a word that is longer than a name, and is no command, path or address. */
const LONG_RUN = /^ *[^ ./\\@]{11,}[.]?$/

/** Splits a text into the parts that must stay on one line. Each part has the blanks before it. */
export function wordsOf(text: string): readonly string[] {
  const words = text.match(WORD) ?? []
  return words.flatMap((word) => (LONG_RUN.test(word) ? word.split(BEFORE_IDEOGRAPH) : [word]))
}

/** Like {@link wordsOf}, for a whole line. An indented command ends only with its line, or at two blanks. */
export function wordsOfLine(line: string): readonly string[] {
  const command = COMMAND_LINE.exec(line)?.[0]
  return command === undefined ? wordsOf(line) : [command, ...wordsOf(line.slice(command.length))]
}
