import { useEffect, useRef, useState } from 'react';
import { useTranslation } from 'react-i18next';
import { editDraft, useExplorers } from '#app/state/explorers.ts';
import { useWorld } from '#app/state/store.ts';
import { EXAMPLES } from '#app/scenes/explorers/examples.ts';
import { DEFAULT_DRAFT, METHODS, PATCH_TYPES, SENDERS, problemOf, takesBody } from '#app/scenes/explorers/http.ts';
import type { RequestDraft } from '#app/scenes/explorers/http.ts';
import { Button } from '#app/ui/kit/Button.tsx';
import styles from './Explorers.module.css';
import { UrlParts } from './UrlParts.tsx';
import { API_FORM_ID } from '#app/ui/actions/layout.ts';

type ExampleName = keyof typeof EXAMPLES;
const EXAMPLE_NAMES = Object.keys(EXAMPLES) as readonly ExampleName[];

export function RequestForm({ onSend }: { readonly onSend: () => void }): React.JSX.Element {
  const { t } = useTranslation('explorers');
  const draft = useExplorers((state) => state.draft);
  const isPast = useWorld(({ model }) => model.position < model.endPosition);
  const [isRejected, setRejected] = useState(false);
  const problem = problemOf(draft);
  const form = useRef<HTMLFormElement>(null);
  // A lesson may fill in the form while the response is on screen.
  useEffect(() => {
    form.current?.scrollIntoView({ block: 'nearest' });
  }, [draft]);
  const submit = (event: React.SyntheticEvent): void => {
    event.preventDefault();
    setRejected(problem !== undefined);
    if (!problem) onSend();
  };
  return (
    <form ref={form} id={API_FORM_ID} className={styles['form']} data-control onSubmit={submit}>
      <Sender draft={draft} />
      <div className={styles['row']}>
        <select
          aria-label={t('api.method')}
          value={draft.method}
          data-testid="api-method"
          onChange={({ target }) => editDraft({ method: target.value as RequestDraft['method'] })}
        >
          {METHODS.map((method) => (
            <option key={method}>{method}</option>
          ))}
        </select>
        <TextField name="url" value={draft.url} />
        <Button small look="primary" type="submit" data-testid="api-send">
          {t('api.send')}
        </Button>
      </div>
      <UrlParts url={draft.url} testId="url-parts" />
      {takesBody(draft.method) && <BodyFields draft={draft} />}
      {isRejected && problem && (
        <p role="alert" className={styles['problem']}>
          {t(`api.problem.${problem}`)}
        </p>
      )}
      {isPast && draft.method !== 'GET' && draft.method !== 'HEAD' && <p className={styles['problem']}>{t('api.past')}</p>}
    </form>
  );
}

function TextField({ name, value }: { readonly name: 'url' | 'user' | 'groups' | 'token'; readonly value: string }): React.JSX.Element {
  const { t } = useTranslation('explorers');
  return (
    <input
      className={styles['field']}
      aria-label={t(`api.${name}`)}
      placeholder={t(name === 'token' ? 'api.tokenHint' : `api.${name}`)}
      value={value}
      spellCheck={false}
      autoCapitalize="off"
      autoComplete="off"
      data-testid={`api-${name}`}
      onChange={({ target }) => editDraft({ [name]: target.value })}
    />
  );
}

/** The examples, and the identity under which the request is sent. */
function Sender({ draft }: { readonly draft: RequestDraft }): React.JSX.Element {
  const { t } = useTranslation('explorers');
  return (
    <>
      <div className={styles['row']}>
        <label className={styles['row']}>
          {t('api.as')}
          <select value={draft.as} data-testid="api-as" onChange={({ target }) => editDraft({ as: target.value as RequestDraft['as'] })}>
            {SENDERS.map((sender) => (
              <option key={sender} value={sender}>
                {t(`api.sender.${sender}`)}
              </option>
            ))}
          </select>
        </label>
        <select
          className={styles['examples']}
          aria-label={t('api.examples')}
          defaultValue=""
          data-testid="api-examples"
          onChange={({ target }) => editDraft({ ...DEFAULT_DRAFT, ...EXAMPLES[target.value as ExampleName] })}
        >
          <option value="">{t('api.examples')}</option>
          {EXAMPLE_NAMES.map((name) => (
            <option key={name} value={name}>
              {t(`api.example.${name}`)}
            </option>
          ))}
        </select>
      </div>
      {draft.as === 'user' && (
        <div className={styles['row']}>
          <TextField name="user" value={draft.user} />
          <TextField name="groups" value={draft.groups} />
        </div>
      )}
      {draft.as === 'token' && <TextField name="token" value={draft.token} />}
    </>
  );
}

function BodyFields({ draft }: { readonly draft: RequestDraft }): React.JSX.Element {
  const { t } = useTranslation('explorers');
  return (
    <>
      {draft.method === 'PATCH' && (
        <label className={styles['row']}>
          {t('api.patchType')}
          <select value={draft.patchType} onChange={({ target }) => editDraft({ patchType: target.value as RequestDraft['patchType'] })}>
            {PATCH_TYPES.map((type) => (
              <option key={type}>{type}</option>
            ))}
          </select>
        </label>
      )}
      <textarea
        className={styles['field']}
        aria-label={t('api.body')}
        placeholder={t('api.body')}
        rows={Math.min(8, draft.body.split('\n').length + 1)}
        value={draft.body}
        spellCheck={false}
        data-testid="api-body"
        onChange={({ target }) => editDraft({ body: target.value })}
      />
    </>
  );
}
