/** Recognises the usual column headings in lists of people, in many languages. */

import { normalised } from '../../../../core/base/unicode.ts'
import { hasRepeats } from '../../base/lists.ts'

/**
 * The kinds of column. `first` and `last` hold the first and last name. A `person` column has a heading such
 * as "voter" or "member", and supplies the names if no other column does.
 */
export type ColumnKind = 'name' | 'person' | 'first' | 'last' | 'id' | 'email' | 'weight'

const WORDS: Readonly<Record<ColumnKind, string>> = {
  name: `name names fullname voternam votername nom noms nomcomplet nometprenom nometprenoms nomprenom
    nomprenoms vollername vorundnachname vorundzuname nachnamevorname namevorname nombre nombres
    nombrecompleto nombreyapellidos apellidosynombre apellidosynombres electores nome nomi nomecompleto
    nomeecognome cognomeenome nomeesobrenome naam namen volledigenaam navn fulltnavn navne namn
    fullstandigtnamn nimi nimet kokonimi imieinazwisko nazwiskoiimie jmeno jmenoaprijmeni prijmeniajmeno
    meno menoapriezvisko nev teljesnev ime imeiprezime imeinprezime numele numeprenume numesiprenume nume ad
    adsoyad adisoyadi isim uye vardas vards nafn nama emri hoten hovaten ten pangalan jina имя фио
    фамилияимя фамилияимяотчество имяифамилия имяпрезиме име імя піб прізвищеімя όνομα ονομα ονοματεπώνυμο
    ονοματεπωνυμο 氏名 名前 お名前 姓名 名 会員名 会員氏名 投票者 名称 名字 成员 이름 성명 성함 שם שםמלא שםהבוחר الاسم الإسم اسم الاسمالكامل
    اسمالناخب نام نامونامخانوادگی نامخانوادگیونام नाम ชื่อ ชื่อสกุล ชื่อนามสกุล`,
  person: `voter voters elector electors member members person participant shareholder owner electeur
    electeurs votant votants membre membres associe coproprietaire actionnaire wahler wahlerin wahlerinnen
    wahlberechtigte wahlberechtigter stimmberechtigte stimmberechtigter mitglied mitglieder eigentumer
    aktionar teilnehmer votante votantes elector miembro miembros socio socios propietario accionista
    elettore elettori membro membri socia soci eleitor eleitores kiezer kiezers lid leden vaelger vaelgere
    velger velgere valjare medlem medlemmer medlemmar aanestaja wyborca wyborcy volic volici valaszto biraci
    alegator secmen избиратель избиратели участник член акционер собственник виборець εκλογέας ψηφοφόρος
    μέλος 有権者 選挙人 組合員 会員 株主 区分所有者 選民 选民 會員 股东 股東 业主 業主 선거인 유권자 회원 בוחר חבר الناخب العضو رایدهنده عضو মতদাতা`,
  first: `firstname firstnames forename givenname givennames prenom prenoms vorname vornamen rufname
    primernombre nomedibattesimo voornaam voornamen fornavn fornamn etunimi imie krestnijmeno keresztnev
    utonev prenume isminiz имяотчество שםפרטי الاسمالأول`,
  last: `lastname surname familyname nomdefamille nachname familienname zuname apellido apellidos cognome
    cognomi sobrenome apelido achternaam efternavn etternavn efternamn sukunimi nazwisko prijmeni priezvisko
    vezeteknev prezime priimek soyad soyadi soyisim фамилия прізвище презиме επώνυμο επωνυμο 姓 苗字 성 שםמשפחה
    اللقب اسمالعائلة نامخانوادگی`,
  id: `id ids no nr num number memberno membernumber memberid voterid voternumber voterno employeeid
    employeenumber staffid studentid registrationnumber reference ref key code numero matricule
    numerodemembre nummer mitgliedsnummer mitgliedsnr mitgliedernummer personalnummer matrikelnummer
    wahlernummer lfdnr lfdnummer laufendenummer kennung kundennummer numerodesocio dni nie matricula
    documento codice codicefiscale tessera cpf lidnummer medlemsnummer jasennumero pesel numer lp cislo
    poradovecislo sorszam broj oib tcno sicil sicilno номер № n° п/п пп код табельныйномер членскийномер
    αριθμός αριθμος αμ 番号 会員番号 組合員番号 社員番号 職員番号 学籍番号 整理番号 選挙人番号 有権者番号 連番 编号 編號 序号 序號 学号 學號 工号 工號 번호 회원번호 학번
    사번 순번 מספר תז מספרחבר رقم الرقم رقمالعضوية رقمالهوية شماره ردیف کدملی`,
  email: `email emails emailaddress mail mailaddress adresseemail courriel adressemail adressecourriel mel
    emailadresse mailadresse correo correoelectronico correoe posta postaelettronica emailadres epost
    epostadress epostadresse sahkoposti adresemail eposta epostaadresi электроннаяпочта почта емейл имейл
    адресэлектроннойпочты элпочта ηλεκτρονικόταχυδρομείο メール メールアドレス eメール 電子メール 邮箱 电子邮件 電子郵件 邮件 電郵 이메일 전자우편
    메일 דואל אימייל البريدالإلكتروني البريدالالكتروني بريدإلكتروني ایمیل پستالکترونیک`,
  weight: `weight weights vote votes voteweight votingweight votingpower votingrights shares share units
    numberofvotes poids voix nombredevoix parts nombredeparts tantiemes millièmes milliemes actions gewicht
    gewichtung stimmen stimme stimmrechte stimmrecht stimmgewicht stimmanteile stimmenzahl anzahlstimmen
    anteile anteil miteigentumsanteile mea aktien peso pesos voto votos numerodevotos participaciones
    participacion acciones cuota cuotas voti numerodivoti quote azioni millesimi acoes cotas stem stemmen
    stemgewicht aandelen stemmer antallstemmer roster rostetal andelar aania aanimaara osakkeet waga glosy
    liczbaglosow udzialy vaha hlasy pocethlasu suly szavazat szavazatok szavazatszam glasovi voturi agirlik
    oy oysayisi hisse вес голоса голосов числоголосов количествоголосов доли доля акции вага βάρος ψήφοι
    ψηφοι μετοχές 重み 票数 持ち票 持票数 議決権 議決権数 議決権個数 株数 持株数 口数 権重 权重 權重 票數 投票权 投票權 股数 股數 股份 가중치 표 표수 의결권 의결권수 주식수
    지분 משקל קולות מספרקולות מניות الوزن الأصوات عددالأصوات الأسهم عددالأسهم وزن تعدادرای سهام`,
}

