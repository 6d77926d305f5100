// Where a release's containers mount their volumes. The scripts have the same paths.

export const DATA_PATH = '/data';
/** The ConfigMaps with the scripts and config files. */
export const SCRIPTS_PATH = '/etc/redis';
/** The files that the scripts write while they run. */
export const RUN_PATH = '/run/redis';
export const PASSWORDS_PATH = '/run/secrets/redis';
/** The credentials for the source of a migration or a copy. */
export const SOURCE_SECRETS_PATH = '/run/secrets/source';

export const TLS_PATH = '/run/tls';
export const TLS_CERT_FILE = `${TLS_PATH}/tls.crt`;
export const TLS_KEY_FILE = `${TLS_PATH}/tls.key`;
export const TLS_CA_FILE = `${TLS_PATH}/ca.crt`;
