// Prints the exports of ecom-browser as JSON, in the form that ReleasedInterfaceTests compares with the last release.
import { fileURLToPath } from "node:url";
import ts from "typescript";

// Pages only read these, so they may gain fields that are always present.
const results = ["Item", "Ranking", "Reason", "Recommendations", "Shop", "ShopEvent"];

const entry = fileURLToPath(new URL("../../shared/ecom-browser/src/index.ts", import.meta.url));
const program = ts.createProgram([entry], { noLib: true, types: [] });
const checker = program.getTypeChecker();
const members = [];

// Inline object types are listed field by field, and unions choice by choice, so that both can be extended.
function describe(owner, name, node) {
  const path = owner === "exports" ? name : `${owner}.${name}`;
  const choices = node.type && ts.isUnionTypeNode(node.type) ? node.type.types : [node.type ?? []].flat();
  const traits = choices.map((type) => (type.members ? "object" : type.getText().replace(/\s/g, "")));
  if (ts.isParameter(node) || ts.isPropertySignature(node)) {
    const isOptional = node.questionToken || node.initializer;
    if (!results.includes(owner) && !isOptional) traits.push("required");
    if (results.includes(owner) && isOptional) traits.push("optional");
  }

  if (ts.isFunctionLike(node) && !ts.isAccessor(node)) {
    members.push({ owner: `${path}()`, name: "result", traits: traits.join(" ") });
    node.parameters.forEach((parameter, index) => describe(`${path}()`, `argument ${index + 1}`, parameter));
  } else {
    members.push({ owner, name, traits: traits.join(" ") });
  }

  for (const member of node.members ?? node.type?.members ?? []) {
    if (!(ts.getCombinedModifierFlags(member) & ts.ModifierFlags.Private)) {
      describe(path, member.name?.getText() ?? (ts.isConstructorDeclaration(member) ? "new" : "[]"), member);
    }
  }
}

for (const symbol of checker.getExportsOfModule(checker.getSymbolAtLocation(program.getSourceFile(entry)))) {
  const target = symbol.flags & ts.SymbolFlags.Alias ? checker.getAliasedSymbol(symbol) : symbol;
  describe("exports", symbol.name, target.declarations[0]);
}

console.log(JSON.stringify(members));
