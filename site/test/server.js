import { once } from 'node:events';
import { existsSync, readFileSync } from 'node:fs';
import { createServer } from 'node:http';
import { extname, join } from 'node:path';
import { base } from '../links.js';

export const dist = join(import.meta.dirname, '../.vitepress/dist');

const TYPES = {
  '.html': 'text/html',
  '.js': 'text/javascript',
  '.css': 'text/css',
  '.svg': 'image/svg+xml',
};

/** The built file that GitHub Pages would serve at a path, if there is one. */
export function fileAt(path) {
  const file = join(dist, decodeURI(path.slice(base.length - 1)).replace(/\/$/, '/index.html'));
  return path.startsWith(base) && existsSync(file) ? file : undefined;
}

/** Serves the built site on loopback. */
export async function serve() {
  const server = createServer((request, response) => {
    const file = fileAt(new URL(request.url, 'http://site').pathname);
    if (file === undefined) return response.writeHead(404).end();
    response.writeHead(200, { 'content-type': TYPES[extname(file)] ?? 'text/plain' });
    response.end(readFileSync(file));
  });
  await once(server.listen(0, '127.0.0.1').unref(), 'listening');
  return `http://127.0.0.1:${server.address().port}${base}`;
}
