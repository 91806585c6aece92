/**
 * Compares the types of an earlier build with those of this one, and lists what would no longer compile in a program that
 * uses them. If the program makes a value, such as options, the value is `given`. If the program reads it, it is `returned`.
 * A returned value may have more than before: a field, a text in a union of texts, a kind of object in a union of objects.
 */
import ts from 'typescript';

type Way = 'given' | 'returned';
const other = { given: 'returned', returned: 'given' } as const;

const compilerOptions: ts.CompilerOptions = {
  strict: true,
  noEmit: true,
  target: ts.ScriptTarget.ES2022,
  module: ts.ModuleKind.ESNext,
  moduleResolution: ts.ModuleResolutionKind.Bundler,
  lib: ['lib.es2023.d.ts', 'lib.esnext.disposable.d.ts', 'lib.dom.d.ts', 'lib.dom.iterable.d.ts'],
  types: [],
};

/**
 * `before` exports a namespace for each entry; `entries` has the file of each by the same name. Differences that match a pattern of
 * `unnoticed` do not count.
 */
export function breaksIn(
  before: string,
  entries: Readonly<Record<string, string>>,
  unnoticed: readonly RegExp[] = [],
): string[] {
  const program = ts.createProgram([before, ...Object.values(entries)], compilerOptions);
  const exportsOf = (file: string): Map<string, ts.Symbol> => {
    const source = program.getSourceFile(file);
    const module = source && program.getTypeChecker().getSymbolAtLocation(source);
    if (module === undefined) throw new Error(`${file} exports nothing`);
    return new Comparison(program.getTypeChecker(), unnoticed).exportsOf(module);
  };
  const breaks = [...exportsOf(before)].flatMap(([name, namespace]) => {
    const comparison = new Comparison(program.getTypeChecker(), unnoticed);
    const file = entries[name];
    return file === undefined
      ? [`${name} is gone`]
      : comparison.modules(comparison.exportsOf(namespace), exportsOf(file), name);
  });
  return [...new Set(breaks)];
}

class Comparison {
  readonly #checker: ts.TypeChecker;
  readonly #unnoticed: readonly RegExp[];
  /** Types may contain themselves: what is being compared counts as the same until then. */
  readonly #known = { given: new Map<ts.Type, Map<ts.Type, string[]>>(), returned: new Map() };

  constructor(checker: ts.TypeChecker, unnoticed: readonly RegExp[]) {
    this.#checker = checker;
    this.#unnoticed = unnoticed;
  }

  exportsOf(module: ts.Symbol): Map<string, ts.Symbol> {
    const resolved = (symbol: ts.Symbol) =>
      symbol.flags & ts.SymbolFlags.Alias ? this.#checker.getAliasedSymbol(symbol) : symbol;
    return new Map(this.#checker.getExportsOfModule(module).map((symbol) => [symbol.name, resolved(symbol)]));
  }

  modules(before: ReadonlyMap<string, ts.Symbol>, now: ReadonlyMap<string, ts.Symbol>, path: string): string[] {
    return [...before].flatMap(([name, old]) => {
      const found = now.get(name);
      return found === undefined ? [`${path}.${name} is gone`] : this.#symbols(old, found, `${path}.${name}`);
    });
  }

  #symbols(old: ts.Symbol, now: ts.Symbol, path: string): string[] {
    if (old.flags & ts.SymbolFlags.Module) return this.modules(this.exportsOf(old), this.exportsOf(now), path);
    const breaks: string[] = [];
    if (old.flags & ts.SymbolFlags.Value) {
      if (!(now.flags & ts.SymbolFlags.Value)) return [`${path} is no value`];
      breaks.push(
        ...this.#noticed(this.#checker.getTypeOfSymbol(old), this.#checker.getTypeOfSymbol(now), 'returned', path),
      );
    }
    if (old.flags & ts.SymbolFlags.Type) {
      if (!(now.flags & ts.SymbolFlags.Type)) return [`${path} is no type`];
      const types = [this.#checker.getDeclaredTypeOfSymbol(old), this.#checker.getDeclaredTypeOfSymbol(now)] as const;
      // The functions that take or return the value say which way it goes.
      const given = this.#noticed(...types, 'given', path);
      const returned = this.#noticed(...types, 'returned', path);
      if (given.length > 0 && returned.length > 0) breaks.push(...(given.length < returned.length ? given : returned));
    }
    return breaks;
  }

  #noticed(old: ts.Type, now: ts.Type, way: Way, path: string): string[] {
    return this.#counting(this.#types(old, now, way, path));
  }

