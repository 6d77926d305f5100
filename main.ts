import { App, Chart } from 'cdk8s';
import type { Construct } from 'constructs';
import { Redis, RedisStorage } from './lib';

/** The release `redis`. You choose the namespace when you apply it: `kubectl apply --namespace shop --filename dist/redis.k8s.yaml` */
export class MyChart extends Chart {
  public constructor(scope: Construct, id: string) {
    super(scope, id);
    new Redis(this, 'redis', {
      storage: RedisStorage.persistentVolumeClaim({ size: '8Gi' }),
    });
  }
}

// `cdk8s synth` runs this file, and writes dist/redis.k8s.yaml. A test only imports it.
if (require.main === module) {
  const app = new App();
  new MyChart(app, 'redis');
  app.synth();
}
