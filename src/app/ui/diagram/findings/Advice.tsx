import type { Finding } from '#protocol/diagnosis.ts';
import { lazyComponent } from '../../kit/lazy.tsx';
import { wordsOf } from './texts.ts';

const FindingRemedies = lazyComponent(async () => (await import('../remedies/FindingRemedies.tsx')).FindingRemedies, { preload: false });

interface Props {
  readonly finding: Pick<Finding, 'cause' | 'symptom' | 'triedWorkload'>;
  /** The finding has a button of its own that corrects the value. */
  readonly hasFix?: boolean;
  readonly onLeave?: (() => void) | undefined;
}

/** Says what to do about a finding. Remedies are tried for as long as this is mounted. */
export function Advice({ finding, hasFix = false, onLeave }: Props): React.JSX.Element {
  const { remedy } = wordsOf(finding);
  const { triedWorkload, symptom } = finding;
  return (
    <>
      {remedy && <p>{remedy}</p>}
      {triedWorkload !== undefined && (
        <FindingRemedies workload={triedWorkload} isPending={symptom !== undefined} hasFix={hasFix} onLeave={onLeave} />
      )}
    </>
  );
}
