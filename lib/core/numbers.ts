/** The largest number that the servers and Kubernetes accept. */
export const MAX_INT32 = 2 ** 31 - 1;
