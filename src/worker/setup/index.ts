export { isKubeadmWaiting, withSetupFacts } from './facts.ts';
export { setupOutcome } from './outcome.ts';
