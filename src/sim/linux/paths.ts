// The paths at which the kernel's own files are mounted.

export const CGROUP_MOUNT = '/sys/fs/cgroup';

export const KERNEL_PATH = /^\/(?:proc(?:$|\/(?:\d+|self)(?:\/|$))|sys\/fs\/cgroup(?:\/|$))/;
