export * from './proxy';
export { type ProxyProps, ProxyTls } from './proxy-props';
export { RedisProxy } from './redis-proxy';
