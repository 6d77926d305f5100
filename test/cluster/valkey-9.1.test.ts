import { Engine } from '../../lib';
import { scaledToZero } from './scenarios';
import { installedSuite } from './suite';

const release = installedSuite(Engine.valkey('9.1'), {});

release.survives('deleted');
release.survives('killed');
release.survives('forced');
scaledToZero(release);
