import { useWorld } from '../../../state/store.ts';

/** The user's objects. */
export function AppsView(): React.JSX.Element {
  const objects = useWorld((state) => state.model.objects);
  return (
    <ul data-testid="apps">
      {[...objects.values()]
        .filter(({ namespace }) => namespace === 'default')
        .map(({ key, kind, name }) => (
          <li key={key} data-testid={`object-${kind}-${name}`}>{`${kind} ${name}`}</li>
        ))}
    </ul>
  );
}
