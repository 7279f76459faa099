/** The letters to voters in English. The other languages have the same form. */

/** The letters of a language. `psephos credentials template` prints them, so that a city can change them. */
export interface LetterTexts {
  /** The letter for any place to vote. */
  readonly plain: string
  /** The letter whose QR code opens a voters' page (`--page`). */
  readonly withPage: string
  /**
   * The letter for an exchange, in which voters get a credential for it that nobody can link to their names.
   */
  readonly exchange: string
}

export const LETTERS: LetterTexts = {
  plain: `# {election}

{voter}

The voting begins: {opens}
It ends: {closes}

This is your credential. You need it to vote:

{code} {credential}

# How to vote

Vote here: {where}
Scan the code, or type the credential with its hyphens. Capital and small letters differ. The credential never has a zero, a capital O, a capital I or a small L.
Your device encrypts your choice before it sends it. You may vote again until the end; your last ballot counts.

# How to check

Keep the receipt that you get when you vote. It proves that your ballot has arrived, but does not show your choice. With the receipt you can check at any time whether that ballot still counts: at the place where you voted, or on your own device with "psephos receipt check".
The number of this election is {uuid}.

# Keep this letter to yourself

Anybody who has the credential can vote in your place. If this letter was already open when it arrived, or if a ballot that is not yours counts, vote again and tell the office that sent the letter.
`,

  withPage: `# {election}

{code}

{voter}

The voting begins: {opens}
It ends: {closes}

This is your voting code. It is secret, because anybody who has it can vote in your place:

{credential}

# How to vote

With a telephone: point its camera at the square picture above, and open the page that the telephone offers. Your voting code is already there.

With a computer: open {page} in a browser, and type the voting code that is printed beside the picture. \
Capital and small letters differ. The code never has a zero, a capital O, a capital I or a small L. \
If other people use your device, type the code in a private window. \
Scanning the picture saves your code in the browser’s history.

Answer the questions, and go on until the page says that you have voted. You may vote again until the end; your last ballot counts.

# How to check

Keep the receipt that the page gives you. It does not show your choice. With it you can check at any time, on the same page, whether your ballot counts.
The number of this election is {uuid}.

# Keep this letter to yourself

Tell nobody the voting code, not even the office that sent this letter. If the letter was already open when it arrived, or if a ballot that is not yours counts, vote again and tell that office.
If you have a question or cannot vote: {contact}
`,

  exchange: `# {election}

{voter}

This letter is worth a credential. Exchange it:

from: {opens}
until: {closes}

{code} {credential}

# How to exchange the letter

Go here: {where}
Scan the code, or type it with its hyphens. Capital and small letters differ. The code never has a zero, a capital O, a capital I or a small L.
Your device then makes a credential of its own, and the office that sent this letter cannot link it to your name, \
unless the election's trustees help it against the rules. \
Keep the credential. You vote with it later, and no longer need this letter.
After the end of the exchange, the letter is worth nothing. You may exchange it again until then; the last time counts.

# Keep this letter to yourself

Anybody who has the code can exchange the letter in your place. If it was already open when it arrived, or if your device says that it was exchanged before, exchange it again and tell the office that sent it.
If you have a question: {contact}
`,
}
