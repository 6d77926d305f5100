// Makes tables fit the page. theme/style.css has the other half.

/** A word that would push its table wider than the page, such as a long type or a URL. */
const LONG_WORD = /[^\s<>]{21,}(?![^<>]*>)/g;
/** Where such a word may break: after punctuation, and between the parts of camelCase. */
const BREAK = /(?<=[./_(,=:])(?=\w)|(?<=[a-z])(?=[A-Z])/g;

/** On a phone, the cells of a row are stacked, so each must name its column. */
function labelCells({ tokens }) {
  let headings = [];
  let column = 0;
  for (const [index, token] of tokens.entries()) {
    if (token.type === 'table_open') headings = [];
    if (token.type === 'tr_open') column = 0;
    if (token.type === 'th_open') headings.push(tokens[index + 1].content.replaceAll('`', ''));
    if (token.type === 'td_open' && headings.length > 2)
      token.attrSet('data-heading', headings[column++]);
  }
}

function markCellContents({ tokens }) {
  const contents = tokens.filter((_, index) => tokens[index - 1]?.type === 'td_open');
  for (const token of contents.flatMap(({ children }) => children))
    token.meta = { ...token.meta, isCell: true };
}

/** A markdown-it plugin. */
export function fitTables(markdown) {
  markdown.core.ruler.push('label-cells', labelCells);
  markdown.core.ruler.push('mark-cell-contents', markCellContents);
  for (const type of ['text', 'code_inline']) {
    const render = markdown.renderer.rules[type];
    markdown.renderer.rules[type] = (tokens, index, ...rest) => {
      const html = render(tokens, index, ...rest);
      if (!tokens[index].meta?.isCell) return html;
      return html.replaceAll(LONG_WORD, (word) => word.replaceAll(BREAK, '<wbr>'));
    };
  }
}
