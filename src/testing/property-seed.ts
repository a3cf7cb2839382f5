// Gives every fast-check property without a seed of its own the same one, so that a test cannot fail by chance.
import * as fc from 'fast-check';

fc.configureGlobal({ seed: 1 });
