/**
 * Finds the places where a line may break. Commands are recognised in the text, because advice also comes
 * from nodes and errors as plain strings. In doubt, a word belongs to the command before it.
 */

/** The start of a command that psephos advises. */
const PROGRAM =
  /(?:psephos|belenios-tool|chmod|chown|journalctl|kill|node(?= \S+\.js)|npm|npx|openssl|runuser|sha256sum|sudo|systemctl)(?= )/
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

/** An indented command, or a line for cron. */
const COMMAND_LINE = new RegExp(
  `^(?: +\\$| +\\d+ \\d+(?= \\* )| +(?:cd|export)(?= )| +--[a-z-]+(?= .*["'])| +${PROGRAM})(?: ${ARGUMENT})+`,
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
    // At the start of a line, the value of an option would run as a command when it is pasted.
    `\\(?--[a-z-]+ (?!--|${PROSE} )[^ ]+`,
    // A bar of a result with its mark.
    '[█·|]{10,} +[^ ]+',
    // A dash at the start of a line would pass for an item of a list.
    '[^ ]+(?: ->?(?= ))*',
  ]
    .map((word) => `(?<! ) *${word}`)
    .join('|'),
  'y',
)

/** Chinese and Japanese have no blanks, and break between their characters. */
const BEFORE_IDEOGRAPH = /(?<=[^ ])(?=[\p{sc=Han}\p{sc=Hiragana}\p{sc=Katakana}])/u
/** Matches a word that is longer than a name, and is no command, path or address. */
const LONG_RUN = /^ *(?!--)[^ ./\\@]{11,}[.]?$/

/** Maximum length of a text that is split. The search for commands can take quadratic time. */
const SPLIT_LENGTH_MAX = 10_000

/** Splits a text into the parts that must stay on one line. Each part has the blanks before it. */
export function wordsOf(text: string): readonly string[] {
  return splitFrom(text, 0)
}

/** Like {@link wordsOf}, for a whole line. An indented command ends only with its line, or at two blanks. */
export function wordsOfLine(line: string): readonly string[] {
  return splitFrom(line, COMMAND_LINE.exec(line)?.[0].length ?? 0)
}

/**
 * Looks for a command at every word, also inside another command. Otherwise a name that looks like the start
 * of a command could pair its quote with one of the real command, which would then break.
 */
function splitFrom(text: string, firstBreak: number): readonly string[] {
  if (text.length > SPLIT_LENGTH_MAX) return [text]
  const words: string[] = []
  let nextBreak = firstBreak
  for (const { 0: word, index } of text.matchAll(/(?<! ) *[^ ]+/g)) {
    words.push(index < nextBreak ? (words.pop() ?? '') + word : word)
    WORD.lastIndex = index
    nextBreak = Math.max(nextBreak, index + WORD.exec(text)![0].length)
  }
  return words.flatMap((word) => (LONG_RUN.test(word) ? word.split(BEFORE_IDEOGRAPH) : [word]))
}
