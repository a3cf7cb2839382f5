import { ObjectList } from '../../inspector/ObjectList.tsx';

export function Resources(): React.JSX.Element {
  return <ObjectList />;
}
