import { Engine } from '../../lib';
import { backups, commands } from './day-two';
import { stage } from './stage';

const release = stage(Engine.valkey('9.1'), {});

release.survives('deleted');
release.survives('killed');
release.survives('forced');
commands(release);
backups(release);
