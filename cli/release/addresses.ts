// Reads the addresses that `connect()` has put into a workload's variables.

export interface ServiceAddress {
  readonly service: string;
  readonly namespace?: string;
  readonly port?: string;
}

/**
 * Reads a value such as `redis-0.shop.svc:6379,redis-1:6379`.
 *
 * @param home the workload's namespace, for a host that names none
 */
export function parseAddresses(value: string, home: string | undefined): ServiceAddress[] {
  return value.split(',').map((address) => {
    const [host, port] = address.split(':');
    const [service, namespace = home] = host.split('.');
    return { service, namespace, port };
  });
}
