export { ORIGINATES_TLS_ANNOTATION } from './deployment';
export { PROXY_CONFIG_DIRECTORY } from './haproxy-cfg';
export * from './proxy';
export { type ProxyProps, ProxyTls } from './proxy-props';
export { RedisProxy } from './redis-proxy';
