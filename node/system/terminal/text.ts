/** Says what a terminal can show, and makes text safe for it. */

/** The width of a terminal that reports none. */
export const COLUMNS_USUAL = 80

/** The ANSI codes of green, yellow and red. */
const COLOURS = { ok: 32, warn: 33, fail: 31 } as const

export type ColouredState = keyof typeof COLOURS

/** Returns the present width of a stream's terminal, or undefined if the stream is no terminal. */
export function columnsOf(
  stream: Partial<Pick<NodeJS.WriteStream, 'isTTY' | 'columns'>> & { write?: unknown },
): number | undefined {
  return stream.isTTY ? stream.columns || COLUMNS_USUAL : undefined
}

/** Whether this process may show colours on its terminals. */
export function allowsColours(): boolean {
  return !process.env.NO_COLOR && process.env.TERM !== 'dumb'
}

/** Colours a text. Each word has its own codes, because a line can break between them. */
export function colourWords(text: string, state: ColouredState): string {
  return text.replace(/\S+/g, `\x1b[${COLOURS[state]}m$&\x1b[39m`)
}

/**
 * Returns untrusted text as terminals, pages and letters show it. Direction marks are dropped, because one in
 * a name could make the number beside it read backwards. Soft hyphens and joiners stay, because they belong to
 * the spelling. All other control characters except line feeds and tabs become U+FFFD.
 */
export function printable(text: string): string {
  return text.replace(/[\p{Bidi_Control}\u070f]/gu, '').replace(/[^\P{C}\n\t\u00ad\u200c\u200d]/gu, '\ufffd')
}
