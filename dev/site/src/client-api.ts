// client-api.ts CLIENT: prints the public API of the TypeScript client, in the format of ReleasedTest's lists.
// It is here because the site has the compiler API, which the client's own compiler lacks.
import { readFileSync } from 'node:fs'
import { resolve } from 'node:path'
import ts from 'typescript'

type Target = string | { [condition: string]: Target }

const client = resolve(process.argv[2] ?? '.')
const targets: Record<string, Target> = JSON.parse(readFileSync(`${client}/package.json`, 'utf8')).exports

function sourceOf(target: Target | undefined): string | undefined {
  if (typeof target === 'object') return sourceOf(target.import ?? target.default)
  const name = target?.match(/^\.\/dist\/(.+)\.js$/)?.[1]
  return name && `${client}/src/${name}.ts`
}

const program = ts.createProgram(
  Object.values(targets).flatMap((target) => sourceOf(target) ?? []),
  { module: ts.ModuleKind.NodeNext, strict: true, types: [] },
)
const checker = program.getTypeChecker()

function isPublic(member: ts.Symbol): boolean {
  const declaration = member.declarations?.[0]
  return (
    declaration?.getSourceFile().fileName.startsWith(`${client}/src/`) === true &&
    !(ts.getCombinedModifierFlags(declaration) & ts.ModifierFlags.NonPublicAccessibilityModifier) &&
    !/^(#|__@)/.test(member.name) &&
    !member.getJsDocTags().some((tag) => tag.name === 'internal')
  )
}

/** Prints a type's literals and primitives, and the arguments that its overloads take and require. */
function printType(type: ts.Type): void {
  const simple = ts.TypeFlags.Literal | ts.TypeFlags.String | ts.TypeFlags.Number
  for (const declared of type.isUnion() ? type.types : [type]) {
    // Code that passes no type argument gets the parameter's default.
    const part = declared.getDefault() ?? declared
    if (part.flags & simple) console.log(`  can be ${checker.typeToString(part)}`)
  }
  const overloads = type.getCallSignatures().map((signature) => signature.getDeclaration()?.parameters ?? [])
  for (let index = 0; overloads.some((parameters) => parameters[index]); index++) {
    const isRequired = overloads.every(
      ({ [index]: parameter }) =>
        parameter && !parameter.dotDotDotToken && !checker.isOptionalParameter(parameter),
    )
    console.log(`  ${isRequired ? '! ' : ''}argument ${index + 1}`)
  }
}

function printExport(name: string, symbol: ts.Symbol): void {
  const type =
    symbol.flags & ts.SymbolFlags.Type
      ? checker.getDeclaredTypeOfSymbol(symbol)
      : checker.getTypeOfSymbol(symbol)
  console.log(name)
  if (symbol.flags & ts.SymbolFlags.Value) console.log('  exists at run time')
  printType(type)
  const members = type.getProperties().filter(isPublic)
  if (name.endsWith('Options')) {
    for (const member of members)
      console.log(`  ${member.flags & ts.SymbolFlags.Optional ? '' : '! '}${member.name}`)
  }
  for (const member of members) {
    console.log(`${name}.${member.name}`)
    printType(checker.getTypeOfSymbol(member))
  }
}

for (const [entry, target] of Object.entries(targets)) {
  const source = program.getSourceFile(sourceOf(target) ?? '')
  const module = source && checker.getSymbolAtLocation(source)
  for (const symbol of module ? checker.getExportsOfModule(module) : []) {
    printExport(
      `client${entry.slice(1)} ${symbol.name}`,
      symbol.flags & ts.SymbolFlags.Alias ? checker.getAliasedSymbol(symbol) : symbol,
    )
  }
}
