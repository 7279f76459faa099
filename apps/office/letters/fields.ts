/**
 * The fields of a letter's template. They are in a separate module because the commands' help imports them.
 */

/** The fields that a template may have in braces, and their meaning. */
export const FIELDS = {
  voter: "the voter's name or id",
  credential: 'the private credential',
  code: "the private credential as a QR code; with --page, the code also opens the voters' page",
  election: 'the name of the election',
  uuid: 'its uuid',
  opens: 'when the voting begins',
  closes: 'when it ends',
  page: "the addresses of the voters' page, from --page",
  contact: 'what --contact says; without it, the line with this field is left out',
  where: 'what --where says; without it, the same as {page}',
} as const

/**
 * Fields that were added in later releases. If the list of voters has a column with such a name, the template
 * gets the column's value instead, so that older templates keep their meaning.
 */
export const LATER_FIELDS = ['page', 'contact'] as const

export type Field = keyof typeof FIELDS
