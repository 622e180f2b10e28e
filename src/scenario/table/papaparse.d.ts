/** The part of Papa Parse that is used. Its published types would bring those of Node.js into the pure layers. */
declare module "papaparse" {
  interface Result {
    readonly data: readonly (readonly string[])[];
    /** `index` is the offset behind the quotation mark that opens the field. */
    readonly errors: readonly { readonly code: string; readonly index: number }[];
  }
  const Papa: {
    parse(text: string, config: { readonly delimiter: string; readonly newline: "\n" }): Result;
  };
  export default Papa;
}
