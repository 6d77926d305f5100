export { ORIGINATES_TLS_ANNOTATION } from './deployment';
export * from './proxy';
export { type ProxyProps, ProxyTls } from './proxy-props';
export { RedisProxy } from './redis-proxy';
