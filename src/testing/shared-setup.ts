// Prepares the process that unit test files share (see vitest.config.ts).
import '#worker/all-modules.ts';
import { reuseBoots } from './reuse-boots.ts';

reuseBoots();
