import { readFileSync } from "node:fs";
import { Ajv2020 } from "ajv/dist/2020.js";

// The published schema allows new fields. Here it is closed, so that a field which it does not describe is an error.
// `comparison` stays open, because `baseline` extends it.
const schema = JSON.parse(
  readFileSync(new URL("../../schema/check.schema.json", import.meta.url), "utf8"),
  (key, value) =>
    value?.properties === undefined || key === "comparison" ? value : { ...value, unevaluatedProperties: false },
);
const validate = new Ajv2020({ allErrors: true, allowUnionTypes: true }).compile(schema);

/** Where the JSON report of a check differs from schema/check.schema.json. */
export function schemaErrors(json: string) {
  return validate(JSON.parse(json)) ? [] : validate.errors;
}
