/** The German messages of layout 1. Never change them, not even to correct a mistake. */
import { pluralIn } from '../format.ts'
import type { Layout1Messages } from './en.ts'

const plural = pluralIn('de')

export const DE: Layout1Messages = {
  page: {
    kind: 'Feststellung des Ergebnisses',
    signers: 'Festgestellt von:',
    lot: ({ names }) => `Das Los ergab diese Reihenfolge: ${names}.`,
    countInAnnex: 'Die Anlage zeigt die Auszählung Schritt für Schritt.',
    archive: 'Öffentliches Protokoll (.bel-Datei), letzter Eintrag',
    block: ({ height }) => `Block ${height} und wer ihn unterschrieben hat`,
    annex: 'Anlage',
    report: 'Der Bericht mit dem Ablauf der Wahl und allen Prüfungen:',
    verify: 'Die Datei dieser Seite ohne Netzwerk prüfen',
    practice: 'Übung: Dies ist keine echte Wahl.',
    placeAndTime: ({ from, to, network }) => `Stimmabgabe von ${from} bis ${to}, im Netz ${network}.`,
    without: ({ names }) => `Ohne Ergebnis: ${names}.`,
    identifier: 'Kennung',
    network: 'Netz (Gründungsdatei)',
  },
  verdict: {
    gaps: {
      paper: 'Noch keine Entscheidung: Die Auszählung der Stimmzettel auf Papier fehlt.',
      'paper-turnout':
        'Keine Entscheidung: Die Zahl der Stimmzettel auf Papier weicht von der ihrer Wähler ab, und davon hängt das Quorum ab.',
      'paper-weight':
        'Keine Entscheidung: Mit den Stimmzetteln auf Papier wurden mehr Stimmen abgegeben, als die Wähler haben.',
      rules: 'Die Entscheidung lässt sich nicht zeigen, weil die Regeln der Wahl fehlen.',
      'part-of-poll': 'Dies sind die Stimmen einer Wählergruppe. Nur alle Gruppen zusammen entscheiden.',
      electorates: 'Keine Entscheidung: Nicht jede Wählergruppe hat ein Ergebnis.',
      'other-rules': 'Keine Entscheidung: Die Wählergruppen haben nach verschiedenen Regeln abgestimmt.',
      unverified:
        'Die Entscheidung lässt sich nicht zeigen, weil eine Prüfung der Aufzeichnung fehlgeschlagen ist.',
      'other-candidates':
        'Keine Entscheidung: Eine Kandidatur wurde nur in einigen Wählergruppen zurückgezogen.',
      changes:
        'Das Archiv allein zeigt die Entscheidung nicht: Ihm fehlen Ersatzcodes und zurückgezogene Kandidaturen. Sie stehen im Protokoll des Netzes.',
      strikes:
        'Keine Entscheidung: Die Auszählung begann, bevor alle Wähler auf Papier gestrichen waren. Einige Personen könnten doppelt gezählt sein.',
    },
    noQuorum: 'Nichts ist entschieden: Das Quorum wurde nicht erreicht.',
    quorum: {
      people: ({ needed, reached }) => `Für das Quorum nötige Personen: ${needed}. Teilgenommen: ${reached}.`,
      weights: ({ needed, reached }) =>
        `Für das Quorum nötige Stimmen nach Gewicht: ${needed}. Abgegeben: ${reached}.`,
    },
    turnout: ({ voted, eligible, isStated, share }) =>
      `Beteiligung: ${voted} von ${eligible} ${isStated ? 'Stimmberechtigten' : 'im Wählerverzeichnis'} (${share}).`,
    ofWhomOnPaper: ({ voters }) => `Davon auf Papier: ${voters}.`,
    offRoll: ({ voters }) => `Weitere Wähler auf Papier, die nicht im Wählerverzeichnis stehen: ${voters}.`,
    weightUnderstated:
      'Die angegebenen Zahlen passen nicht zum Wählerverzeichnis. Die Stimmberechtigten haben möglicherweise mehr Stimmen, als dieses Ergebnis annimmt.',
    paperDiffers: ({ ballots, voters }) =>
      `Die Zahl der Stimmzettel auf Papier (${ballots}) weicht von der ihrer Wähler (${voters}) ab.`,
    paperRestated:
      'Registerstellen haben die Zahlen für Papier mehr als einmal angegeben. Ein früheres Ergebnis kann von diesem abweichen.',
    onlyElectronic: 'Diese Zahlen enthalten nur die elektronischen Stimmzettel.',
    withPaper: ({ ballots }) => `Stimmzettel auf Papier in dieser Auszählung: ${ballots}.`,
    carried: 'Der Antrag ist angenommen.',
    failed: 'Der Antrag ist abgelehnt.',
    sides: ({ yesName, yes, noName, no }) => `Dafür („${yesName}“): ${yes}. Dagegen („${noName}“): ${no}.`,
    needed: ({ needed, portion, of }) => `Nötige Stimmen: ${needed}, also ${portion} (${of}).`,
    elected: ({ count, names }) =>
      plural(count, { one: `${names} ist gewählt.`, other: `${names} sind gewählt.` }),
    nobody: 'Niemand ist gewählt.',
    tied: ({ names, count }) =>
      `Gleichstand zwischen ${names} um ${plural(count, { one: '1 Sitz', other: `${count} Sitze` })}.`,
    tieOpen: 'Die Auszählung entscheidet diesen Gleichstand nicht.',
    tieDecided: ({ names }) => `Die Regel für Gleichstände entscheidet für ${names}.`,
    equalVotes: ({ names, votes }) => `Gleichstand: ${names} haben gleich viele Stimmen (${votes}).`,
    emptySeats: ({ count }) =>
      plural(count, { one: '1 Sitz bleibt frei.', other: `${count} Sitze bleiben frei.` }),
    listSeats: ({ list, count }) =>
      `${list} erhält ${plural(count, { one: '1 Sitz', other: `${count} Sitze` })}.`,
    electedFrom: ({ list, names }) => `Gewählt von ${list}: ${names}.`,
    funded: ({ names }) => `Finanziert: ${names}.`,
    noneFunded: 'Kein Projekt wird finanziert.',
    money: ({ amount, spent, left }) => `Budget: ${amount}. Vergeben: ${spent}. Übrig: ${left}.`,
    projectsTied: ({ names }) => `${names} liegen gleichauf, und das Geld reicht nicht für alle.`,
    base: ({ of, total }) => `Die Anteile sind Prozente ${of} (${total}).`,
    byWeight: 'Jeder Stimmzettel zählt mit seinem Stimmgewicht.',
    several: 'Mehrere Antworten waren möglich, daher können die Anteile zusammen über 100 % liegen.',
    exactly: ({ fraction }) => `genau ${fraction}`,
    blank: 'Enthaltung',
    invalid: 'Ungültig',
    columns: {
      answer: 'Antwort',
      votes: 'Stimmen',
      weightedVotes: 'Stimmen nach Gewicht',
      electronic: 'Elektronisch',
      paper: 'Auf Papier',
      sum: 'Summe',
      share: 'Anteil',
      cost: 'Kosten',
      seats: 'Sitze',
    },
    marks: {
      elected: 'gewählt',
      funded: 'finanziert',
      tooCostly: 'Restbudget reicht nicht',
      tied: 'Gleichstand',
      undecided: 'offen',
      cannotWin: 'kann nicht gewinnen',
      substitute: ({ number }) => `Ersatz ${number}`,
      withdrawn: 'zurückgezogen',
    },
    withdrawn: ({ names }) => `Zurückgezogen und daher nicht wählbar: ${names}.`,
    undecidedStrikes: ({ voters }) =>
      `Personen, deren Papierwahl zu wenige Unterschriften bestätigen: ${voters}. Ihre etwaigen elektronischen Stimmzettel zählen.`,
    lotDecided: ({ names }) => `Das Los entscheidet für ${names}.`,
    lotTooCostly: 'Das Los setzt ein Projekt an die erste Stelle, das mehr kostet, als übrig ist.',
    provisional: 'Dieses Ergebnis ist vorläufig: Die Registerstellen haben es noch nicht festgestellt.',
    declared: ({ time }) =>
      `Die Registerstellen haben dieses Ergebnis am ${time} festgestellt. Es ist endgültig.`,
    remark: ({ remark }) => `Ihre Anmerkung: „${remark}“`,
  },
  rules: {
    half: 'die Hälfte',
    moreThanHalf: ({ of }) => `mehr als die Hälfte ${of}`,
    portion: ({ isMore, share, of }) => `${isMore ? 'mehr als' : 'mindestens'} ${share} ${of}`,
    of: {
      valid: 'der gültigen Stimmzettel',
      forAndAgainst: 'der Stimmen dafür und dagegen',
      lists: 'der Stimmen für alle Listen',
      perSeat: 'der gültigen Stimmen, geteilt durch die Zahl der Sitze',
      ballots: 'aller Stimmzettel samt leeren und ungültigen',
      eligible: 'der Stimmen aller Stimmberechtigten',
      people: 'der Stimmberechtigten',
    },
    plus: ({ of, parts }) => `${of}, ${parts} mitgezählt`,
    parts: {
      abstentions: 'Enthaltungen',
      blank: 'leere Stimmzettel',
      invalid: 'ungültige Stimmzettel',
    },
    cannotWin: ({ names }) => `Nicht gewinnen kann: ${names}. Eine solche Stimme zählt als Enthaltung.`,
    seats: ({ count }) => plural(count, { one: '1 Sitz.', other: `${count} Sitze.` }),
    mostVotes: 'Die meisten Stimmen gewinnen.',
    winnerNeeds: ({ portion }) => `Wer gewinnt, braucht außerdem ${portion}.`,
    sides: ({ yes, no }) => `„${yes}“ ist eine Stimme für den Antrag, „${no}“ eine dagegen.`,
    motionNeeds: ({ portion }) => `Der Antrag braucht ${portion}.`,
    proportional: ({ method }) => `Die Listen erhalten die Sitze im Verhältnis ihrer Stimmen (${method}).`,
    methods: {
      dhondt: 'nach D’Hondt',
      'sainte-lague': 'nach Sainte-Laguë',
      'largest-remainder': 'nach Hare-Niemeyer',
    },
    listNeeds: ({ portion }) => `Eine Liste braucht ${portion}.`,
    candidates: {
      'list-order':
        'Die Sitze einer Liste werden in der Reihenfolge der Liste besetzt. Persönliche Stimmen ändern sie nicht.',
      'personal-votes':
        'Die Sitze einer Liste gehen an die Personen mit den meisten Stimmen. Bei Gleichstand entscheidet die Reihenfolge der Liste.',
    },
    unfilled: {
      'stay-empty': 'Hat eine Liste zu wenige Personen, bleiben ihre übrigen Sitze frei.',
      'pass-on': 'Hat eine Liste zu wenige Personen, gehen ihre übrigen Sitze an die anderen Listen.',
    },
    budget: ({ amount }) =>
      `Das Budget beträgt ${amount}. Die Projekte werden in der Reihenfolge ihrer Stimmen finanziert.`,
    tooCostly: {
      skip: 'Ein Projekt, das mehr kostet, als übrig ist, wird übersprungen.',
      stop: 'Die Vergabe endet beim ersten Projekt, das mehr kostet, als übrig ist.',
    },
    minimumVotes: ({ votes }) => `Mindestzahl der Stimmen für ein Projekt: ${votes}.`,
    mistakes: {
      invalid: 'Eine Rangfolge mit einem ausgelassenen oder doppelten Platz ist ungültig.',
      'count-until': 'Eine Rangfolge zählt bis zum ersten ausgelassenen oder doppelten Platz.',
      'skip-empty': 'Ein ausgelassener Platz wird übersprungen. Bei einem doppelten endet die Rangfolge.',
      'skip-all': 'Ausgelassene und doppelte Plätze werden übersprungen.',
    },
    tiesOpen: 'Falls es einen Gleichstand gibt, lässt die Auszählung ihn offen.',
    tieOrder: ({ order }) => `Bei Gleichstand gewinnt, wer in dieser Reihenfolge zuerst kommt: ${order}.`,
    quorum: ({ portion }) => `Quorum: Nötige Beteiligung für eine Entscheidung: ${portion}.`,
    atLeast: {
      people: ({ count, number }) =>
        plural(count, { one: 'mindestens 1 Person', other: `mindestens ${number} Personen` }),
      weights: ({ count, number }) =>
        `${plural(count, { one: 'mindestens 1 Stimme', other: `mindestens ${number} Stimmen` })} nach Gewicht`,
    },
    smallestVote: ({ votes }) => `Stimmen werden in Schritten von ${votes} gezählt.`,
    eligibleOnRoll: 'Als stimmberechtigt zählt, wer im Wählerverzeichnis steht.',
    eligibleStated: ({ people, weight }) =>
      `Stimmberechtigte laut Wahlleitung: ${people}. Ihre Stimmen: ${weight}. Hat das Wählerverzeichnis mehr, zählt dieses.`,
    plainSides: 'Ja/Nein, Dafür/Dagegen',
  },
  counting: {
    winner: ({ name }) => `Gewonnen hat: ${name}`,
    winners: ({ names }) => `Gewonnen haben: ${names}`,
    nobodyWins: 'Niemand gewinnt.',
    emptySeats: ({ seats }) =>
      `Leere Sitze: ${seats}, weil keine weitere Antwort Unterstützung hat, die zählt.`,
    orderOfAnswers: 'die Reihenfolge der Antworten',
    givenOrder: 'die Reihenfolge, die für Gleichstände festgelegt war',
    votesInRound: ({ round }) => `die Stimmen in Runde ${round}`,
    ties: {
      seat: ({ tied, chosen, rule }) =>
        `Gleichstand: ${tied}. Gewonnen: ${chosen}. Entschieden durch: ${rule}.`,
      turn: ({ tied, chosen, rule }) =>
        `Gleichstand: ${tied}. Zuerst an der Reihe: ${chosen}. Entschieden durch: ${rule}.`,
      exclusion: ({ tied, chosen, rule }) =>
        `Gleichstand: ${tied}. Ausgeschieden: ${chosen}. Entschieden durch: ${rule}.`,
    },
    exchanged: ({ count }) => `Eingetauschte Zugangscodes: ${count}`,
    earlierRounds: 'Bevor diese Regel gilt, werden die Stimmen aus früheren Runden verglichen.',
  },
  reconciliation: {
    heading: 'Stimmzettel und Wähler',
    notAgreed: 'noch nicht bestätigt',
    cutOff: ({ voters }) =>
      `Wähler, die bei Beginn der Auszählung noch zu streichen waren: ${voters}. Sie könnten doppelt gezählt sein.`,
    differs: ({ ballots, voters }) =>
      `Die Zahl der Stimmzettel auf Papier (${ballots}) weicht von der Zahl der gestrichenen Wähler (${voters}) ab.`,
    rows: {
      eligible: 'Wähler im Verzeichnis',
      cast: 'Abgegebene elektronische Stimmzettel',
      counting: 'Elektronische Stimmzettel, die zählen',
      struckOff: 'Gestrichene Wähler',
      waitingTickets: 'Davon noch von den Treuhändern zu ermitteln',
      halfSigned: 'Streichungen, denen Unterschriften fehlen',
      paperBallots: 'Stimmzettel auf Papier',
    },
  },
}
