// The repository's own copy, with which the command line and the generators make anchors.
import { slug } from 'github-slugger';
import { defineConfig } from 'vitepress';
import { base, repository, resolve, sourceUrl } from '../links.js';
import { sidebar } from '../navigation.js';
import { read } from '../repository.js';
import { fitTables } from './tables.js';

const { name, description } = JSON.parse(read('package.json'));

/** The HTML that pages use, such as `<kbd>`. Anything else, such as `<name>`, is text. */
const HTML = /^<(!--|\/?(a|b|br|code|details|em|i|img|kbd|strong|sub|summary|sup)\b)/;

/** Leaves only the text of a link. */
function unlink(open, following) {
  for (const token of [open, following.find(({ type }) => type === 'link_close')])
    Object.assign(token, { type: 'text', content: '' });
}

/** Points a link at a page of the site, a tab of the repository, or a source file. */
function rewriteLink(open, following, currentPage) {
  const { page, source, hash, tab } = resolve(currentPage, open.attrGet('href'));
  if (page) open.attrSet('href', page);
  if (tab && repository) open.attrSet('href', `${repository}/${tab}`);
  else if (tab) unlink(open, following);
  if (!source) return;
  // With a target, VitePress leaves the link alone.
  open.attrSet('href', sourceUrl(source, hash));
  open.attrSet('target', '_blank');
}

/** The pages are written for GitHub: no Vue templates, and links relative to the repository. */
function asOnGitHub(markdown) {
  markdown.core.ruler.push('github', ({ tokens, env }) => {
    const inline = tokens.flatMap(({ children }) => children ?? []);
    for (const [index, token] of inline.entries()) {
      if (token.type === 'html_inline' && !HTML.test(token.content)) token.type = 'text';
      if (token.type === 'link_open')
        rewriteLink(token, inline.slice(index), env.relativePath ?? '');
    }
  });
  for (const type of ['text', 'code_inline']) {
    const render = markdown.renderer.rules[type];
    markdown.renderer.rules[type] = (...all) => render(...all).replaceAll('{{', '{<!---->{');
  }
}

/** GitHub shows a list item that begins with `[ ]` as a checkbox. */
function withCheckboxes(markdown) {
  markdown.core.ruler.push('checkboxes', ({ tokens, Token }) => {
    for (const [index, { children }] of tokens.entries()) {
      const item = tokens[index - 2];
      if (item?.type !== 'list_item_open' || !children?.[0]?.content.startsWith('[ ] ')) continue;
      item.attrJoin('class', 'task');
      children[0].content = children[0].content.slice('[ ]'.length);
      const checkbox = new Token('html_inline', '', 0);
      checkbox.content = '<input type="checkbox" aria-label="Done">';
      children.unshift(checkbox);
    }
  });
}

/** A type in API.md: `### Redis`, an optional `- *Implements:* ...`, and the summary. */
const API_TYPE = /^### .*\n\n(?:- .*\n\n)?[^#\n]*/gm;

/** "## [Title](target)". VitePress would leave its section out of the index. */
const LINKED_HEADING = /^(#+ )\[(.*)\]\(.*\)$/gm;

/** The name of a setting, or its link, at the start of its row in docs/reference/props.md. */
const SETTING = /(?<=^\| )\*\*\[?`\w+`\S* /gm;

/** Of the API reference, only the types are indexed: their members would bury the guides. */
function searchable(text, env, markdown) {
  const indexed = env.relativePath === 'API.md' ? text.match(API_TYPE).join('\n\n') : text;
  // The row that defines a setting outweighs a mention of it.
  const weighted = indexed.replaceAll(SETTING, (name) => name.repeat(20));
  return markdown.render(weighted.replaceAll(LINKED_HEADING, '$1$2'), env);
}

/** Someone who searches for an error message most likely needs a runbook. */
function boostDocument(id) {
  if (/\/(API|CHANGELOG)\./.test(id)) return 0.3;
  // This section has every top-level setting, and its length would rank it last for each.
  if (id.endsWith('/props.html#redisprops')) return 3;
  if (id.includes('/reference/')) return 0.6;
  // The table at the top of the troubleshooting page only links to the answers.
  return /\/runbooks\/(?!#troubleshooting)/.test(id) ? 2 : 1;
}

/**
 * The browser itself blocks requests to other hosts. VitePress needs inline scripts and eval, and
 * fetches hashmap.json when the site was published again after the tab was opened.
 */
const POLICY =
  "default-src 'self' 'unsafe-inline' 'unsafe-eval' data:; connect-src 'self'; form-action 'none'";

export default defineConfig({
  title: name,
  description,
  base,
  srcDir: '.pages',
  // Prefetching would be requests that the playground promises not to make.
  router: { prefetchLinks: false },
  head: [['link', { rel: 'icon', href: 'data:,' }]],
  // Only in a build: the development server needs its WebSocket.
  transformHead: () => [
    [
      'meta',
      {
        'http-equiv': 'Content-Security-Policy',
        content: POLICY,
      },
    ],
  ],
  markdown: {
    // Anchors as GitHub makes them, so that one link works in both places.
    anchor: { slugify: (heading) => slug(heading.trim()) },
    attrs: { disable: true },
    languageAlias: { promql: 'text', conf: 'ini' },
    config: (markdown) => markdown.use(asOnGitHub).use(withCheckboxes).use(fitTables),
  },
  vite: { build: { chunkSizeWarningLimit: 2500 } },
  themeConfig: {
    nav: [
      { text: 'Docs', link: '/docs/', activeMatch: '^/docs/(?!runbooks/)' },
      { text: 'Playground', link: '/playground' },
      { text: 'Troubleshooting', link: '/docs/runbooks/' },
      { text: 'API', link: '/API' },
    ],
    sidebar: sidebar(),
    outline: [2, 3],
    socialLinks: repository ? [{ icon: 'github', link: repository }] : [],
    search: {
      provider: 'local',
      options: {
        _render: searchable,
        detailedView: true,
        miniSearch: { searchOptions: { boostDocument } },
      },
    },
  },
});
