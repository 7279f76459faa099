/**
 * Defines the fields that a letter template can use. They are in a separate module because the command-line
 * help imports them.
 */

/** The fields that a template can use, such as `{voter}`, each with its description. */
export const FIELDS = {
  voter: "the voter's name or id",
  greeting: 'a greeting with that name, such as "Dear Ada Lovelace,"',
  credential: 'the private credential',
  code: "the private credential as a QR code; with --page, the code also opens the voters' page",
  election: 'the name of the election',
  uuid: 'its uuid',
  description: 'the first sentences of its description; without one, the line with this field is left out',
  papers: "the voter's ballot papers; if the election has only one, the line with this field is left out",
  opens: 'when the voting begins',
  closes: 'when it ends',
  page: "the addresses of the voters' page, from --page",
  contact: 'what --contact says; without it, the line with this field is left out',
  where: 'what --where says; without it, the same as {page}',
} as const

/**
 * Fields that were added in later releases. If the list of voters has a column with the same name as one of
 * these fields, the column takes precedence, so that older templates keep their meaning.
 */
export const LATER_FIELDS = ['page', 'contact', 'greeting', 'description', 'papers'] as const

export type LetterField = keyof typeof FIELDS
