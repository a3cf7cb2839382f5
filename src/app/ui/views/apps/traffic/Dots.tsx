// The dots of the requests that travel along the links of the Apps view.
import { use } from 'react';
import type { TrafficSource } from '#protocol/index.ts';
import { type Legs, pathOf } from '#app/scenes/traffic/dots.ts';
import { strideOf } from '#app/scenes/visits/trips.ts';
import { Dots } from '#app/ui/diagram/Dots.tsx';
import { useStoryTripTime } from '#app/ui/diagram/useTripTime.ts';
import { TrafficContext } from './context.ts';

interface SourceDotsProps {
  readonly sources: readonly TrafficSource[];
  readonly legs: Legs;
  /** The legs are short, so each has fewer dots than a whole route. */
  readonly isSparse?: boolean;
}

/** More sources than this have no dots. */
const SOURCES_MAX = 48;

export function SourceDots({ sources, legs, isSparse }: SourceDotsProps): React.ReactNode {
  const time = useStoryTripTime();
  return sources
    .slice(0, SOURCES_MAX)
    .map(({ key, rate, requests }) => (
      <Dots
        key={key}
        requests={requests}
        stride={strideOf(isSparse ? 1 : rate, sources.length)}
        pathOf={(request) => pathOf(request, legs)}
        time={time}
      />
    ));
}

export function SceneDots({
  anchors,
  between,
}: {
  readonly anchors: ReadonlyMap<string, string>;
  readonly between: Legs;
}): React.JSX.Element {
  const { sources = [] } = use(TrafficContext) ?? {};
  return <SourceDots sources={sources} legs={(from, to) => between(anchors.get(from) ?? from, anchors.get(to) ?? to)} />;
}