  #counting(differences: readonly string[]): string[] {
    return differences.filter((each) => !this.#unnoticed.some((pattern) => pattern.test(each)));
  }

  #types(old: ts.Type, now: ts.Type, way: Way, path: string): string[] {
    if (old === now) return [];
    // An earlier program does not name a type parameter that was added since, and so gets its default.
    const isAdded = (now.flags & ~old.flags & ts.TypeFlags.TypeParameter) !== 0;
    const standard = isAdded ? this.#checker.getDefaultFromTypeParameter(now) : undefined;
    if (standard !== undefined) return this.#types(old, standard, way, path);
    const known: Map<ts.Type, string[]> = this.#known[way].get(old) ?? new Map();
    this.#known[way].set(old, known);
    const before = known.get(now);
    if (before !== undefined) return before;
    known.set(now, []);
    const isUnion = old.isUnion() || now.isUnion();
    const breaks = isUnion ? this.#unions(old, now, way, path) : this.#single(old, now, way, path);
    known.set(now, breaks);
    return breaks;
  }

  #unions(old: ts.Type, now: ts.Type, way: Way, path: string): string[] {
    const parts = (type: ts.Type) => (type.isUnion() ? type.types : [type]);
    const olds = parts(old);
    const nows = parts(now);
    const isObject = (type: ts.Type) => (type.flags & ts.TypeFlags.Object) !== 0;
    const oldObjects = olds.filter(isObject);
    const nowObjects = nows.filter(isObject);
    // One object on either side: they belong together, and what differs is named.
    const oldObject = oldObjects[0];
    const nowObject = nowObjects[0];
    const isPair = oldObjects.length === 1 && nowObjects.length === 1 && oldObject && nowObject;
    // A copy, since `#types` remembers the list that it returns.
    const breaks = isPair ? [...this.#types(oldObject, nowObject, way, path)] : [];
    const rest = (types: readonly ts.Type[]) => types.filter((type) => !(isPair && isObject(type)));
    const hasPartner = (type: ts.Type, others: readonly ts.Type[], isOld: boolean) =>
      others.some((it) => (isOld ? this.#types(type, it, way, path) : this.#types(it, type, way, path)).length === 0);

    const isNothing = ts.TypeFlags.Undefined | ts.TypeFlags.Null | ts.TypeFlags.Void;
    for (const type of rest(olds)) {
      if (way === 'returned' && type.flags & isNothing) continue;
      if (!hasPartner(type, nows, true)) breaks.push(`${path} is never ${this.#text(type)}`);
    }
    if (way === 'given') return breaks;
    const mayBeMore = (type: ts.Type) =>
      (type.isStringLiteral() && olds.some((it) => it.isStringLiteral())) || (isObject(type) && oldObjects.length > 1);
    for (const type of rest(nows)) {
      if (!mayBeMore(type) && !hasPartner(type, olds, false)) breaks.push(`${path} may be ${this.#text(type)}`);
    }
    return breaks;
  }

  #single(old: ts.Type, now: ts.Type, way: Way, path: string): string[] {
    if (old.flags & now.flags & ts.TypeFlags.TypeParameter) return [];
    if (old.flags & now.flags & (ts.TypeFlags.Object | ts.TypeFlags.Intersection)) {
      return this.#objects(old, now, way, path);
    }
    if (way === 'returned' && old.flags & ts.TypeFlags.Void) return [];
    const [from, to] = way === 'given' ? [old, now] : [now, old];
    const was = this.#text(old);
    const is = this.#text(now);
    return was === is || this.#checker.isTypeAssignableTo(from, to) ? [] : [`${path} was ${was}, and is ${is}`];
  }

  #objects(old: ts.Type, now: ts.Type, way: Way, path: string): string[] {
    const oldParts = this.#argumentsOfSame(old, now);
    const nowParts = this.#argumentsOfSame(now, old);
    if (oldParts && nowParts) return oldParts.flatMap((part, at) => this.#types(part, nowParts[at] ?? part, way, path));
    return [
      ...this.#properties(old, now, way, path),
      ...this.#indices(old, now, way, path),
      ...this.#functions(old.getCallSignatures(), now.getCallSignatures(), way, path),
      ...this.#functions(old.getConstructSignatures(), now.getConstructSignatures(), way, `new ${path}`),
    ];
  }

  /** Of `Promise<A>` and `Promise<B>`, only A and B can differ. */
  #argumentsOfSame(type: ts.Type, same: ts.Type): readonly ts.Type[] | undefined {
    // All `Pick<…>` and `Partial<…>` have one target too, but no type arguments: their properties must be compared.
    if ((type as ts.ObjectType).objectFlags & ts.ObjectFlags.Mapped) return undefined;
    const targetOf = (type: ts.Type) => ('target' in type ? type.target : undefined);
    const isReference = targetOf(type) !== undefined && targetOf(type) === targetOf(same);
    return isReference ? this.#checker.getTypeArguments(type as ts.TypeReference) : undefined;
  }

  #properties(old: ts.Type, now: ts.Type, way: Way, path: string): string[] {
    const isOptional = (symbol: ts.Symbol | undefined) => !symbol || (symbol.flags & ts.SymbolFlags.Optional) !== 0;
    const typeOf = (symbol: ts.Symbol) => this.#checker.getTypeOfSymbol(symbol);
    const olds = publicOf(old);
    const nows = publicOf(now);
    const breaks = [...olds].flatMap(([name, property]) => {
      const found = nows.get(name);
      const at = `${path}.${name}`;
      return found === undefined ? [`${at} is gone`] : this.#types(typeOf(property), typeOf(found), way, at);
    });
    if (way === 'returned') return breaks;
    const asked = [...nows].filter(([name, property]) => !isOptional(property) && isOptional(olds.get(name)));
    return [...breaks, ...asked.map(([name]) => `${path}.${name} must be given`)];
  }

  #indices(old: ts.Type, now: ts.Type, way: Way, path: string): string[] {
    const found = this.#checker.getIndexInfosOfType(now);
    return this.#checker.getIndexInfosOfType(old).flatMap(({ keyType, type }) => {
      const same = found.find((info) => info.keyType === keyType);
      const at = `${path}[${this.#text(keyType)}]`;
      return same === undefined ? [`${at} is gone`] : this.#types(type, same.type, way, at);
    });
  }

  /** Each form in which the function could be called must have a current form that takes it. */
  #functions(olds: readonly ts.Signature[], nows: readonly ts.Signature[], way: Way, path: string): string[] {
    return olds.flatMap((old) => {
      const tried = nows.map((now) => this.#signatures(old, now, way, path));
      const [best] = tried.toSorted((a, b) => this.#counting(a).length - this.#counting(b).length);
      return best ?? [`${path}() is gone`];
    });
  }

  #signatures(old: ts.Signature, now: ts.Signature, way: Way, path: string): string[] {
    const typeOf = (symbol: ts.Symbol) => this.#checker.getTypeOfSymbol(symbol);
    const breaks = old.parameters.flatMap((parameter, index) => {
      const found = now.parameters[index];
      const at = `${path}(${parameter.name})`;
      return found === undefined ? [`${at} is gone`] : this.#types(typeOf(parameter), typeOf(found), other[way], at);
    });
    const isNeeded = ({ valueDeclaration: declared }: ts.Symbol) =>
      declared &&
      ts.isParameter(declared) &&
      !declared.questionToken &&
      !declared.initializer &&
      !declared.dotDotDotToken;
    const asked = way === 'given' ? [] : now.parameters.slice(old.parameters.length).filter(isNeeded);
    return [
      ...breaks,
      ...asked.map(({ name }) => `${path}(${name}) must be given`),
      ...this.#types(old.getReturnType(), now.getReturnType(), way, `${path}()`),
    ];
  }

  #text(type: ts.Type): string {
    return this.#checker.typeToString(type, undefined, ts.TypeFormatFlags.NoTruncation);
  }
}

const publicOf = (type: ts.Type): Map<string, ts.Symbol> =>
  new Map(
    type.getProperties().flatMap((property) => (property.name.startsWith('#') ? [] : [[property.name, property]])),
  );
