import { Engine } from '../../lib';
import { installedSuite } from '../support/e2e/suite';
import { createTlsSetup } from '../support/e2e/tls';

// A failover with TLS, for clients that verify the members' certificate.

const { props, secret, client } = createTlsSetup();
const { release, survives } = installedSuite(Engine.valkey('9.1'), props, secret);
release.connection = { ...release.connection, tls: client };

survives('tls');
