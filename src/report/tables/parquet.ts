import { ByteWriter, ParquetWriter, schemaFromColumnData } from "hyparquet-writer";
import { assertDefined } from "../../kernel/assert.ts";
import type { Cell, Column, Table } from "./table.ts";

/** Rows that are kept until they are written together. */
const groupSize = 20_000;

const types = { integer: "INT64", int32: "INT32", number: "DOUBLE", text: "STRING", boolean: "BOOLEAN" } as const;

/** Writes a table as a Parquet file while its rows come in. Memory does not grow with their number. */
export class ParquetFile {
  readonly #columns: readonly Column[];
  readonly #bytes = new ByteWriter();
  readonly #file: ParquetWriter;
  readonly #write: (bytes: Uint8Array) => void;
  /** By column, as the format has them; null until a cell is set. */
  readonly #cells: readonly (Cell | bigint)[][];
  #rows = 0;

  constructor(columns: readonly Column[], write: (bytes: Uint8Array) => void) {
    this.#columns = columns;
    this.#write = write;
    this.#cells = columns.map(() => new Array<Cell | bigint>(groupSize).fill(null));
    const schema = schemaFromColumnData({
      columnData: columns.map(({ name, type }) => ({ name, type: types[type], data: [] })),
    });
    this.#file = new ParquetWriter({ writer: this.#bytes, schema, createdBy: "gossipsim" });
  }

  /** `row` has a cell for each column. */
  add(row: readonly Cell[]): void {
    for (const [column, cell] of row.entries()) this.set(column, cell);
    this.endRow();
  }

  /** Sets a cell of the current row. Those that are not set are null. */
  set(column: number, cell: Cell): void {
    const isLarge = typeof cell === "number" && this.#columns[column]?.type === "integer";
    assertDefined(this.#cells[column])[this.#rows] = isLarge ? BigInt(cell) : cell;
  }

  endRow(): void {
    if (++this.#rows >= groupSize) this.#writeRows();
  }

  finish(): void {
    this.#writeRows();
    void this.#file.finish();
    this.#flush();
  }

  #writeRows(): void {
    const rowGroupSize = this.#rows;
    if (rowGroupSize === 0) return;
    // Only the first column is in order, so that readers can skip groups by its limits. To find those of the others
    // takes long.
    const columnData = this.#columns.map(({ name }, index) => ({
      name,
      data: assertDefined(this.#cells[index]).slice(0, rowGroupSize),
      offsetIndex: false,
      statistics: index === 0,
    }));
    void this.#file.write({ columnData, rowGroupSize });
    for (const cells of this.#cells) cells.fill(null);
    this.#rows = 0;
    this.#flush();
  }

  /** What is written needs no place in memory any more. */
  #flush(): void {
    this.#write(this.#bytes.getBytes().slice());
    this.#bytes.index = 0;
  }
}

/** A whole table as a Parquet file, piece by piece. */
export function* parquetPieces({ columns, rows }: Table): Generator<Uint8Array> {
  const pieces: Uint8Array[] = [];
  const file = new ParquetFile(columns, (bytes) => pieces.push(bytes));
  for (const row of rows) {
    file.add(row);
    yield* pieces.splice(0);
  }
  file.finish();
  yield* pieces;
}
