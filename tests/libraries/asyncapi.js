// Validates an AsyncAPI document and the examples of its messages.
import { readFileSync } from "node:fs";
import { DiagnosticSeverity, Parser } from "@asyncapi/parser";
import Ajv from "ajv";

const { document, diagnostics } = await new Parser().parse(readFileSync(process.argv[2], "utf8"));
const problems = diagnostics
  .filter((diagnostic) => diagnostic.severity <= DiagnosticSeverity.Warning)
  .map((diagnostic) => `${diagnostic.path.join("/")}: ${diagnostic.message}`);

// The parser does not check examples in version 3 documents.
const ajv = new Ajv({ strict: false, validateFormats: false });
for (const message of document?.allMessages() ?? []) {
  const { name, payload, examples } = message.json();
  if (!ajv.validate(payload, examples[0].payload)) problems.push(`${name}: ${ajv.errorsText()}`);
}

if (!document || problems.length > 0) {
  console.error(problems.join("\n"));
  process.exit(1);
}
