import { Engine } from '../../lib';
import { scaledToZero } from './scenarios';
import { stage } from './stage';

const release = stage(Engine.valkey('9.1'), {});

release.survives('deleted');
release.survives('killed');
release.survives('forced');
scaledToZero(release);
