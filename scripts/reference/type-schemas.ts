/**
 * Turns TypeScript's types into JSON Schemas, and their comments into descriptions. Each interface
 * becomes a definition. Numbers are integers, unless a property has the tag `@fraction`, which allows any
 * number in all its parts.
 */
import assert from 'node:assert/strict'
import type { TypeNode } from 'typescript/ast'
import { isUnionTypeNode } from 'typescript/ast/is'
import { type Checker, type Symbol as Name, SymbolFlags, type Type, TypeFlags } from 'typescript/sync'
import { code, oneLine } from './markdown.ts'
import type { JsonSchema } from './schema-tables.ts'

interface Options {
  /** The beginning of each `$ref`, such as `#/definitions/`. */
  readonly prefix: string
  /** The names of definitions, by the names of their types. Other definitions have their type's name. */
  readonly names?: Readonly<Record<string, string>>
}

/** Times and weights exceed 32 bits, which some generators assume for an integer without a format. */
const INTEGER: JsonSchema = { type: 'integer', format: 'int64' }

export class TypeSchemas {
  /** The named types that have occurred so far. */
  readonly definitions: Record<string, JsonSchema> = {}
  readonly #ids = new Map<string, number>()
  readonly #options: Options
  readonly #checker: Checker

  constructor(options: Options, checker: Checker) {
    this.#options = options
    this.#checker = checker
  }

  /** Returns the schema of a type. Throws if the type does not say what its JSON holds. */
  of(type: Type, isWhole = true): JsonSchema {
    const of = (part: Type): JsonSchema => this.of(part, isWhole)
    if (type.flags & TypeFlags.Unknown) return {}
    if (type.flags & TypeFlags.Undefined) return { anyOf: [] }
    if (type.flags & TypeFlags.Null) return { type: 'null' }
    if (type.flags & TypeFlags.String) return { type: 'string' }
    if (type.flags & TypeFlags.Number) return isWhole ? INTEGER : { type: 'number' }
    if (type.isLiteralType())
      return {
        type: isWhole && Number.isInteger(type.value) ? 'integer' : typeof type.value,
        enum: [type.value],
      }
    if (type.isUnionType()) return this.#union(type.getTypes(), of)
    if (type.isTypeReference() && this.#checker.isArrayType(type))
      return { type: 'array', items: of(this.#checker.getTypeArguments(type)[0]!) }
    if (type.isTypeReference() && this.#checker.isTupleType(type)) {
      const prefixItems = this.#checker.getTypeArguments(type).map(of)
      return { type: 'array', prefixItems, minItems: prefixItems.length, maxItems: prefixItems.length }
    }
    if (!type.isObjectType() && !type.isIntersectionType())
      assert.fail(`the type ${this.#checker.typeToString(type)} has no JSON Schema; declare its fields`)
    const symbol = type.isClassOrInterface() ? type.getSymbol() : undefined
    if (symbol === undefined) return this.#object(type, isWhole)
    const name = this.#options.names?.[symbol.name] ?? symbol.name
    if (!this.#ids.has(name)) {
      this.#ids.set(name, type.id)
      // Reserve the place, so that a type stands before its parts.
      this.definitions[name] = {}
      this.definitions[name] = { ...this.#comment(symbol), ...this.#object(type) }
    }
    assert.equal(this.#ids.get(name), type.id, `two types are called ${name}; rename one`)
    return { $ref: this.#options.prefix + name }
  }

  /** Returns the schema of each property of a type. */
  propertiesOf(type: Type, isWhole?: boolean): Record<string, JsonSchema> {
    const properties = this.#checker.getPropertiesOfType(type).map((one) => {
      const isFraction = one.getJsDocTags(this.#checker).some(({ name }) => name === 'fraction')
      const schema = {
        ...this.#comment(one),
        ...this.of(this.#checker.getTypeOfSymbol(one)!, isFraction ? false : isWhole),
      }
      return [one.name, schema] as const
    })
    // A property that can only be undefined never appears in JSON.
    return Object.fromEntries(properties.filter(([, { anyOf }]) => anyOf?.length !== 0))
  }

  #object(type: Type, isWhole?: boolean): JsonSchema {
    const [index] = this.#checker.getIndexInfosOfType(type)
    if (index !== undefined)
      return { type: 'object', additionalProperties: this.of(index.valueType, isWhole) }
    const mayLack = (one: Name): boolean =>
      (one.flags & SymbolFlags.Optional) !== 0 ||
      this.#checker.isTypeAssignableTo(this.#checker.getUndefinedType(), this.#checker.getTypeOfSymbol(one)!)
    const required = this.#checker.getPropertiesOfType(type).flatMap((one) => (mayLack(one) ? [] : one.name))
    return {
      type: 'object',
      properties: this.propertiesOf(type, isWhole),
      ...(required.length > 0 && { required }),
    }
  }

  #union(types: readonly Type[], of: (part: Type) => JsonSchema): JsonSchema {
    // The compiler sorts by name, but the source has the usual case first.
    const placeOf = (one: Type): number =>
      (one.isClassOrInterface() && one.getSymbol()?.declarations[0]?.index) || 0
    const all = types
      .filter(({ flags }) => !(flags & TypeFlags.Undefined))
      .sort((a, b) => placeOf(a) - placeOf(b))
      .map(of)
    const literals = ['boolean', 'integer', 'number', 'string'].flatMap((type): JsonSchema[] => {
      const values = all.flatMap((one) => (one.type === type && one.enum) || [])
      if (type === 'boolean' && values.length === 2) return [{ type }]
      return values.length === 0 ? [] : [{ type, enum: values }]
    })
    const anyOf = [...literals, ...all.filter((one) => one.enum === undefined)]
    return anyOf.length === 1 ? anyOf[0]! : { anyOf }
  }

  #comment(symbol: Name): JsonSchema {
    const description = oneLine(`${symbol.getDocumentationComment(this.#checker)} ${this.#meanings(symbol)}`)
    return description === '' ? {} : { description }
  }

  /** Returns the comments of the single values, if a property's type is a union of texts. */
  #meanings({ declarations }: Name): string {
    const { type } = (declarations[0]?.resolve() ?? {}) as { type?: TypeNode }
    const alias =
      type && this.#checker.getTypeFromTypeNode(type)?.getAliasSymbol()?.declarations[0]?.resolve()
    const union = (alias as { type?: TypeNode } | undefined)?.type ?? type
    if (union === undefined || !isUnionTypeNode(union)) return ''
    const values = [...union.getFullText().matchAll(/\/\*\*([\s\S]*?)\*\/\s*\| '(.*)'/g)]
    return values
      .map(([, meaning = '', value]) => `${code(value)}: ${meaning.replace(/^ *\* /gm, '')}`)
      .join(' ')
  }
}
