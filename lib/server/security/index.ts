export * from './access';
export * from './acl';
export type { AclProps, AclUserProps } from './acl-props';
export * from './auth';
export { type Authority, authorityEnv } from './authority';
export { CaBundle } from './ca-bundle';
export type { CertManagerProps, IssuerReference } from './certificate';
export * from './cli-options';
export { validateCommandRules } from './commands';
export { globCovers, globMatches } from './glob';
export { checkKnownVulnerability } from './known-vulnerability';
export * from './rules';
export {
  DEFAULT_PASSWORD_KEY,
  INTERNAL_PASSWORD_KEY,
  secondPasswordKey,
  userPasswordKey,
} from './secret-keys';
export type { SecretReference } from './secret-reference';
export * from './tls';
export { ClientAuthentication, type TlsProps } from './tls-props';
export { passwordVolume } from './volume';
