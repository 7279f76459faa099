/** The texts about the letters to voters. */

export const LETTERS = {
  title: 'Letters to the voters',
  ofOthers: 'The letters come from the desk of the registrar who made the voting codes.',
  settings: 'The letters bring each voter the voting code. First say what stands in all of them.',
  language: 'Language of the letters',
  languageHint: 'E-mails and texts for your website begin in this language, too.',
  page: 'Where people vote',
  pageHint: 'The address of your voting page. The QR code in each letter opens it.',
  contact: 'The office that helps voters',
  contactHint: 'Such as "Town hall, 21 0555 0100, Monday to Friday from 8 to 16".',
  make: 'Make the letters',
  noPage: 'Type the address of your voting page.',

  story:
    'Open each stack and print it with the print command of your browser, without headers and footers, on a printer in your office. Close the window afterwards. Whoever reads a letter can vote with it.',
  /** Above the letters on the screen; not printed. */
  private: 'PRIVATE: print these letters, then close this window',
  privateStory:
    'Anybody who reads them can vote in place of these voters. Each letter has a page of its own. This notice is not printed.',
  batch: (from: number, upTo: number): string =>
    from === upTo ? `Letter ${from}` : `Letters ${from} to ${upTo}`,
  notPrinted: 'Not printed yet.',
  isPrinted: 'Printed.',
  printed: 'I have printed them',
  undo: 'Not printed after all',

  again: 'One letter again',
  againStory:
    'If a letter got lost, print it again. It has the same code. Make sure first that it is really this person who asks.',
  name: 'Name of the voter',
  find: 'Find',
  noName: 'Type a part of the name.',
  found: (count: number): string => (count === 1 ? 'One letter was found.' : `${count} letters were found.`),
  foundMany: (count: number, shown: number) =>
    `${count} letters were found. Here are the first ${shown}; type more of the name for the others.`,
  change: 'Change what all letters say',
}
