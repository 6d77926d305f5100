// An S3 bucket in memory, with the habits of services that cannot run here. It checks no signature.

import { createHash } from 'node:crypto';
import { once } from 'node:events';
import {
  createServer,
  type IncomingHttpHeaders,
  type IncomingMessage,
  type RequestListener,
  type Server,
} from 'node:http';
import { createServer as createTlsServer } from 'node:https';
import type { AddressInfo } from 'node:net';
import { buffer } from 'node:stream/consumers';
import type { CertificateFiles } from '../servers/certificates';

export const BUCKET = 'backups';

export interface Habits {
  /** An ETag looks like an MD5 hash, but is none (Amazon S3 API Reference, the type Object). */
  readonly hasKms?: boolean;
  /**
   * The credentials allow only the keys and listings that begin with this. A missing key is then
   * 403, as for anyone who may not list the whole bucket (Amazon S3 API Reference, HeadObject).
   */
  readonly allowedPrefix?: string;
  /** A proxy changes Accept-Encoding, and so breaks a signature that covers it (rclone#6670). */
  readonly isGoogle?: boolean;
  /** The bucket answers only under this host name, and is not part of the path. */
  readonly virtualHost?: string;
  /** The most keys in one reply to a listing. @default 1000 */
  readonly pageSize?: number;
  /** Returns a status code for the requests that fail. It may change their body instead. */
  readonly intercept?: (request: S3Request) => number | undefined;
}

export interface S3Request {
  readonly method: string;
  /** Empty for a listing. */
  readonly key: string;
  readonly query: URLSearchParams;
  readonly headers: IncomingHttpHeaders;
  readonly body: Buffer;
}

interface Reply {
  readonly status?: number;
  readonly headers?: Record<string, string | number>;
  readonly body?: string | Buffer;
}

interface StoredObject {
  readonly content: Buffer;
  readonly etag: string;
}

const md5 = (content: Buffer | string) => createHash('md5').update(content).digest();
const xml = (name: string, ...content: (string | number | boolean)[]) =>
  `<${name}>${content.join('')}</${name}>`;
const failure = (status: number, code: string): Reply => ({
  status,
  body: xml('Error', xml('Code', code), xml('Message', code)),
});

/** Decodes `aws-chunked`, in which a line with its hexadecimal size precedes each chunk. */
function joinChunks(body: Buffer): Buffer {
  const start = body.indexOf('\r\n') + 2;
  const end = start + Number.parseInt(body.toString('latin1', 0, start), 16);
  if (end === start) return Buffer.alloc(0);
  return Buffer.concat([body.subarray(start, end), joinChunks(body.subarray(end + 2))]);
}

export class S3Double {
  habits: Habits = {};
  readonly objects = new Map<string, StoredObject>();
  /** The parts of the multipart upload that is under way, by their numbers. */
  private parts: StoredObject[] = [];
  private readonly server: Server;

  /** @param certificate undefined for plain HTTP */
  constructor(private readonly certificate?: CertificateFiles) {
    const listener: RequestListener = async (request, response) => {
      const { status = 200, headers, body = '' } = await this.receive(request);
      response.writeHead(status, { 'Content-Length': body.length, ...headers }).end(body);
    };
    this.server = certificate
      ? createTlsServer({ cert: certificate['tls.crt'], key: certificate['tls.key'] }, listener)
      : createServer(listener);
  }

  /** @returns its URL */
  async listen(address: string): Promise<string> {
    await once(this.server.listen(0, address), 'listening');
    const { port } = this.server.address() as AddressInfo;
    return `${this.certificate ? 'https' : 'http'}://${address}:${port}`;
  }

  close(): void {
    this.server.close();
    this.server.closeAllConnections();
  }

  private toObject(content: Buffer): StoredObject {
    const hash = this.habits.hasKms ? md5(md5(content)) : md5(content);
    return { content, etag: hash.toString('hex') };
  }

