// The switch for a cluster that starts as bare machines, which the user sets up with kubeadm.

/** The name of the cluster option, and of the URL parameter. */
export const BARE_MACHINES_OPTION = 'machine.bare';

export const hasBareMachines = (options: Readonly<Record<string, string>>): boolean => options[BARE_MACHINES_OPTION] === 'true';
