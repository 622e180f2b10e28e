import { csvLines, type Table } from "../../report/tables/table.ts";

/** The files for a table: CSV, and if asked for also Parquet. `makeTable` is called for each. */
export async function tableFiles(
  name: string,
  makeTable: () => Table,
  { parquet }: { readonly parquet: boolean },
): Promise<(readonly [string, Iterable<string | Uint8Array>])[]> {
  const csv = [`${name}.csv`, csvLines(makeTable())] as const;
  if (!parquet) return [csv];
  const { parquetPieces } = await import("../../report/tables/parquet.ts");
  return [csv, [`${name}.parquet`, parquetPieces(makeTable())]];
}