const KINDS = indexHeadings(WORDS)

/** Maps the key of each heading to its kind. The headings of a kind are separated by blanks. */
export function indexHeadings<Kind extends string>(
  words: Readonly<Record<Kind, string>>,
): ReadonlyMap<string, Kind> {
  return new Map(
    (Object.entries(words) as [Kind, string][]).flatMap(([kind, text]) =>
      headingKeys(text).map((key) => [key, kind] as const),
    ),
  )
}

/** Returns the keys of headings that are separated by blanks. */
export function headingKeys(words: string): readonly string[] {
  return words.split(/\s+/).map(headingKey)
}

/** Normalises a heading for comparison: lower case, without accents, blanks and punctuation. */
export function headingKey(heading: string): string {
  return normalised(heading, 'NFKD')
    .replace(/(?<=\p{Script=Latin})\p{M}+/gu, '')
    .normalize('NFC')
    .toLowerCase()
    .replaceAll('ß', 'ss')
    .replace(/\([^)\n]*\)?/g, (aside) => (aside.endsWith(')') ? '' : aside))
    .replace(/[^\p{L}\p{M}\p{N}№°/_]/gu, '')
}

/**
 * Follows a heading such as "No." if its place in the list shows that it has house numbers. The file of
 * credentials needs the mark, because it has the columns in another order.
 */
export const HOUSE_NUMBER_MARK = ' (house number)'

/** Returns the kind of a column by its heading; undefined if the heading is unknown. */
export function kindOf(heading: string): ColumnKind | undefined {
  return heading.endsWith(HOUSE_NUMBER_MARK) ? undefined : KINDS.get(headingKey(heading))
}

const ROW_NUMBERS =
  headingKeys(`no nr num number numero nummer numer lfdnr lfdnummer laufendenummer lp cislo poradovecislo sorszam broj
  номер № n° п/п пп αριθμός αριθμος 番号 整理番号 連番 编号 編號 序号 序號 번호 순번 מספר رقم الرقم شماره ردیف`)

/** Whether a heading leaves open what its numbers count, as "No." does and "Voter number" does not. */
export function mayNumberRows(heading: string): boolean {
  return ROW_NUMBERS.includes(headingKey(heading)) || /^(?:row|line|serial|seq)|^$/.test(headingKey(heading))
}

/**
 * Whether a row is a heading row. It must have a known heading for names, ids or e-mail addresses, no
 * repeated cell, and no number or e-mail address.
 */
export function isHeading(cells: readonly string[]): boolean {
  return (
    cells.map(kindOf).some((kind) => kind && kind !== 'weight') &&
    cells.every((cell) => !/^[\d.,\s]+$|@/.test(cell)) &&
    !hasRepeats(cells.filter(Boolean))
  )
}
