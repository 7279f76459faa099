/** The texts that say who can decrypt, in German. */
import type { CustodyTexts } from '../../../../../client/custody/index.ts'

export const TEXTS: CustodyTexts = {
  title: 'Wer kann die Stimmzettel entschlüsseln?',
  outside: (name) => `externer Treuhänder „${name}“`,
  former: (name) => `früherer Treuhänder ${name}`,
  alone: (name) =>
    `Ein Treuhänder hat den ganzen Schlüssel und könnte allein jeden Stimmzettel lesen: ${name}.`,
  eachAlone: (names) =>
    `Jeder dieser Treuhänder hat den ganzen Schlüssel und könnte allein jeden Stimmzettel lesen: ${names}.`,
  outsideSuffice:
    'Die externen Treuhänder können ohne alle anderen entschlüsseln. ' +
    'Eine einzige Person könnte alle ihre Schlüssel haben und jeden Stimmzettel lesen.',
  all: (names) => `Diese Treuhänder können nur gemeinsam entschlüsseln: ${names}.`,
  any: (needed, all, names) =>
    `Beliebige ${needed} dieser ${all} Treuhänder können gemeinsam entschlüsseln: ${names}.`,
  both: (mandatory, needed, all, names) =>
    `Zum Entschlüsseln braucht es ${mandatory} und beliebige ${needed} dieser ${all} Treuhänder: ${names}.`,
  together: 'Wenn sie gemeinsam die Regeln brächen, könnten sie jeden Stimmzettel lesen.',
  leftOut: (names) =>
    'Wenn sich Wählende anmelden oder Briefe eintauschen, hat dieser Schritt einen eigenen Schlüssel. ' +
    `Treuhänder, die beim Schlüssel der Stimmzettel ausgelassen wurden, können einen Teil davon haben: ${names}.`,
  someOutside:
    'Externe Treuhänder gehören nicht zum Netzwerk. ' +
    'Die Wahlleitung hat ihre Namen gewählt, und das Netzwerk weiß nicht, wer ihre Schlüssel hat.',
  revealed:
    'Wenn nur eine Person abstimmt oder alle gleich abstimmen, zeigt schon das Ergebnis, wie sie abgestimmt haben.',
  oneRegistrar: (names) =>
    'Eine Registerstelle kann allein bestimmen, wer auf der Wählerliste steht, ' +
    `wer als Papierwähler gilt und wie die Summen der Papierstimmzettel lauten: ${names}.`,
  claimedAdministrator: (name) =>
    `Die Abstimmung nennt als Wahlleitung „${name}“. Das Netzwerk hat diesen Namen nicht bestätigt.`,
  claimedAuthority: (name, registrars) =>
    `Laut der Abstimmung erstellt „${name}“ die Zugangscodes. ` +
    `Das Netzwerk hat das nicht bestätigt. Die Registerstellen sind: ${registrars}.`,
}
