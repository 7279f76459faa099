import assert from 'node:assert/strict'
import { amountIn, listAmounts } from '../../../../apps/office/importing/tables/amounts.ts'

describe('an amount of money', () => {
  it('is read as the spreadsheets of many regions show it', () => {
    const regions =
      'de-DE EUR,fr-FR EUR,de-CH CHF,en-US USD,en-IN INR,pt-BR BRL,pl-PL PLN,ru-RU RUB,sv-SE SEK,ar-EG EGP'
    for (const [locale, currency = ''] of regions.split(',').map((pair) => pair.split(' ')))
      for (const amount of [0, 0.5, 999.5, 12_500, 1_234_567.89])
        for (const currencyDisplay of ['symbol', 'code'] as const) {
          const text = amount.toLocaleString(locale, { style: 'currency', currency, currencyDisplay })
          assert.equal(amountIn(text, currency), amount, text)
        }
    for (const text of ['12 500', '12.500,- €', "Fr. 12'500.–", '１２５００円', '١٢٬٥٠٠', '12500.000'])
      assert.equal(amountIn(text), 12_500, text)
  })

  it('has two meanings if one sign stands before three digits', () => {
    for (const text of ['12.500 €', '¥12,500']) {
      assert.deepEqual(listAmounts(text), ['12500', '12.5'])
      assert.equal(amountIn(text), undefined)
    }
  })

  it('takes an abbreviation only for its own currency', () => {
    for (const [text, own, other] of [
      ['100 zł', 'PLN', 'EUR'],
      ['100 kr.', 'DKK', '€'],
      ['100円', '¥', 'EUR'],
      ['US$ 100', '$', 'CAD'],
      ['$100', 'CAD', 'Euro'],
      ['Fr.100', 'CHF', 'zł'],
    ] as const)
      assert.deepEqual([amountIn(text, own), amountIn(text, other)], [100, undefined], text)
  })

  it('is refused if a point stands between its sign and its digits', () => {
    for (const text of ['$.50', 'US$.50', '€.99']) assert.deepEqual(listAmounts(text), [], text)
    assert.equal(amountIn('€. 50'), 50)
  })

  it('has no multiple, minus, range, third decimal or other currency', () => {
    const multiples = ['5k', '1,5 Mio', '12 T€', '12 k€', 'M$ 3', '12 TEUR', '3万円', '1E+06', '10²']
    for (const text of [
      ...multiples,
      '-5',
      '(5 €)',
      '5-',
      '5-6',
      '1 2',
      '1.2.3',
      '0,125',
      '5 %',
      '$5',
      '5 CHF',
      '€',
      '',
    ])
      assert.equal(amountIn(text, 'EUR'), undefined, text)
  })
})
