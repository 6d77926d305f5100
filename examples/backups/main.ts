// A backup to S3 every night, which is test-restored before its upload. The Secret backup-store
// has the bucket's credentials.
import { App, Chart } from 'cdk8s';
import { BackupStore, Redis } from 'cdk8s-redis-ha';

const app = new App();
const chart = new Chart(app, 'redis', { namespace: 'shop' });
new Redis(chart, 'redis', {
  backup: {
    schedule: '0 2 * * *', // 02:00 UTC
    retention: 14,
    to: BackupStore.s3({ bucket: 'backups', region: 'eu-west-1', secret: 'backup-store' }),
  },
});
app.synth();
