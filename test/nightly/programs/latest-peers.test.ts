import { join } from 'node:path';
import { peerDependencies } from '../../../package.json';
import { folder, install, testApp } from '../../support/package';

describe('a ten-line app with the latest peers', () => {
  const project = join(folder, 'latest');
  beforeAll(() => install(project, peerDependencies, '--prefer-online'));
  testApp(project);
});
