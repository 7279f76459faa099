/**
 * Separates TypeScript source into code, comments and text, for tests that check the project's own code.
 *
 * This is a scanner, not a parser. It recognises comments, quoted strings, template literals (also nested
 * ones) and regular expressions. It decides from the characters before a slash whether it begins a regular
 * expression. Each part keeps its position: other parts are replaced by blanks.
 */

/** One file, split into parts that each have the length and the line breaks of `text`. */
export interface SourceText {
  /** The unchanged text. */
  readonly text: string
  /** Without comments. The content of strings, templates and regular expressions is blank. */
  readonly code: string
  /** Only the comments. */
  readonly comments: string
}

/** After one of these, a slash begins a regular expression. After anything else, it is a division. */
const BEFORE_REGEX =
  /(?:^|[(,=:[!&|?{};+\-*%<>~^]|\b(?:return|typeof|case|in|of|do|else|void|await|yield))\s*$/

/** Separates a source text into its parts. */
export function sourceText(text: string): SourceText {
  const scanner = new Scanner(text)
  scanner.code(false)
  return { text, code: scanner.codePart(), comments: scanner.commentPart() }
}

/** Returns the line of a position, counted from 1. */
export function lineAt(text: string, position: number): number {
  return text.slice(0, position).split('\n').length
}

/**
 * Characters that neither begin a string, a template, a comment or a regular expression nor count as braces.
 */
const PLAIN = /[^"'`/{}]+/y

class Scanner {
  readonly #text: string
  /** Code and comments up to `#done`, in pieces. */
  readonly #code: string[] = []
  readonly #comments: string[] = []
  #done = 0
  #at = 0

  constructor(text: string) {
    this.#text = text
  }

  codePart(): string {
    this.#blank()
    return this.#code.join('')
  }

  commentPart(): string {
    this.#blank()
    return this.#comments.join('')
  }

  /** Reads code up to the end, or to the brace that ends an interpolation. */
  code(isInterpolation: boolean): void {
    let depth = 0
    while (this.#at < this.#text.length) {
      PLAIN.lastIndex = this.#at
      const plain = PLAIN.exec(this.#text)?.[0].length ?? 0
      if (plain > 0) {
        this.#keep(plain)
        continue
      }
      const one = this.#text.charAt(this.#at)
      const next = this.#text.charAt(this.#at + 1)
      if (one === '/' && next === '/') this.#comment(this.#text.indexOf('\n', this.#at))
      else if (one === '/' && next === '*') this.#comment(this.#after('*/', this.#at + 2))
      else if (one === '"' || one === "'") this.#quoted(one)
      else if (one === '`') this.#template()
      else if (one === '/' && this.#beginsRegex()) this.#regex()
      else {
        if (one === '{') depth += 1
        if (one === '}') {
          if (isInterpolation && depth === 0) return
          depth -= 1
        }
        this.#keep()
      }
    }
  }

  #comment(end: number): void {
    this.#blank()
    const comment = this.#text.slice(this.#at, end === -1 ? this.#text.length : end)
    this.#comments.push(comment)
    this.#code.push(blankOf(comment))
    this.#at += comment.length
    this.#done = this.#at
  }

  #quoted(quote: string): void {
    this.#keep()
    while (this.#at < this.#text.length && this.#text.charAt(this.#at) !== quote) this.#skipCharacter()
    this.#keep()
  }

  #template(): void {
    this.#keep()
    while (this.#at < this.#text.length && this.#text.charAt(this.#at) !== '`') {
      if (!this.#text.startsWith('${', this.#at)) {
        this.#skipCharacter()
        continue
      }
      this.#keep(2)
      this.code(true)
      this.#keep()
    }
    this.#keep()
  }

  #regex(): void {
    this.#keep()
    let isInClass = false
    while (this.#at < this.#text.length) {
      const one = this.#text.charAt(this.#at)
      if (one === '\n' || (one === '/' && !isInClass)) break
      if (one === '[') isInClass = true
      if (one === ']') isInClass = false
      this.#skipCharacter()
    }
    this.#keep()
  }

  #beginsRegex(): boolean {
    this.#blank()
    let before = ''
    for (let piece = this.#code.length - 1; piece >= 0 && before.length < 40; piece--)
      before = this.#code[piece] + before
    return BEFORE_REGEX.test(before.slice(-40))
  }

  #skipCharacter(): void {
    this.#at += this.#text.charAt(this.#at) === '\\' ? 2 : 1
  }

  /** Takes the next characters as code. */
  #keep(count = 1): void {
    this.#blank()
    const kept = this.#text.slice(this.#at, this.#at + count)
    this.#code.push(kept)
    this.#comments.push(blankOf(kept))
    this.#at += kept.length
    this.#done = this.#at
  }

  /** Leaves a blank for the characters that were skipped. */
  #blank(): void {
    if (this.#at <= this.#done) return
    const skipped = blankOf(this.#text.slice(this.#done, this.#at))
    this.#code.push(skipped)
    this.#comments.push(skipped)
    this.#done = this.#at
  }

  #after(mark: string, from: number): number {
    const found = this.#text.indexOf(mark, from)
    return found === -1 ? -1 : found + mark.length
  }
}

/** Returns a blank text with the same line breaks. */
function blankOf(text: string): string {
  return text.replace(/[^\n]+/g, ({ length }) => ' '.repeat(length))
}
