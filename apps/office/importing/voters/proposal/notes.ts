/**
 * Recognises the lines in a list of voters that do not name a voter: titles, totals, page numbers and print
 * dates.
 */
import { headingKey, headingKeys, kindOf } from '../../tables/headings.ts'

const TOTALS = new Set(
  headingKeys(`total totals grandtotal subtotal sum numberofvoters count summe gesamt gesamtsumme gesamtergebnis
  insgesamt zwischensumme anzahl totale totalgeneral sommetotale ensemble suma sumatotal totalgeral soma
  subtotale somma totaal totalt ialt yhteensa razem suma celkem spolu osszesen ukupno skupaj toplam kopa
  viso kokku итого всего сумма разом усього σύνολο συνολο 合計 総計 小計 計 総数 人数 合计 总计 總計 小计 总数 합계 총계 소계 총원 סהכ
  المجموع الإجمالي الاجمالي جمع جمعکل`),
)

/** Whether a cell is the label of a total, with or without the figure: "Total", "Total: 204". */
export function isTotal(text: string): boolean {
  return TOTALS.has(headingKey(text.replace(/(?<![\d\s.,:='])[\d\s.,:=']+$/u, '')))
}

const DATE =
  /\d{1,4}[./-]\d{1,2}[./-]\d{1,4}|\b(?:19|20)\d\d\b|[12]\d{3}年|令和|\b(?:page|seite|pagina|página|стр|страница|sida|side|strona|strana|oldal|sayfa|sivu)\.? ?\d|\d ?(?:\/|of|von|de|sur|из) ?\d+$|ページ|第\d+页/iu

/** Whether a text contains a date or a page number. These occur in titles and footers, but not in names. */
export function isDated(text: string): boolean {
  return DATE.test(text)
}

/**
 * Whether a text looks like a title. A title either contains a date, or has at least three words and mentions
 * voters, members or a list.
 */
export function isTitle(text: string): boolean {
  const words = text.split(/\s+/)
  return (
    isDated(text) ||
    (words.length > 2 && words.some((word) => kindOf(word) === 'person' || LISTS.includes(headingKey(word))))
  )
}

const LISTS =
  headingKeys(`list register roll liste verzeichnis wahlerverzeichnis lista registro elenco registre lijst luettelo
  lista seznam список реестр 名簿 一覧 名单 名單 명부 رشیمه قائمة`)
