import js from "@eslint/js";
import typescript from "typescript-eslint";

export default typescript.config(
  { ignores: ["dist"] },
  js.configs.recommended,
  { files: ["**/*.ts"], extends: [typescript.configs.strict, typescript.configs.stylistic] },
  { files: ["test/**/*.js"], languageOptions: { globals: { Response: false, URL: false, setImmediate: false } } },
);
