// @ts-check

/**
 * The page with new content between `<!-- generated: NAME -->` and `<!-- end -->`; null if it has no such block.
 *
 * @param {string} page
 * @param {string} name
 * @param {string} content
 * @returns {string | null}
 */
export function withBlock(page, name, content) {
  const block = new RegExp(`^(<!-- generated: ${name} -->\\n)[\\s\\S]*?^(<!-- end -->)$`, "m");
  return block.test(page) ? page.replace(block, (_, begin, end) => `${begin}\n${content.trim()}\n\n${end}`) : null;
}

/**
 * A Markdown table. Cells are not padded, so that one changed value changes one line.
 *
 * @param {string} alignment `l` or `r` for each column.
 * @param {readonly string[]} head
 * @param {readonly (readonly string[])[]} rows
 * @returns {string}
 */
export function table(alignment, head, rows) {
  const rule = [...alignment].map((side) => (side === "r" ? "--:" : "---"));
  return [head, rule, ...rows]
    .map((cells) => `| ${cells.map((cell) => cell.replaceAll("|", "\\|")).join(" | ")} |`)
    .join("\n");
}