  private async receive(message: IncomingMessage): Promise<Reply> {
    const { virtualHost } = this.habits;
    const { method = '', headers } = message;
    const received = await buffer(message);
    const body = headers['content-encoding'] === 'aws-chunked' ? joinChunks(received) : received;
    const url = new URL(String(message.url), `http://${headers.host}`);
    if (virtualHost && url.hostname !== virtualHost) return failure(403, 'PathStyleForbidden');
    const path = virtualHost ? `/${BUCKET}${url.pathname}` : url.pathname;
    const [, bucket, ...names] = decodeURIComponent(path).split('/');
    if (bucket !== BUCKET) return failure(404, 'NoSuchBucket');
    return this.answer({ method, key: names.join('/'), query: url.searchParams, headers, body });
  }

  private answer(request: S3Request): Reply {
    const { isGoogle, allowedPrefix = '', intercept } = this.habits;
    const { method, headers, query } = request;
    const status = intercept?.(request);
    if (status === 200) return { body: xml('html', 'Down for maintenance') };
    if (status !== undefined) return failure(status, 'Outage');
    if (isGoogle && headers.authorization?.includes('accept-encoding'))
      return failure(403, 'SignatureDoesNotMatch');
    const subject = request.key || (query.get('prefix') ?? '');
    if (!subject.startsWith(allowedPrefix)) return failure(403, 'AccessDenied');
    if (request.key === '') return this.list(query);
    if (method === 'PUT') return this.write(request);
    if (method === 'POST')
      return query.has('uploads') ? this.beginParts() : this.joinParts(request);
    if (method !== 'DELETE') return this.read(request);
    this.objects.delete(request.key);
    return { status: 204 };
  }

  /** Serves both versions of ListObjects. */
  private list(query: URLSearchParams): Reply {
    const prefix = query.get('prefix') ?? '';
    const after = query.get('marker') ?? query.get('continuation-token') ?? '';
    const keys = [...this.objects.keys()]
      .filter((key) => key.startsWith(prefix) && key > after)
      .filter((key) => !key.slice(prefix.length).includes('/'))
      .sort();
    const page = keys.slice(0, this.habits.pageSize ?? 1000);
    const contents = page.map((key) => {
      const { content, etag } = this.objects.get(key) as StoredObject;
      const time = xml('LastModified', new Date(0).toISOString());
      return xml('Contents', xml('Key', key), xml('Size', content.length), xml('ETag', etag), time);
    });
    const isTruncated = page.length < keys.length;
    const next = isTruncated ? xml('NextContinuationToken', String(page.at(-1))) : '';
    return { body: xml('ListBucketResult', xml('IsTruncated', isTruncated), next, ...contents) };
  }

  private write({ key, query, headers, body }: S3Request): Reply {
    const digest = headers['content-md5'];
    if (digest && digest !== md5(body).toString('base64')) return failure(400, 'BadDigest');
    const object = this.toObject(body);
    if (query.has('partNumber')) this.parts[Number(query.get('partNumber')) - 1] = object;
    else this.objects.set(key, object);
    return { headers: { ETag: `"${object.etag}"` } };
  }

  private beginParts(): Reply {
    this.parts = [];
    return { body: xml('InitiateMultipartUploadResult', xml('UploadId', 'upload')) };
  }

  private joinParts({ key }: S3Request): Reply {
    const hashes = Buffer.from(this.parts.map(({ etag }) => etag).join(''), 'hex');
    const etag = `${md5(hashes).toString('hex')}-${this.parts.length}`;
    this.objects.set(key, { content: Buffer.concat(this.parts.map((part) => part.content)), etag });
    return { body: xml('CompleteMultipartUploadResult', xml('ETag', etag)) };
  }

  private read({ key }: S3Request): Reply {
    const object = this.objects.get(key);
    if (object === undefined)
      return this.habits.allowedPrefix ? failure(403, 'AccessDenied') : failure(404, 'NoSuchKey');
    const headers = { ETag: `"${object.etag}"`, 'Last-Modified': new Date(0).toUTCString() };
    return { headers, body: object.content };
  }
}
