/** The messages that layout 2 adds. Never change them, not even to correct a mistake. */
import type { Layout1Language } from '../layout-1/format.ts'

type Messages = Record<'withheld' | 'weight' | 'harmless' | 'accepted' | 'lot', string> &
  Record<'surplus' | 'missing' | 'sealed' | 'openTie' | 'idleTie', (value: string) => string>

export const MESSAGES: Readonly<Record<Layout1Language, Readonly<Messages>>> = {
  ar: {
    withheld: 'لا قرار: بعض الأوراق غير مؤكدة وقد تغيّر النتيجة.',
    surplus: (number) => `أوراق ورقية بلا ناخب مشطوب: ${number}.`,
    missing: (number) => `ناخبون مشطوبون بلا ورقة ورقية: ${number}.`,
    sealed: (number) => `أوراق إلكترونية تبقى مختومة لأنها أقل من أن تُفرز بسرية: ${number}.`,
    weight: 'وزن الأوراق الورقية يخالف وزن الناخبين المشطوبين.',
    harmless: 'لا يمكن لهذه الأوراق غير المؤكدة أن تغيّر النتيجة.',
    accepted: 'قد تغيّر هذه الأوراق غير المؤكدة النتيجة. يقبل المسجّلون الفرق.',
    lot: 'القرعة',
    openTie: (names) => `التعادل قائم، ولا تحسمه إلا قرعة بين ${names}.`,
    idleTie: (tied) => `تعادل: ${tied}. لا يغيّر الفائز.`,
  },
  de: {
    withheld: 'Keine Entscheidung: Einige Stimmzettel sind unsicher und könnten den Ausgang ändern.',
    surplus: (number) => `Stimmzettel auf Papier ohne gestrichenen Wähler: ${number}.`,
    missing: (number) => `Gestrichene Wähler ohne Stimmzettel auf Papier: ${number}.`,
    sealed: (number) =>
      'Elektronische Stimmzettel, die versiegelt bleiben, weil es für eine geheime ' +
      `Auszählung zu wenige sind: ${number}.`,
    weight: 'Die Stimmzettel auf Papier und die gestrichenen Wähler haben verschiedenes Gewicht.',
    harmless: 'Diese unsicheren Stimmzettel können den Ausgang nicht ändern.',
    accepted:
      'Diese unsicheren Stimmzettel könnten den Ausgang ändern. Die Registerstellen nehmen ' +
      'die Abweichung hin.',
    lot: 'das Los',
    openTie: (names) => `Ein Gleichstand ist offen. Nur das Los zwischen ${names} kann ihn entscheiden.`,
    idleTie: (tied) => `Gleichstand: ${tied}. Er ändert nicht, wer gewinnt.`,
  },
  en: {
    withheld: 'No decision: some ballots are uncertain, and they could change the outcome.',
    surplus: (number) => `Paper ballots without a struck-off voter: ${number}.`,
    missing: (number) => `Struck-off voters without a paper ballot: ${number}.`,
    sealed: (number) =>
      `Electronic ballots that stay sealed, because they are too few to count in secret: ${number}.`,
    weight: 'The paper ballots and the struck-off voters differ in weight.',
    harmless: 'These uncertain ballots cannot change the outcome.',
    accepted: 'These uncertain ballots could change the outcome. The registrars accept the difference.',
    lot: 'the lot',
    openTie: (names) => `A tie is open. Only a lot between ${names} can decide it.`,
    idleTie: (tied) => `Tie between ${tied}: it does not change who wins.`,
  },
  es: {
    withheld: 'No hay decisión: algunas papeletas son inciertas y podrían cambiar el desenlace.',
    surplus: (number) => `Papeletas de papel sin votante tachado: ${number}.`,
    missing: (number) => `Votantes tachados sin papeleta de papel: ${number}.`,
    sealed: (number) =>
      `Papeletas electrónicas que siguen selladas por ser muy pocas para guardar el secreto: ${number}.`,
    weight: 'El peso de las papeletas de papel difiere del de los votantes tachados.',
    harmless: 'Estas papeletas inciertas no pueden cambiar el desenlace.',
    accepted:
      'Estas papeletas inciertas podrían cambiar el desenlace. Los responsables de la lista ' +
      'aceptan la diferencia.',
    lot: 'el sorteo',
    openTie: (names) => `Queda un empate. Solo un sorteo entre ${names} puede decidirlo.`,
    idleTie: (tied) => `Empate: ${tied}. No cambia quién gana.`,
  },
  fr: {
    withheld: 'Pas de décision\u00a0: certains bulletins sont incertains et pourraient changer l’issue.',
    surplus: (number) => `Bulletins papier sans votant rayé\u00a0: ${number}.`,
    missing: (number) => `Votants rayés sans bulletin papier\u00a0: ${number}.`,
    sealed: (number) =>
      'Bulletins électroniques restés scellés, car trop peu nombreux pour préserver le ' +
      `secret\u00a0: ${number}.`,
    weight: 'Le poids des bulletins papier diffère de celui des votants rayés.',
    harmless: 'Ces bulletins incertains ne peuvent pas changer l’issue.',
    accepted:
      'Ces bulletins incertains pourraient changer l’issue. Les responsables de la liste ' +
      'acceptent l’écart.',
    lot: 'le tirage au sort',
    openTie: (names) => `Une égalité subsiste. Seul un tirage au sort entre ${names} peut la départager.`,
    idleTie: (tied) => `Égalité\u00a0: ${tied}. Elle ne change pas qui gagne.`,
  },
  ja: {
    withheld: '決まっていません。不確かな票があり、結論が変わる可能性があります。',
    surplus: (number) => `除外された投票者に対応しない紙の票：${number}。`,
    missing: (number) => `除外されたのに紙の票がない投票者：${number}。`,
    sealed: (number) => `少なすぎて秘密を守れないため、開封されない電子票：${number}。`,
    weight: '紙の票と除外された投票者の重みが一致しません。',
    harmless: 'これらの不確かな票で結論が変わることはありません。',
    accepted: 'これらの不確かな票で結論が変わる可能性があります。名簿担当はこの差を受け入れます。',
    lot: 'くじ',
    openTie: (names) => `同数のため未定です。${names}のくじでのみ決まります。`,
    idleTie: (tied) => `同数：${tied}。当選者は変わりません。`,
  },
  ru: {
    withheld: 'Решения нет: некоторые бюллетени спорны и могут изменить исход.',
    surplus: (number) => `Бумажных бюллетеней без вычеркнутого избирателя: ${number}.`,
    missing: (number) => `Вычеркнутых избирателей без бумажного бюллетеня: ${number}.`,
    sealed: (number) =>
      'Электронных бюллетеней, которые не вскрыты, так как их слишком мало для сохранения ' +
      `тайны: ${number}.`,
    weight: 'Вес бумажных бюллетеней не совпадает с весом вычеркнутых избирателей.',
    harmless: 'Эти спорные бюллетени не могут изменить исход.',
    accepted: 'Эти спорные бюллетени могли бы изменить исход. Регистраторы принимают расхождение.',
    lot: 'жребий',
    openTie: (names) => `Равенство не разрешено. Решить может только жребий, в котором участвуют: ${names}.`,
    idleTie: (tied) => `Равенство: ${tied}. На победу оно не влияет.`,
  },
}

/** Only results of protocol version 7 have sealed paper ballots, so this sentence changes no earlier declaration. */
export const SEALED_PAPER: Readonly<Record<Layout1Language, (number: string) => string>> = {
  ar: (number) => `أوراق ورقية تبقى مختومة لأنها أقل من أن تُفرز بسرية: ${number}.`,
  de: (number) =>
    `Papierstimmzettel, die versiegelt bleiben, weil es für eine geheime Auszählung zu wenige sind: ${number}.`,
  en: (number) => `Paper ballots that stay sealed, because they are too few to count in secret: ${number}.`,
  es: (number) =>
    `Papeletas de papel que siguen selladas por ser muy pocas para guardar el secreto: ${number}.`,
  fr: (number) =>
    `Bulletins papier restés scellés, car trop peu nombreux pour préserver le secret\u00a0: ${number}.`,
  ja: (number) => `少なすぎて秘密を守れないため、開封されない紙の票：${number}。`,
  ru: (number) =>
    `Бумажных бюллетеней, которые не вскрыты, так как их слишком мало для сохранения тайны: ${number}.`,
}
