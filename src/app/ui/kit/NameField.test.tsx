// @vitest-environment happy-dom
import { act } from 'react';
import { createRoot } from 'react-dom/client';
import { expect, onTestFinished, test, vi } from 'vitest';
import { NameField } from './NameField.tsx';

Object.assign(globalThis, { IS_REACT_ACT_ENVIRONMENT: true });

const press = (key: string) => (field: HTMLInputElement) => field.dispatchEvent(new KeyboardEvent('keydown', { key, bubbles: true }));

test.each([
  ['Enter keeps the new name', press('Enter'), 'shop'],
  ['leaving the field keeps the new name', (field: HTMLInputElement) => field.blur(), 'shop'],
  ['Escape drops the new name', press('Escape'), undefined],
])('%s', (_title, finish, expected) => {
  const onDone = vi.fn<(name: string | undefined) => void>();
  const place = document.body.appendChild(document.createElement('div'));
  const root = createRoot(place);
  onTestFinished(() => act(() => root.unmount()));
  act(() => root.render(<NameField name="web" label="Name" className={undefined} testId="name" onDone={onDone} />));

  const field = place.querySelector('input')!;
  act(() => {
    // React overlooks a value that is set through the element's own property.
    Reflect.set(HTMLInputElement.prototype, 'value', 'shop', field);
    field.dispatchEvent(new Event('input', { bubbles: true }));
  });
  act(() => void finish(field));

  expect(onDone.mock.calls).toEqual([[expected]]);
});
